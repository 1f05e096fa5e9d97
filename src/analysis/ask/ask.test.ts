import { describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import {
  explainHowEntryCanCommit,
  explainWhetherClusterCanProgress,
  explainWhetherEntryCanBeLost,
} from '#content/narration/futures/answers.ts'
import { logIndex, type Micros, millis, serverId, term } from '#core/base/ids.ts'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs as line,
} from '#core/simulation/model/script-builders.ts'
import { ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { COMMIT_BEFORE_LONGER_LOG_WINS, TWO_COMMANDS_IN_ONE_ENTRY } from '../causes/testing/cases.ts'
import { getEntryCommitOutcome } from '../queries/world.ts'
import { analyzeClusterProgress, analyzeEntryCommit, simulateElection } from './ask.ts'
import { type ForkedSimulationScript, SimulationForkPoint } from './forked-simulation.ts'
import { analyzeEntryLoss } from './loss.ts'

function scenarioOf(id: string): SimulationConfig {
  const scenario = SCENARIO_LIBRARY.find((example) => example.id === id)?.scenario
  if (scenario === undefined) throw new Error(`the library has no ${id}`)
  return scenario
}

function forkAt(setup: SimulationConfig, ms: number): SimulationForkPoint {
  const world = new World(setup)
  const at = millis(ms) as Micros
  advanceWorldTo(world, at)
  return new SimulationForkPoint(setup, world.snapshot(), at)
}

const at = (id: string, ms: number) => forkAt(scenarioOf(id), ms)
const entry = (index: number, inTerm: number) => ({ index: logIndex(index), term: term(inTerm) })

/** Replays a future from time 0 as a complete scenario, as the app does. */
function replayFuture(
  { setup, state }: SimulationForkPoint,
  { script, until }: ForkedSimulationScript,
): World {
  const world = new World({
    ...setup,
    script: [...setup.script.slice(0, state.interventionCount), ...script],
  })
  advanceWorldTo(world, until)
  return world
}

describe('Can this entry still be lost?', () => {
  test('Figure 8 (c): an entry of an old term can, though it is on a majority (§5.4.2)', () => {
    const fork = at('figure-8', 350)
    const answer = analyzeEntryLoss(fork, entry(2, 2))
    expect(answer).toMatchObject({ outcome: 'open', rulesIntact: true, holders: [1, 2, 3] })
    expect(answer.lossExample).toMatchObject({ leader: 5, term: 5 })
    const future = answer.lossExample?.future
    expect(future !== undefined && getEntryCommitOutcome(replayFuture(fork, future), entry(2, 2))).toBe(
      'replaced',
    )
  })

  test('once an entry of the leader’s own term is committed, both are safe', () => {
    for (const name of [entry(2, 2), entry(3, 4)])
      expect(analyzeEntryLoss(at('figure-8', 420), name)).toMatchObject({
        outcome: 'committed',
        lossExample: null,
        futureCount: 0,
      })
  })

  test('a minority leader’s entry can be lost, and later is', () => {
    expect(analyzeEntryLoss(at('minority-leader', 300), entry(2, 1)).lossExample).toMatchObject({
      leader: 3,
      term: 2,
    })
    expect(analyzeEntryLoss(at('minority-leader', 750), entry(2, 1)).outcome).toBe('replaced')
  })

  test('an entry that every server has only in memory is not reported as safe', () => {
    const { settings, ...rest } = scenarioOf('first-election')
    const setup = { ...rest, settings: { ...settings, noOp: true, diskLatency: millis(20) } }
    const world = new World(setup)
    const isEverywhere = () => world.hosts.every(({ server }) => server.log.length === 1)
    while (!isEverywhere() && world.now < millis(5000) && world.advance());
    expect(isEverywhere()).toBe(true)
    const fork = new SimulationForkPoint(setup, world.snapshot())
    const answer = analyzeEntryLoss(fork, entry(1, world.hosts[0]?.server.currentTerm ?? 0))
    expect(answer).toMatchObject({ outcome: 'open', holders: [4], lossExample: null })
    expect(explainWhetherEntryCanBeLost(answer).answer).toBe(sourceText('noLosingFuture'))
  })

  test('an entry can be lost until it is on a majority, even if messages are about to deliver it', () => {
    const base = scenarioOf('first-election')
    const { loss, duplicate, reorder } = base.settings
    const links = [4, 2, 6, 6].map((ms, i) => {
      const settings = { loss, duplicate, reorder, latencyMin: millis(ms), latencyMax: millis(ms) }
      return line(0, { kind: 'SetLink', from: serverId(1), to: serverId(i + 2), settings })
    })
    const command = { kind: 'Put', key: 'x', value: '1' } as const
    const script = [
      ...links,
      line(1, { kind: 'TimeOut', server: serverId(1) }),
      line(45, { kind: 'Command', server: serverId(1), command }),
    ]
    const setup = { ...base, settings: { ...base.settings, noOp: false, diskLatency: millis(0) }, script }
    const world = new World(setup)
    while (world.hosts[0]?.server.log.length === 0 && world.advance());
    const sentAtMs = world.now / 1000
    for (const ms of [3, 3.999]) {
      const fork = forkAt(setup, sentAtMs + ms)
      const { holders, lossExample } = analyzeEntryLoss(fork, entry(1, 1))
      const outcome =
        lossExample && getEntryCommitOutcome(replayFuture(fork, lossExample.future), entry(1, 1))
      expect([holders, outcome]).toEqual([[1, 3], 'replaced'])
    }
    expect(analyzeEntryLoss(forkAt(setup, sentAtMs + 4), entry(1, 1))).toMatchObject({
      holders: [1, 2, 3],
      lossExample: null,
    })
  })

  test('a committed entry that no server has synced is lost in a power cut', () => {
    const { settings, ...rest } = scenarioOf('first-election')
    const fork = forkAt({ ...rest, settings: { ...settings, noOp: true, replyBeforeFsync: true } }, 600)
    const answer = analyzeEntryLoss(fork, entry(1, 1))
    expect(answer).toMatchObject({ outcome: 'committed', holders: [], lossExample: { needsPowerCut: true } })
    const future = answer.lossExample?.future
    expect(future && getEntryCommitOutcome(replayFuture(fork, future), entry(1, 1))).toBe('replaced')
  })

  test('a committed entry is not guaranteed to survive with a bug', () => {
    const lost = analyzeEntryLoss(at('disjoint-majorities', 1), entry(1, 1))
    expect(lost.rulesIntact).toBe(false)
  })
})

describe('after an edit has put two commands at one index and term', () => {
  const ask = (value: string, ms: number) =>
    analyzeEntryLoss(forkAt(TWO_COMMANDS_IN_ONE_ENTRY, ms), {
      ...entry(1, 1),
      command: buildPutCommand('x', value),
    })

  test('a server with the other command does not count as storing the entry', () => {
    expect(ask('1', 171)).toMatchObject({ holders: [2, 3], isStoredOnAllServers: false })
    expect(ask('2', 171)).toMatchObject({ holders: [1], isStoredOnAllServers: false })
  })

  test('both answers say who has the other command', () => {
    const sentence = sourceText('hasOtherCommand', { servers: 'S1', count: 1, command: 'x←2' })
    const loss = ask('1', 171)
    const commit = analyzeEntryCommit(forkAt(TWO_COMMANDS_IN_ONE_ENTRY, 171), loss.entry)
    expect(explainWhetherEntryCanBeLost(loss).reasons).toContain(sentence)
    expect(explainHowEntryCanCommit(commit).reasons).toContain(sentence)
  })
})

describe('What must happen before this is committed?', () => {
  test('Figure 8 (c): a new command, since a leader counts only entries of its own term', () => {
    const fork = at('figure-8', 350)
    const { recoveryPlan, stored } = analyzeEntryCommit(fork, entry(2, 2))
    expect([stored.count, stored.needed]).toEqual([3, 3])
    expect(recoveryPlan?.actions).toEqual([{ kind: 'Command' }])
    expect(recoveryPlan && getEntryCommitOutcome(replayFuture(fork, recoveryPlan.future), entry(2, 2))).toBe(
      'committed',
    )
  })

  test('without a leader, one is elected first, and then the command is sent', () => {
    const fork = at('figure-8', 0)
    const { recoveryPlan } = analyzeEntryCommit(fork, entry(1, 1))
    expect(recoveryPlan && getEntryCommitOutcome(replayFuture(fork, recoveryPlan.future), entry(1, 1))).toBe(
      'committed',
    )
  })

  test('for a leader in the minority, healing the network works', () => {
    const answer = analyzeEntryCommit(at('minority-leader', 300), entry(2, 1))
    expect(answer).toMatchObject({ stored: { count: 2, needed: 3 }, leader: { id: 1, hasEntry: true } })
    expect(answer.recoveryPlan?.actions).toEqual([{ kind: 'Heal' }])
  })
})

describe('Can the cluster still make progress?', () => {
  test('it can without help when there is a leader and a majority', () => {
    expect(analyzeClusterProgress(at('first-election', 900)).recoveryPlan?.actions).toEqual([])
  })

  test('with two of five servers up it cannot: one more must restart', () => {
    const base = scenarioOf('first-election')
    const setup = { ...base, script: [1, 2, 3].map((server) => line(800, crashServer(server))) }
    const fork = forkAt(setup, 1500)
    const answer = analyzeClusterProgress(fork)
    expect(answer).toMatchObject({
      isProvenStuck: true,
      obstacles: [{ running: { count: 2, needed: 3, size: 5 } }],
    })
    expect(answer.recoveryPlan?.actions).toEqual([{ kind: 'Restart', server: 1 }])
    // Any of the three would do.
    expect(answer.recoveryPlan?.alternatives).toEqual([2, 3].map((server) => [{ kind: 'Restart', server }]))
  })
})

test('simulates a given server’s election, whether it wins or loses', () => {
  const fork = at('figure-8-overwritten', 386)
  const won = simulateElection(fork, serverId(5))
  expect(won.wins).toBe(true)
  expect(replayFuture(fork, won.future).hosts[4]?.server.role).toBe('leader')
  expect(simulateElection(fork, serverId(4)).wins).toBe(false)
})

test.for(
  splitByTestSize(
    ['minority-leader', 'figure-7', 'figure-8', 'lossy-network', 'new-server', 'bug-of-2015-mended'],
    3,
  ),
)('in %s, replaying each future produces the claimed outcome', { tags: 'sized' }, (id) => {
  for (const ms of [60, 220, 410]) {
    const { hosts } = at(id, ms).state
    const lasts = hosts.flatMap(({ server: { log } }) =>
      log.buffer.slice(0, log.length - log.lastCompactedIndex).slice(-1),
    )
    for (const name of lasts) {
      const fork = at(id, ms)
      const lost = analyzeEntryLoss(fork, name).lossExample
      if (lost !== null) expect(getEntryCommitOutcome(replayFuture(fork, lost.future), name)).toBe('replaced')
      const committed = analyzeEntryCommit(fork, name).recoveryPlan
      if (committed !== null)
        expect(getEntryCommitOutcome(replayFuture(fork, committed.future), name)).toBe('committed')
    }
  }
})

describe('with a bug', () => {
  test('a committed entry can be lost to a candidate that wins by the length of its log', () => {
    const { outcome, lossExample } = analyzeEntryLoss(forkAt(COMMIT_BEFORE_LONGER_LOG_WINS, 81), entry(2, 8))
    expect([outcome, lossExample?.leader]).toEqual(['committed', 1])
  })

  test('a future with two leaders in one term is not called a stall', () => {
    const setup = shortRun({ settings: { leadInHigherTerm: true } }, ELECT_S1, [100, expireElectionTimer(2)])
    const text = explainWhetherClusterCanProgress(analyzeClusterProgress(forkAt(setup, 105)))
    expect(Object.values(text)).toContain(sourceText('haltedInFuture'))
  })
})
