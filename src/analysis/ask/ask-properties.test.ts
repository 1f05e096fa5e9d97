// @module-tag long/ask

// Checks Ask's answers, as the user reads them, and the examples of an entry's fate against the simulator's raw state
// and against random futures. The oracles use none of the queries that the answers are made from.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type ClusterQuestionAnswerText,
  explainWhetherClusterCanProgress,
} from '#content/narration/futures/answers.ts'
import { describeElectionForecast } from '#content/narration/futures/election-forecasts.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { type Micros, millis, type ServerId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import {
  anyBugFuzzPlans,
  editFuzzPlans,
  oneWayCutAndBugFuzzPlans,
  oneWayCutFuzzPlans,
  unsafeFuzzPlans,
} from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { planRewrittenCommands } from '#core/check/testing/rewritten-commands.ts'
import { isSamePayload } from '#core/raft/model/commands.ts'
import type { Log, LogEntry } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { analyzeClusterProgress, analyzeEntryCommit } from './ask.ts'
import { forecastElections } from './elections.ts'
import { type ForkedSimulationScript, SimulationForkPoint } from './forked-simulation.ts'
import { analyzeEntryLoss } from './loss.ts'

/** A position at which the user asks. */
interface Moment {
  readonly setup: SimulationConfig
  readonly state: WorldState
}

const RUNS = byTestSize({ full: 30, long: 900 })
const PLANS = [oneWayCutFuzzPlans, oneWayCutAndBugFuzzPlans, anyBugFuzzPlans, editFuzzPlans, unsafeFuzzPlans]

test.for(Array.from({ length: RUNS }, (_, i) => (FUZZ_SEED - 1) * RUNS + i + 1))(
  'every answer is true in the random run with seed %i',
  { tags: 'slow' },
  async (seed) => {
    for (const moment of await listMoments(seed)) {
      checkElections(moment)
      checkProgress(moment)
      for (const entry of listLastEntries(moment.state)) {
        checkLoss(moment, entry)
        checkCommit(moment, entry)
      }
    }
  },
)

/** Returns a random run and its length. One in six has entries that differ only in their commands. */
async function planRun(seed: number): Promise<{ setup: SimulationConfig; eventCount: number }> {
  const plans = PLANS[seed % (PLANS.length + 1)]
  if (plans === undefined) return planRewrittenCommands(seed)
  const [plan] = (await fc.sample(plans, { seed, numRuns: 1 })) as [FuzzPlan]
  const { setup, world } = runFuzzPlan({ ...plan, moves: plan.moves.slice(0, 30) }, { mayBreak: true })
  return { setup, eventCount: world.eventCount }
}

/** Returns three positions in a random run, or fewer if it ends early. */
async function listMoments(seed: number): Promise<Moment[]> {
  const { setup, eventCount: length } = await planRun(seed)
  const history = createSafetyCheckedHistory(setup)
  const { world } = history
  const steps = [0.4, 0.7, 1].map((share) => Math.floor(share * length))
  const moments: Moment[] = []
  for (
    let eventCount = 1;
    eventCount <= length && history.seek(eventCount) === eventCount && !history.hasEnded();
    eventCount++
  ) {
    if (steps.includes(eventCount)) moments.push({ setup, state: world.snapshot() })
  }
  return moments
}

function checkElections(moment: Moment): void {
  const { setup, state } = moment
  for (const forecast of forecastElections(setup, state)) {
    const { server: id } = forecast
    const text = describeElectionForecast(forecast)
    const where = `S${id} ${text}, at event ${state.eventCount}`
    if (!forecast.wins) checkOneWayLinks(state, id, text)
    if (text.includes('exchange messages')) expect(hasMajority(state, id), where).toBe(false)
    if (!forecast.isRuledOut) continue
    expect(forecast.wins, where).toBe(false)
    // The server must not be the next to win, whether it is left alone or times out again and again.
    for (const count of [0, 4]) {
      const timeouts = Array<Intervention>(count).fill(expireElectionTimer(id))
      const world = runFuture(moment, spread(state, timeouts), ({ hosts }) => hosts.some(isLeading))
      expect(world.hosts.find(isLeading)?.id, where).not.toBe(id)
    }
  }
}

/** A server without a majority must be said to reach, or hear from, exactly the voters with which it only does that. */
function checkOneWayLinks(state: WorldState, id: ServerId, text: string): void {
  if (hasMajority(state, id) || state.settings.countMinority) return
  const voters = listVoterSets(state, id).flat()
  for (const [sentence, passes] of [
    ['onlyReaches', (peer: ServerId) => carries(state, id, peer) && !carries(state, peer, id)],
    ['onlyHears', (peer: ServerId) => carries(state, peer, id) && !carries(state, id, peer)],
  ] as const) {
    const peers = state.hosts.map((host) => host.id).filter((peer) => voters.includes(peer) && passes(peer))
    if (peers.length > 0)
      expect(text).toContain(
        sourceText(sentence, { server: `S${id}`, peers: formatNodeList(peers), count: peers.length }),
      )
  }
}

