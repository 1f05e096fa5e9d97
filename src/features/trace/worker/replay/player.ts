import type { Problem } from '../../../../analysis/trace/checks/problem.ts'
import { idOf } from '../../../../analysis/trace/checks/recorded-cluster.ts'
import type { Replay } from '../../../../analysis/trace/playing/replay.ts'
import { shownNames } from '../../../../analysis/trace/playing/shown-names.ts'
import type { Micros } from '../../../../core/base/ids.ts'
import type { Answers, Ask, Question, Reply, TraceLine } from '../../../../engine/protocol/protocol.ts'
import { Sender } from '../../../../engine/protocol/wire.ts'
import type { FileLines } from '../file-lines.ts'
import type { ReadTrace } from '../trace-messages.ts'
import { ReplaySession } from './session.ts'

/** Lets the page look at a recorded run: it answers all that comes through a port. */
export class Player {
  readonly replay: Replay
  private readonly lines: FileLines
  private readonly session: ReplaySession
  private readonly sender = new Sender()

  constructor(replay: Replay, lines: FileLines, port: MessagePort) {
    this.replay = replay
    this.lines = lines
    this.session = new ReplaySession(replay)
    port.onmessage = async ({ data: { id, question } }: MessageEvent<Ask>) => {
      try {
        const answer = await this.answerTo(question)
        port.postMessage(this.sender.pack({ id, kind: 'answer', answer } satisfies Reply))
      } catch (error) {
        const message = error instanceof Error ? error.message : String(error)
        port.postMessage({ id, kind: 'failure', message } satisfies Reply)
      }
    }
  }

  get about(): ReadTrace {
    const { recording, course, flight, length } = this.replay
    return { names: shownNames(recording.names), events: length, flight, hasClock: course.hasClock }
  }

  placeOf(line: number): { readonly events: number; readonly at: Micros } {
    const events = this.replay.stepsBehind(line)
    return { events, at: this.replay.timeOf(events - 1) }
  }

  /** The promises that are broken are shown where that was. */
  judged(found: readonly Problem[]): void {
    this.session.judged(
      found.flatMap(({ line, what }) => {
        if (what.kind !== 'PromiseBroken') return []
        const event = this.replay.stepsBehind(line) - 1
        return [{ ...what.violation, event, at: this.replay.timeOf(event) }]
      }),
    )
  }

  private answerTo(question: Question): Answers[keyof Answers] | Promise<Answers['lines']> {
    return question.kind === 'lines'
      ? this.linesAround(question.events, question.around)
      : this.session.answer(question)
  }

  private async linesAround(events: number, around: number): Promise<Answers['lines']> {
    const { replay } = this
    const { line } = replay.course.events[Math.max(0, events - 1)] ?? { line: 1 }
    const near = Array.from({ length: 2 * around + 1 }, (_, i) => line - around + i)
    const texts = await this.lines.texts(near)
    const lines = near.flatMap((one): TraceLine[] => {
      const text = texts.get(one)
      if (text === undefined) return []
      const over = replay.stepsBehind(one)
      const event = replay.course.events[over - 1]
      return event === undefined
        ? [{ line: one, text, server: null, events: null }]
        : [{ line: one, text, server: idOf(event.node), events: over }]
    })
    return { lines }
  }
}
