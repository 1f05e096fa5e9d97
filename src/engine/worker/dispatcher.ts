import { type EncodedWorkerResponse, WorkerResponseEncoder } from '../protocol/encoding.ts'
import type {
  FrameSource,
  WorkerRequest,
  WorkerRequestEnvelope,
  WorkerRequestParams,
  WorkerResponseMap,
} from '../protocol/protocol.ts'

/** A method for each kind of request that a worker supports. */
type Handlers = {
  [Kind in WorkerRequest['kind']]?: (
    request: WorkerRequestParams[Kind],
  ) => WorkerResponseMap[Kind] | Promise<WorkerResponseMap[Kind]>
}

/** Calls the method for a request, or returns `undefined` if `source` has none. */
const callHandler = <Kind extends WorkerRequest['kind']>(
  source: Handlers,
  kind: Kind,
  request: WorkerRequestParams[Kind],
) => source[kind]?.(request)

/**
 * Creates a worker's message handler, which calls the method of `source` that a request's `kind` names, and posts the
 * result. An exception is posted as a `failure` reply. Synchronous methods are answered immediately.
 */
export function createWorkerRequestHandler(
  source: FrameSource,
  post: (reply: EncodedWorkerResponse) => void,
) {
  const encoder = new WorkerResponseEncoder()
  return async ({ data: { id, request } }: { data: WorkerRequestEnvelope }): Promise<void> => {
    try {
      const result = callHandler(source, request.kind, request)
      if (result === undefined) return post({ id, kind: 'unsupported' })
      const response = result instanceof Promise ? await result : result
      post(encoder.encode({ id, kind: 'response', response }))
    } catch (error) {
      post({ id, kind: 'failure', message: error instanceof Error ? error.message : String(error) })
    }
  }
}
