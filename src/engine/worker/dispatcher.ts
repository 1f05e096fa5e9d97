import type { Answers, Ask, FrameSource, Question, RequestParams } from '../protocol/protocol.ts'
import { Sender, type SentReply } from '../protocol/wire.ts'

type Handlers = {
  [Kind in Question['kind']]?: (request: RequestParams[Kind]) => Answers[Kind] | Promise<Answers[Kind]>
}

const call = <Kind extends Question['kind']>(source: Handlers, kind: Kind, request: RequestParams[Kind]) =>
  source[kind]?.(request)

/**
 * Returns a message handler that calls the method of `source` named by each request and posts exactly one encoded reply.
 * An exception becomes a `failure` reply. Synchronous methods are answered before the handler returns.
 */
export function createRequestDispatcher(source: FrameSource, post: (reply: SentReply) => void) {
  const sender = new Sender()
  return async ({ data: { id, question } }: { data: Ask }): Promise<void> => {
    try {
      const result = call(source, question.kind, question)
      if (result === undefined) return post({ id, kind: 'unsupported' })
      const answer = result instanceof Promise ? await result : result
      post(sender.pack({ id, kind: 'answer', answer }))
    } catch (error) {
      post({ id, kind: 'failure', message: error instanceof Error ? error.message : String(error) })
    }
  }
}
