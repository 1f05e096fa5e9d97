import { freeze } from 'immer'
import type { Ask, Reply } from '../../protocol/protocol.ts'
import { Receiver, type SentReply } from '../../protocol/wire.ts'
import { createRequestDispatcher } from '../dispatcher.ts'
import { Session } from '../session.ts'

/**
 * Copies a reply as `postMessage` would, and freezes its interned objects on both sides. They are sent only once, so
 * a later mutation would silently show stale data; frozen, it throws.
 */
export function cloneAndFreezeInterned(reply: SentReply): SentReply {
  const copy = structuredClone(reply)
  for (const side of [reply, copy])
    if (side.kind === 'answer' && 'delivery' in side.answer) freeze(side.answer.delivery.added, true)
  return copy
}

/** A worker that answers when it is told to: what is asked waits in line, as it would behind a long answer. */
export class SlowPort {
  onmessage: ((event: { data: Reply }) => void) | null = null
  onerror: ((event: { message: string }) => void) | null = null
  readonly asked: Ask[] = []
  /** What was answered last. */
  answered: unknown = null
  /** How long each look at its clock takes, in ms: so an answer goes equally far on every machine. */
  lookMs = 0.05
  private time = 0
  private readonly session = new Session(() => {
    this.time += this.lookMs
    return this.time
  })
  private readonly receiver = new Receiver()
  private readonly replies: SentReply[] = []
  private readonly dispatch = createRequestDispatcher(this.session, (reply) => this.replies.push(reply))

  postMessage(ask: Ask): void {
    this.asked.push(ask)
  }

  terminate(): void {
    this.asked.length = 0
  }

  /** Answers the first in line, and lets the page take it in. */
  async answer(): Promise<void> {
    void this.dispatch({ data: this.asked.shift() as Ask })
    const reply = this.receiver.unpack(cloneAndFreezeInterned(this.replies.shift() as SentReply))
    if (reply.kind === 'failure') throw new Error(reply.message)
    if (reply.kind === 'answer') this.answered = reply.answer
    this.onmessage?.({ data: reply })
    await new Promise((resolve) => setTimeout(resolve, 0))
  }

  /** Answers all, and what is asked because of it. */
  async answerAll(): Promise<void> {
    while (this.asked.length > 0) await this.answer()
  }
}
