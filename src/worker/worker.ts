// Workers must not use import(): a lazy chunk imports the entry file, and WebKit then evaluates that file again.
import { corpusHashes } from '../check/corpus.ts'
import { differencesUntil } from '../compare/course.ts'
import { answerTo, Moment } from '../search/asking/ask.ts'
import { whoCanWin } from '../search/elections.ts'
import { causesOf } from './causes.ts'
import type { Answers, Ask, Question, Reply } from './protocol.ts'
import { Session } from './session.ts'
import { Tidying } from './tidying.ts'
import { isFrame, Sender } from './wire.ts'

const session = new Session()
const tidying = new Tidying()
const sender = new Sender()

self.onmessage = ({ data: { id, question } }: MessageEvent<Ask>) => {
  try {
    const answer = handle(question)
    if (isFrame(answer)) tidying.before(answer)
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
    case 'corpus':
      return corpusHashes()
    default:
      return session.answer(question)
  }
}
