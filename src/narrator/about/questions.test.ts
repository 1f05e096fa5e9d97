import { expect, test } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { PROGRAM, TRACE } from '#engine/client/run/capabilities.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { formatCommandRows } from '#ui/caption/why/command-rows.ts'
import { answerWithFutures } from '../testing/about/answers.ts'
import { openLink, QUESTIONS } from '../testing/about/questions.ts'
import { RecordedRun } from '../testing/about/recorded-run.ts'
import { explainSubject } from './explain-subject.ts'

async function open({ link, point, at: otherTime }: (typeof QUESTIONS)[number]) {
  const scenario = await openLink(link)
  const view = otherTime ? { at: otherTime, skip: null } : scenario.view
  const { at } = view
  const playback = new HeadlessPlayback(scenario, { level: 'detail', window: { first: 'head', columns: 40 } })
  const { eventCount } = playback.frameAt(toRunPosition(view))
  const moment = playback.momentAt(playback.schedule.viewingTimeOf({ at, eventCount }))
  const subject = point(moment.frame) ?? expect.unreachable()
  return { scenario, at, moment, subject }
}

async function answer(question: (typeof QUESTIONS)[number]) {
  const { scenario, at, moment, subject } = await open(question)
  const { claims, rows } =
    answerWithFutures(new RecordedRun(scenario, at), moment, subject) ?? expect.unreachable()
  return [
    ...claims.map(formatClaim),
    ...formatCommandRows(rows).map(({ commands, state }) => `| ${commands} | ${state}`),
  ]
}

test('a beginner’s questions get these answers', async () => {
  const blocks = []
  for (const item of QUESTIONS) blocks.push([item.question, ...(await answer(item))].join('\n  '))
  await expect(`${blocks.join('\n\n')}\n`).toMatchFileSnapshot('../testing/about/answers.txt')
})

test('with a learner’s program, a client’s writes are called neither safe nor unsafe', async () => {
  const { moment, subject } = await open(QUESTIONS.at(-1) ?? expect.unreachable())
  expect(explainSubject(moment, subject, PROGRAM)?.claims.at(-1)?.message).toMatch(/depends on the program/)
})

test('the entries from before a trace begins are not called a snapshot', async () => {
  const { moment } = await open(QUESTIONS.at(-1) ?? expect.unreachable())
  const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, lastCompactedIndex: 1 }
  const frame = { ...moment.frame, servers: moment.frame.servers.map((server) => ({ ...server, snapshot })) }
  const subject = { kind: 'entry', server: 1, index: 1 }
  const answer = explainSubject({ ...moment, frame } as never, subject as never, TRACE)
  expect(answer?.claims.map(formatClaim)).toEqual(['The trace does not show these entries.'])
})
