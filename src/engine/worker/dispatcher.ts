import { type EncodedResponse, ResponseEncoder } from '../protocol/encoding.ts'
import type {
  FrameSource,
  RequestEnvelope,
  WorkerRequest,
  WorkerRequestParams,
  WorkerResponseMap,
} from '../protocol/protocol.ts'

type Handlers = {
  [Kind in WorkerRequest['kind']]?: (
    request: WorkerRequestParams[Kind],
  ) => WorkerResponseMap[Kind] | Promise<WorkerResponseMap[Kind]>
}

const call = <Kind extends WorkerRequest['kind']>(
  source: Handlers,
  kind: Kind,
  request: WorkerRequestParams[Kind],
) => source[kind]?.(request)

/**
 * Returns a message handler that calls the method of `source` named by each request and posts exactly one encoded reply.
 * An exception becomes a `failure` reply. Synchronous methods are answered before the handler returns.
 */
export function createRequestDispatcher(source: FrameSource, post: (reply: EncodedResponse) => void) {
  const encoder = new ResponseEncoder()
  return async ({ data: { id, request } }: { data: RequestEnvelope }): Promise<void> => {
    try {
      const result = call(source, request.kind, request)
      if (result === undefined) return post({ id, kind: 'unsupported' })
      const response = result instanceof Promise ? await result : result
      post(encoder.encode({ id, kind: 'response', response }))
    } catch (error) {
      post({ id, kind: 'failure', message: error instanceof Error ? error.message : String(error) })
    }
  }
}