function checkProgress(moment: Moment): void {
  const { setup, state } = moment
  const answer = explainWhetherClusterCanProgress(
    analyzeClusterProgress(new SimulationForkPoint(setup, state)),
  )
  const text = toText(answer)
  const where = `${text}, at event ${state.eventCount}`
  for (const host of state.hosts.filter(isLeading)) checkOneWayLinks(state, host.id, text)
  if (says(answer, 'noConnectedQuorum'))
    expect(
      state.hosts.some(({ id }) => hasMajority(state, id)),
      where,
    ).toBe(false)
  if (!says(answer, 'cannotProgress')) return
  const command = buildPutCommand('probe', '1')
  const requests = state.hosts.flatMap(({ id }) => [clientRequest(id, command), expireElectionTimer(id)])
  const isCommitted = ({ hosts }: WorldState) =>
    hosts.some(({ server }) =>
      listEntries(server.log).some(
        (entry) => entry.index <= server.commitIndex && isSamePayload(entry.command, command),
      ),
    )
  expect(isCommitted(runFuture(moment, spread(state, [...requests, ...requests]), isCommitted)), where).toBe(
    false,
  )
}

function checkLoss(moment: Moment, entry: LogEntry): void {
  const { setup, state } = moment
  const { lossExample } = analyzeEntryLoss(new SimulationForkPoint(setup, state), entry)
  const where = `the loss of ${JSON.stringify(entry)} at event ${state.eventCount}`
  const isLost = ({ hosts }: WorldState) => hosts.some((host) => hasCommittedOther(host, entry))
  expect(lossExample === null || isEverTrue(moment, lossExample.future, isLost, entry), where).toBe(true)
}

function checkCommit(moment: Moment, entry: LogEntry): void {
  const { setup, state } = moment
  const { recoveryPlan } = analyzeEntryCommit(new SimulationForkPoint(setup, state), entry)
  const where = `the commit of ${JSON.stringify(entry)} at event ${state.eventCount}`
  const isCommitted = ({ hosts }: WorldState) =>
    hosts.some(({ server: { log, commitIndex } }) => commitIndex >= entry.index && stores(log, entry))
  expect(recoveryPlan === null || isEverTrue(moment, recoveryPlan.future, isCommitted, entry), where).toBe(
    true,
  )
}

const toText = ({ answer, reasons }: ClusterQuestionAnswerText): string => [answer, ...reasons].join(' ')

/** Whether an answer has the sentence with the given ID. */
const says = ({ answer, reasons }: ClusterQuestionAnswerText, id: string): boolean =>
  [answer, ...reasons].some((sentence) => new RegExp(`${sourcePattern(id).source}$`).test(sentence))

const listEntries = (log: Log): LogEntry[] => log.buffer.slice(0, log.length - log.lastCompactedIndex)
const findEntry = (log: Log, index: number) => listEntries(log).find((entry) => entry.index === index)

const stores = (log: Log, { index, term }: LogEntry): boolean => findEntry(log, index)?.term === term

const hasCommittedOther = ({ server: { log, commitIndex } }: Host, entry: LogEntry): boolean =>
  commitIndex >= entry.index && findEntry(log, entry.index) !== undefined && !stores(log, entry)

/** Returns up to three different entries with which logs end. */
const listLastEntries = ({ hosts }: WorldState): LogEntry[] =>
  [...new Set(hosts.flatMap(({ server }) => listEntries(server.log).slice(-1)))].slice(0, 3)

const isRunning = (host: Host | undefined): boolean => host?.up === true && !host.paused
const isLeading = (host: Host): boolean => isRunning(host) && host.server.role === 'leader'

function carries({ hosts, network, settings }: WorldState, from: ServerId, to: ServerId): boolean {
  if (!isRunning(hosts[from - 1]) || !isRunning(hosts[to - 1])) return false
  return (
    from === to ||
    (!network.isCut(from, to) && network.effectiveSettings(from, to, settings).loss < 1_000_000)
  )
}

function listVoterSets({ hosts }: WorldState, id: ServerId): (readonly ServerId[])[] {
  const { voters, next } = currentConfiguration((hosts[id - 1] as Host).server)
  return [voters, next ?? voters]
}

const hasMajority = (state: WorldState, id: ServerId): boolean =>
  listVoterSets(state, id).every(
    (set) =>
      2 * set.filter((peer) => carries(state, id, peer) && carries(state, peer, id)).length > set.length,
  )

/** Returns a future in which the interventions happen 60 ms apart. */
function spread({ now }: WorldState, acts: readonly Intervention[]): ForkedSimulationScript {
  const script = acts.map(
    (act, i): ScriptItem => ({ at: (now + 1 + i * millis(60)) as Micros, skip: 0, act }),
  )
  return { script, until: (now + millis(60 * acts.length + 700)) as Micros }
}

const MAX_FUTURE_EVENTS = 25_000

/** Runs a future to its end, or until `isDone` holds. */
function runFuture(
  { setup, state }: Moment,
  { script, until }: ForkedSimulationScript,
  isDone: (state: WorldState) => boolean,
): World {
  const world = new World({
    ...setup,
    script: [...setup.script.slice(0, state.interventionCount), ...script],
  })
  world.restore(state)
  while (
    !isDone(world) &&
    world.nextAt() <= until &&
    world.eventCount < state.eventCount + MAX_FUTURE_EVENTS &&
    world.advance()
  );
  return world
}

/** Whether a condition comes true in a future. An entry that is compacted at once cannot be checked, and passes. */
function isEverTrue(
  moment: Moment,
  future: ForkedSimulationScript,
  condition: (state: WorldState) => boolean,
  { index }: LogEntry,
): boolean {
  const world = runFuture(moment, future, condition)
  return condition(world) || world.hosts.some(({ server }) => server.log.lastCompactedIndex >= index)
}
