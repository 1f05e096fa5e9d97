// Workers must not use import(): a lazy chunk imports the entry file, and WebKit then evaluates that file again.

import { answerTo, Moment } from '../../analysis/ask/ask.ts'
import { differencesUntil } from '../../analysis/compare/course.ts'
import { whoCanWin } from '../../analysis/search/elections.ts'
import type { Answers, Ask, Question, Reply } from '../protocol/protocol.ts'
import { Sender } from '../protocol/wire.ts'
import { causesOf } from './causes.ts'
import { Session } from './session.ts'

const session = new Session()
const sender = new Sender()

self.onmessage = ({ data: { id, question } }: MessageEvent<Ask>) => {
  try {
    const answer = handle(question)
    self.postMessage(sender.pack({ id, kind: 'answer', answer } satisfies Reply))
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    self.postMessage({ id, kind: 'failure', message } satisfies Reply)
  }
}

function handle(question: Question): Answers[keyof Answers] {
  switch (question.kind) {
    case 'hash':
      return session.hash(question.position)
    case 'causes':
      return session.with((history) => causesOf(history, question.event))
    case 'winners':
      return session.at(question.position, (setup, state) => ({ candidacies: whoCanWin(setup, state) }))
    case 'futures': {
      const { position, asked } = question
      return session.at(position, (setup, state) =>
        answerTo(new Moment(setup, state, position.kind === 'time' ? position.at : state.now), asked),
      )
    }
    case 'differences':
      return session.with(({ world }) => differencesUntil(question.from, world.setup, question.until))
    default:
      return session.answer(question)
  }
}
