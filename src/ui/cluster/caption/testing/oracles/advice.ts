// Each of these oracles follows a piece of advice in a copy of the run, and checks the promised result.

import { greatest } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { type Act, put, restart, restore, resume } from '#core/simulation/testing/short-scripts.ts'
import type { StatedValues, StateEvidence, StateOracle } from '../state-evidence.ts'

export const ADVICE_ORACLES = {
  nextCommandReplaces({ leader, servers }, run) {
    const strays = servers.flatMap((id) => run.entries(id)).filter((entry) => !run.has(leader, entry))
    const isReplaced = (later: StateEvidence) =>
      strays.every((entry) => servers.every((id) => !later.has(id, entry)))
    return strays.length > 0 && calm(run).after(put(leader)).reaches(isReplaced)
  },
  nextCommandCommits: nextCommandCommitsAll,
  nextCommandRevealsCommit: nextCommandCommitsAll,
  bringBackToCatchUp: (values, run) => logsMatchAfterReturn(values, run),
  bringBackAndSend: (values, run) => logsMatchAfterReturn(values, run, put(findLeader(run))),
  bringBackForMajority: (_, run) =>
    run.listIn('up').length < run.majority &&
    run.listIn('paused').length > 0 &&
    settles(calm(run).after(HEAL, ...run.listIn('paused').map(resume), ...run.listIn('down').map(restart))),
  restartForMajority: ({ count }, run) => restartingIsEnough(count, run),
  restartAndHeal: ({ count }, run) => hasCut(run) && restartingIsEnough(count, run.after(HEAL)),
  healAndRestart: ({ servers }, run) =>
    hasCut(run) &&
    `${servers}` === `${run.listIn('down')}` &&
    settles(calm(run).after(HEAL, ...servers.map(restart))),
  healForMajority: (_, run) =>
    findLeader(run) === undefined && !canElect(run) && canElect(calm(run).after(HEAL)),
  healToRejoin({ servers }, run) {
    const isApart = (id: ServerId) => !run.hasMajority(id) || !run.areConnected(id, findLeader(run) ?? id)
    return servers.every(isApart) && settles(calm(run).after(HEAL))
  },
  tieWillBreak: (_, run) => run.after().reaches((later) => findLeader(later) !== undefined),
  healToSettle: (_, run) => endsElections(run, 'cut', [HEAL]),
  restoreLinkToSettle: ({ servers: [a = 0, b = 0] }, run) =>
    endsElections(run, 'cut', [restore(a, b), restore(b, a)]),
  stopLossToSettle: (_, run) => endsElections(run, 'loss', listRepairs(run).loss),
  usePreVoteToSettle: (_, run) => endsElections(run, 'removal', [USE_PRE_VOTE]),
  resetClockToSettle: ({ server }, run) => endsElections(run, 'clock', [resetClock(server)]),
  raiseTimeoutsToSettle: ({ timeout, longestTimeout }, run) =>
    endsElections(run, 'timing', [
      { kind: 'Change', settings: { electionTimeoutMin: timeout, electionTimeoutMax: longestTimeout } },
    ]),
} satisfies Record<string, StateOracle>

const HEAL: Act = { kind: 'Heal' }
const USE_PRE_VOTE: Act = { kind: 'Change', settings: { preVote: true } }
const resetClock = (server: number): Act => ({ kind: 'SetClock', server, rate: 1000 })

const listLinks = ({ ids }: StateEvidence) =>
  ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })))
const hasCut = (run: StateEvidence) =>
  listLinks(run).some(({ from, to }) => run.world.network.isCut(from, to))
const canElect = (run: StateEvidence) => run.ids.some((id) => run.hasMajority(id))
const findLeader = (run: StateEvidence) =>
  greatest(
    run.leaders.filter((id) => run.hasMajority(id)),
    (id) => run.server(id).currentTerm,
  )

