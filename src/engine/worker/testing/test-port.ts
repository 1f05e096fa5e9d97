import { answerTo, Moment } from '../../../analysis/ask/ask.ts'
import { differencesUntil } from '../../../analysis/compare/course.ts'
import { whoCanWin } from '../../../analysis/search/elections.ts'
import type { Answers, Ask, Question, Reply } from '../../protocol/protocol.ts'
import { causesOf } from '../causes.ts'
import { Session } from '../session.ts'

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

  postMessage(ask: Ask): void {
    this.asked.push(ask)
  }

  terminate(): void {
    this.asked.length = 0
  }

  /** Answers the first in line, and lets the page take it in. */
  async answer(): Promise<void> {
    const { id, question } = this.asked.shift() as Ask
    const answer = structuredClone(this.answerTo(question))
    this.answered = answer
    this.onmessage?.({ data: { id, kind: 'answer', answer } })
    await new Promise((resolve) => setTimeout(resolve, 0))
  }

  private answerTo(question: Question): Answers[keyof Answers] {
    switch (question.kind) {
      case 'hash':
        return this.session.hash(question.position)
      case 'causes':
        return this.session.with((history) => causesOf(history, question.event))
      case 'winners':
        return this.session.at(question.position, (setup, state) => ({
          candidacies: whoCanWin(setup, state),
        }))
      case 'futures': {
        const { position, asked } = question
        return this.session.at(position, (setup, state) => answerTo(new Moment(setup, state), asked))
      }
      case 'differences':
        return this.session.with(({ world }) => differencesUntil(question.from, world.setup, question.until))
      default:
        return this.session.answer(question)
    }
  }

  /** Answers all, and what is asked because of it. */
  async answerAll(): Promise<void> {
    while (this.asked.length > 0) await this.answer()
  }
}
