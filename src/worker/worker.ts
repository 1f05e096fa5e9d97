import { fresh } from '../scenario/fresh.ts'
import { clientsAct } from './client-acts.ts'
import type { Answers, Ask, Question, Reply } from './protocol.ts'
import { Session } from './session.ts'
import { Tidying } from './tidying.ts'
import { isFrame, Sender } from './wire.ts'

const session = new Session()
const tidying = new Tidying()
const sender = new Sender()
/** Before this nothing is answered; `null` if nothing is waited for. */
let ready: Promise<void> | null = null
let judges = false

// The page is still busy with its own start, and asks nothing yet. Code that has run once answers sooner.
rehearse()

function rehearse(): void {
  const trial = new Session()
  trial.answer({ kind: 'load', scenario: fresh, epoch: 0 })
  trial.answer({
    kind: 'frame',
    position: { kind: 'events', events: 0 },
    window: { first: 'head', columns: 1 },
    have: 0,
  })
}

self.onmessage = async ({ data: { id, question } }: MessageEvent<Ask>) => {
  if (question.kind === 'load' && !judges && clientsAct(question.scenario)) ready ??= loadJudge()
  if (ready !== null) await ready
  try {
    const answer = await answerTo(question)
    if (isFrame(answer)) tidying.before(answer)
    self.postMessage(sender.pack({ id, kind: 'answer', answer } satisfies Reply))
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    self.postMessage({ id, kind: 'failure', message } satisfies Reply)
  }
}

/** Who judges what clients see is loaded when one of them is to do something. If it does not come, that is told. */
async function loadJudge(): Promise<void> {
  try {
    const { judgeClients } = await import('../check/client-watch.ts')
    session.judgeClients(judgeClients)
  } catch {
    session.cannotJudgeClients()
  }
  judges = true
  ready = null
}

function answerTo(
  question: Question,
):
  | Answers[keyof Answers]
  | Promise<Answers['hash' | 'causes' | 'winners' | 'futures' | 'differences' | 'corpus']> {
  switch (question.kind) {
    // Loaded when asked for: to look at a cluster takes none of these.
    case 'hash':
      return import('../simulation/state-hash.ts').then(
        ({ hashing }) => session.hash(question.position, hashing),
        () => ({ hash: null }),
      )
    case 'causes':
      return import('./causes.ts').then(
        ({ causesOf }) => session.with((history) => causesOf(history, question.event)),
        () => ({ links: [] }),
      )
    case 'winners':
      return import('../search/elections.ts').then(({ whoCanWin }) =>
        session.at(question.position, (setup, state) => ({ candidacies: whoCanWin(setup, state) })),
      )
    case 'futures': {
      const { position, asked } = question
      return import('../search/asking/ask.ts').then(({ answerTo, Moment }) =>
        session.at(position, (setup, state) =>
          answerTo(new Moment(setup, state, position.kind === 'time' ? position.at : state.now), asked),
        ),
      )
    }
    case 'differences':
      return import('../compare/course.ts').then(({ differencesUntil }) =>
        session.with(({ world }) => ({
          times: differencesUntil(question.from, world.setup, question.until),
        })),
      )
    case 'corpus':
      return import('../check/corpus.ts').then(({ corpusHashes }) => corpusHashes())
    default:
      return session.answer(question)
  }
}