function nextCommandCommitsAll({ leader }: StatedValues, run: StateEvidence): boolean {
  const { length } = run.server(leader).log
  return calm(run)
    .after(put(leader))
    .reaches((later) => later.server(leader).commitIndex >= length)
}

function logsMatchAfterReturn(
  { servers, state }: StatedValues,
  run: StateEvidence,
  ...commands: Act[]
): boolean {
  const leader = findLeader(run)
  if (leader === undefined || !servers.every((id) => run.listIn(state).includes(id))) return false
  const hasCaughtUp = (later: StateEvidence, id: ServerId) =>
    run.entries(leader).every((entry) => later.has(id, entry) || !later.has(leader, entry)) &&
    (commands.length === 0 || later.entries(id).every((entry) => later.has(leader, entry)))
  return calm(run)
    .after(...commands, ...servers.map(state === 'down' ? restart : resume))
    .reaches((later) => servers.every((id) => hasCaughtUp(later, id)))
}

function restartingIsEnough(count: number, run: StateEvidence): boolean {
  const restarts = run.listIn('down').slice(0, count).map(restart)
  return run.listIn('up').length + count === run.majority && settles(calm(run).after(...restarts))
}

/** Lists what would remove each class of lasting fault. The list is empty if the run does not have that fault. */
function listRepairs(run: StateEvidence): Record<'cut' | 'loss' | 'clock' | 'removal' | 'timing', Act[]> {
  const { settings } = run.world
  const lossy = listLinks(run).filter(({ from, to }) => run.link(from, to).loss > 0)
  const timingKeys = [
    'electionTimeoutMin',
    'electionTimeoutMax',
    'heartbeatInterval',
    'diskLatency',
    'reorder',
  ] as const
  const hasOddTiming =
    timingKeys.some((key) => settings[key] !== DEFAULT_SETTINGS[key]) ||
    listLinks(run).some(({ from, to }) => run.link(from, to).latencyMax > DEFAULT_SETTINGS.latencyMax) ||
    run.acts.some(({ kind }) => kind === 'SetDisk' || kind === 'StallDisk')
  return {
    cut: hasCut(run) ? [HEAL] : [],
    loss: lossy.flatMap(({ from, to }): Act[] => [
      { kind: 'SetLink', from, to, settings: { ...run.link(from, to), loss: 0 } },
      { kind: 'Change', settings: { loss: 0 } },
    ]),
    clock: run.ids.filter((id) => run.host(id).clock.rate !== 1000).map(resetClock),
    removal: run.acts.some((act) => act.kind === 'ChangeMembers' && act.remove.length > 0)
      ? [USE_PRE_VOTE]
      : [],
    timing: hasOddTiming
      ? [{ kind: 'Change', settings: { electionTimeoutMin: 2e6, electionTimeoutMax: 4e6 } }]
      : [],
  }
}

/** Advice about servers and cut links does not answer for a bad network, a removed server or bad timing, so this removes those. */
function calm(run: StateEvidence): StateEvidence {
  const { loss, clock, removal, timing } = listRepairs(run)
  return run.after(...loss, ...clock, ...removal, ...timing)
}

/** Advice names one fault, which the run must have. If it has others too, those are removed along with it. */
function endsElections(
  run: StateEvidence,
  fault: keyof ReturnType<typeof listRepairs>,
  advice: readonly Act[],
): boolean {
  const { [fault]: own, ...others } = listRepairs(run)
  return own.length > 0 && settles(run.after(...Object.values<Act[]>(others).flat(), ...advice))
}

/** Whether the cluster comes to have one leader, and then no election for five of the longest timeouts. */
function settles(run: StateEvidence): boolean {
  const start = run.world.now
  const isQuiet = ({ world, promotions, ids }: StateEvidence) =>
    world.now - (promotions.findLast(({ id }) => ids.includes(id))?.at ?? start) >
    5 * world.settings.electionTimeoutMax
  // A single server has no further events once it leads.
  return (run.reaches(isQuiet) || run.ids.length === 1) && run.leaders.length === 1
}
