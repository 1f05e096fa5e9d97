import { expect, test } from 'vitest'
import { type DirectedRun, direct } from '#analysis/directing/testing/directed-run.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { ClaimChecker } from './testing/claim-checker.ts'
import { listChanges } from './testing/story/changes.ts'
import { listClusterStates } from './testing/story/cluster-state.ts'
import { formatOmission, listUntoldChanges } from './testing/story/omissions.ts'
import { watchRun } from './testing/watch-run.ts'

const STAGECRAFT = ['timerWasEdited', 'messageWasExpedited', 'messageWasDeliveredAtOnce']

function directFigure8(): DirectedRun {
  const run = direct()
  run.elect(2)
  run.write(2)
  run.elect(1)
  run.crash(2)
  for (const id of [5, 1]) {
    run.elect(id)
    run.crash()
  }
  run.elect(5)
  return run
}

/** Elects S1, and then directs one more action. */
function directAfterElection(
  settings: object,
  act: (run: ReturnType<typeof direct>) => unknown,
  seed = 1,
): DirectedRun {
  const run = direct({ seed, settings })
  run.elect(1)
  act(run)
  return run
}

const PRE_VOTE = { preVote: true }
const LOSS = { loss: 300_000 }
const SLOW_DISKS = { diskLatency: millis(20) }

/** Lists the headlines up to the end of a run's last plan. */
const listHeadlines = ({ setup, fork }: DirectedRun, viewingMs: number) =>
  watchRun(setup, { viewingMs, stepMs: 1000 })
    .filter(({ eventCount }) => eventCount <= fork.state.eventCount)
    .flatMap(({ claims }) => claims[0] ?? [])
    .filter(({ id }, i, all) => id !== all[i - 1]?.id)

/** Keeps the headlines about victories, crashes, splits, and whatever arranges them. */
const outline = (run: DirectedRun, viewingMs: number): string =>
  listHeadlines(run, viewingMs)
    .filter(({ id }) => ['isLeader', 'isDown', 'termIsSplit', ...STAGECRAFT].includes(id ?? ''))
    .map(({ id, values }) => `${id} ${values.server ?? values.term}`)
    .join(', ')

test('Figure 8 is told by its victories and crashes', () => {
  expect(outline(directFigure8(), 190_000)).toBe(
    'isLeader 2, isLeader 1, isDown 1, isLeader 5, isDown 5, isLeader 1, isDown 1, isLeader 5',
  )
})

test('a split vote is told without the timers and the races that arrange it', () => {
  const run = directAfterElection(PRE_VOTE, ({ split }) => split())
  expect(run.setup.script.map(({ act }) => act.kind)).toEqual(
    expect.arrayContaining(['SetTimer', 'Expedite']),
  )
  expect(outline(run, 45_000)).toBe('isLeader 1, isDown 1, termIsSplit 2')
})

test('a follower is kept from a write in one caption, however often the leader sends it', () => {
  const run = directAfterElection(SLOW_DISKS, ({ crash }) => crash(2, 3, 4))
  expect(run.setup.script.filter(({ act }) => act.kind === 'Drop')).toHaveLength(2)
  const ids = listHeadlines(run, 35_000).map(({ id }) => id)
  expect(ids.filter((id) => id === 'messageWasDropped' || id === 'groupWasSentEntriesAgain')).toEqual([
    'messageWasDropped',
  ])
})

test.for<[string, () => DirectedRun]>([
  ['Figure 8', directFigure8],
  ['a tie', () => directAfterElection({}, ({ split }) => split())],
  ['a tie with PreVote', () => directAfterElection(PRE_VOTE, ({ split }) => split())],
  ['a tie with losses', () => directAfterElection(LOSS, ({ split }) => split(), 5)],
  ['a tie with slow disks', () => directAfterElection(SLOW_DISKS, ({ split }) => split())],
  ['a defeat', () => directAfterElection({}, ({ crash, elect }) => [crash(2, 3), elect(4)])],
  ['a write for one, whose request is lost', () => directAfterElection(LOSS, ({ crash }) => crash(2), 3)],
  ['a write for three, with losses', () => directAfterElection(LOSS, ({ crash }) => crash(2, 3, 4))],
  ['a write for nobody, with slow disks', () => directAfterElection(SLOW_DISKS, ({ crash }) => crash())],
])('the captions of %s are true and complete', { tags: 'slow' }, ([name, directRun]) => {
  const { setup, fork } = directRun()
  const checker = new ClaimChecker()
  checker.checkRun(name, setup, { time: fork.at + millis(300) })
  expect([...checker.failures.values()]).toEqual([])
  const samples = watchRun(setup, { viewingMs: name === 'Figure 8' ? 190_000 : 50_000 })
  expect(samples.flatMap(({ claims }) => claims).filter(({ id }) => STAGECRAFT.includes(id ?? ''))).toEqual(
    [],
  )
  const states = listClusterStates({ ...FRESH_SCENARIO, ...setup }, fork.state.eventCount)
  const changes = listChanges(states, setup.settings.latencyMax)
  expect(listUntoldChanges(changes, samples).map(formatOmission)).toEqual([])
})
