// Checks what plan.ts promises, on a replay from time 0. It reads the simulator's raw state and facts, and uses none of
// the queries that the planners are made from.

import { isDeepStrictEqual } from 'node:util'
import { MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import { BUG_IDS, quorumSize } from '#core/bugs/bugs.ts'
import { type Log, lastTerm } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import type { SimulationForkPoint } from '../../ask/forked-simulation.ts'
import type { DefeatReason, Plan, PlanOutcome, PlanRefusal } from '../plan.ts'
import type { Action } from './directed-run.ts'

/** What a plan did. */
interface Replay {
  readonly before: WorldState
  readonly after: WorldState
  readonly facts: readonly Fact[]
  /** The servers whose election timers ran out by themselves. */
  readonly timedOut: readonly ServerId[]
  /** The crashed server's last state. */
  readonly crashed: Host['server'] | undefined
}

/** Statements, and whether each is true. */
type Checks = Readonly<Record<string, boolean>>

/** What the oracle has found. */
export interface Verdict {
  /** The outcome, or the reason for a defeat or a refusal. */
  readonly label: string
  readonly falseStatements: readonly string[]
}

/** Checks a planner's answer to an action. */
export async function checkPlan(
  fork: SimulationForkPoint,
  action: Action,
  plan: Plan | PlanRefusal,
): Promise<Verdict> {
  if ('refusal' in plan) return toVerdict(plan.refusal, checkRefusal(fork.state, action, plan))
  const replay = replayPlan(fork, plan)
  return toVerdict(labelOutcome(replay, plan.outcome), {
    ...(await checkScript(fork, action, plan)),
    ...checkMeans(replay, action),
    ...checkOutcome(replay, action, plan.outcome),
  })
}

const toVerdict = (label: string, checks: Checks): Verdict => ({
  label,
  falseStatements: Object.keys(checks).filter((statement) => !checks[statement]),
})

function labelOutcome({ after }: Replay, outcome: PlanOutcome): string {
  if (outcome.kind === 'defeat') return outcome.why.kind
  return outcome.kind === 'victory' && !doFollowersMatch(after, outcome.server)
    ? 'unmatchedVictory'
    : outcome.kind
}

function replayPlan({ setup, state }: SimulationForkPoint, { script, until }: Plan): Replay {
  const world = new World({
    ...setup,
    script: [...setup.script.slice(0, state.interventionCount), ...script],
  })
  while (world.eventCount < state.eventCount && world.advance());
  const before = world.snapshot()
  const facts: Fact[] = []
  const timedOut: ServerId[] = []
  let crashed: Replay['crashed']
  let isTimer = false
  world.observer = {
    event(_index, _at, _cause, trigger) {
      isTimer = trigger.kind === 'Timer'
      if (trigger.kind === 'Act' && trigger.item.act.kind === 'Crash')
        crashed = hostOf(world, trigger.item.act.server).server
    },
    fact(fact) {
      facts.push(fact)
      if (isTimer && isTimeout(fact)) timedOut.push(fact.server)
    },
  }
  while (world.nextAt() <= until && world.advance());
  return { before, after: world.snapshot(), facts, timedOut, crashed }
}

const isTimeout = (fact: Fact) =>
  fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted' || fact.kind === 'ElectionNotStarted'

const listFacts = <Kind extends Fact['kind']>({ facts }: Replay, ...kinds: Kind[]) =>
  facts.filter((fact): fact is FactOfKind<Kind> => kinds.includes(fact.kind as Kind))

async function checkScript({ state, at }: SimulationForkPoint, action: Action, plan: Plan): Promise<Checks> {
  const { script, until } = plan
  const isAllowed = (act: Intervention) => {
    if (act.kind === 'Restart' || act.kind === 'Resume')
      return action.kind === 'elect' && act.server === action.server
    if (act.kind === 'Crash') return action.kind !== 'elect' && act.server === findLeader(state)?.id
    if (act.kind === 'Command') return action.kind === 'crash'
    return ['TimeOut', 'SetTimer', 'Expedite', 'Retry', 'Drop', 'Deliver'].includes(act.kind)
  }
  const times = [at, ...script.map((item) => item.at), until]
  // The fuzzers' own interventions need not fit a link, so they are left out.
  const link = await encodeScenarioLink({ ...FRESH_SCENARIO, servers: state.hosts.length, script }, null)
  const decoded = await decodeScenarioLink(link)
  return {
    'it uses only the allowed interventions': script.every(({ act }) => isAllowed(act)),
    'its times are in order': times.every((time, i) => time >= (times[i - 1] ?? 0)),
    'it survives a link': decoded.ok && isDeepStrictEqual(decoded.scenario.script, script),
  }
}

const checkMeans = (replay: Replay, action: Action): Checks => ({
  'each intervention has an effect': listFacts(replay, 'NothingToDo').length === 0,
  'no edit is unsafe': listFacts(replay, 'TimerEdited').every(({ isTolerated }) => isTolerated),
  'no rival times out': replay.timedOut.every((id) => action.kind === 'elect' && id === action.server),
})

function checkOutcome(replay: Replay, action: Action, outcome: PlanOutcome): Checks {
  if (outcome.kind === 'tie')
    return { 'a tie was asked for': action.kind === 'split', ...checkTie(replay, outcome) }
  if (outcome.kind === 'crash') return checkCrash(replay, action, outcome)
  const host = hostOf(replay.after, outcome.server)
  const hasWon = listFacts(replay, 'BecameLeader').some(({ server }) => server === host.id)
  return {
    'it is about the chosen server': action.kind === 'elect' && action.server === host.id,
    ...(outcome.kind === 'defeat'
      ? {
          'it has not become leader': !(hasWon && isLeading(host)),
          ...checkDefeat(replay, host, outcome.why),
        }
      : {
          'it leads that term': isLeading(host) && host.server.currentTerm === outcome.term,
          'it has won or resumed': hasWon || hostOf(replay.before, host.id).paused,
        }),
  }
}

function checkDefeat(replay: Replay, candidate: Host, why: DefeatReason): Checks {
  const { after } = replay
  const { id, server } = candidate
  const timeouts = replay.facts.filter(isTimeout).filter((fact) => fact.server === id)
  const last = timeouts.at(-1)
  const declined = last?.kind === 'ElectionNotStarted' ? last.why : null
  const refusals = listFacts(replay, 'VoteRefused', 'PreVoteRefused').filter((fact) => fact.candidate === id)
  const hasRefused = (voter: ServerId, ...reasons: string[]) =>
    refusals.some((fact) => fact.server === voter && reasons.includes(fact.why.kind))
  const hasQuorumWithout = (isAgainst: (voter: ServerId) => boolean) =>
    isQuorum(after, candidate, (voter) => areLinked(after, id, voter) && !isAgainst(voter))
  const refusesLog = (voter: ServerId) => hasRefused(voter, 'LogBehind', 'LogShorter')
  const isAhead = (voter: ServerId, rule: 'LogBehind' | 'LogShorter') => {
    const { log } = hostOf(after, voter).server
    return rule === 'LogShorter' ? log.length > server.log.length : isNewer(log, server.log)
  }
  switch (why.kind) {
    case 'notVoter':
      return {
        'it has declined as a non-voter': declined !== null && declined !== 'LeaseMayBeValid',
        'it is not a voter': !listVoterSets(candidate).flat().includes(id),
      }
    case 'lease':
      return { 'it has declined for a lease': declined === 'LeaseMayBeValid' }
    case 'reach':
      return { 'it reaches no quorum': !hasQuorumWithout(() => false) }
    case 'tooFewVotes': {
      const lastAnswer = (voter: ServerId) =>
        listFacts(replay, 'VoteRefused', 'PreVoteRefused', 'VoteGranted', 'PreVoteGranted').findLast(
          (fact) => fact.candidate === id && fact.server === voter,
        )
      const isAgainst = (voter: ServerId) => {
        const answer = lastAnswer(voter)
        const reason = answer !== undefined && 'why' in answer ? answer.why.kind : null
        return (
          reason === 'HearsLeader' ||
          ((reason === 'LogBehind' || reason === 'LogShorter') && isAhead(voter, reason))
        )
      }
      return {
        'it has campaigned': timeouts.some(({ kind }) => kind !== 'ElectionNotStarted'),
        'no rule stands in its way': hasQuorumWithout(isAgainst),
      }
    }
    default: {
      const { kind, voters } = why
      return {
        'these voters have refused for that reason':
          voters.length > 0 && voters.every((voter) => hasRefused(voter, kind)),
        'their logs are ahead': kind === 'HearsLeader' || voters.every((voter) => isAhead(voter, kind)),
        'the others are no quorum': !hasQuorumWithout(
          (voter) => voters.includes(voter) || (kind === 'HearsLeader' && refusesLog(voter)),
        ),
      }
    }
  }
}

function checkTie(replay: Replay, { term, tallies }: PlanOutcome & { kind: 'tie' }): Checks {
  const { before, after } = replay
  const grants = listFacts(replay, 'VoteGranted').filter((fact) => fact.term === term)
  const candidates = tallies.map(({ candidate }) => hostOf(after, candidate))
  const listVoters = ({ id }: Host) => [
    ...new Set([id, ...grants.filter(({ candidate }) => candidate === id).map(({ server }) => server)]),
  ]
  const leader = findLeader(before)
  return {
    'any leader has crashed': leader === undefined || !hostOf(after, leader.id).up,
    'there are rivals': new Set(candidates).size >= 2,
    'each is campaigning': candidates.every(
      (host) => isRunning(host) && host.server.role === 'candidate' && host.server.currentTerm === term,
    ),
    'the tallies are right': candidates.every((host, i) => listVoters(host).length === tallies[i]?.votes),
    'none has a quorum': candidates.every(
      (host) => !isQuorum(after, host, (id) => listVoters(host).includes(id)),
    ),
    'nobody else has won the term': listFacts(replay, 'BecameLeader').every((fact) => fact.term < term),
  }
}

function checkCrash(replay: Replay, action: Action, outcome: PlanOutcome & { kind: 'crash' }): Checks {
  const { before, after, crashed } = replay
  const { server, command, recipients } = outcome
  const listEntries = ({ buffer, length, lastCompactedIndex }: Log) =>
    buffer.filter((entry) => entry.index > lastCompactedIndex && entry.index <= length)
  const isWrite = (entry: Log['buffer'][number]) =>
    entry.term === crashed?.currentTerm &&
    entry.request?.client === MANUAL_CLIENT_ID &&
    entry.request.serial > (before.clients[0]?.lastSerial ?? 0) &&
    isDeepStrictEqual(entry.command, command)
  const listOthersWith = (getLog: (host: Host) => Log) =>
    after.hosts
      .filter((host) => host.id !== server && listEntries(getLog(host)).some(isWrite))
      .map(({ id }) => id)
  // A leader that applies uncommitted entries may already have compacted this one.
  const entry = listFacts(replay, 'CommandAppended').findLast(
    (fact) =>
      fact.client === MANUAL_CLIENT_ID &&
      fact.term === crashed?.currentTerm &&
      isDeepStrictEqual(fact.command, command),
  )
  const isOnItsWay = ({ message }: Host['inbox'][number]) =>
    message.kind === 'AppendEntries' && !recipients.includes(message.to) && message.entries.some(isWrite)
  return {
    'it is the chosen write':
      action.kind === 'crash' &&
      action.command === command &&
      isDeepStrictEqual(new Set(action.recipients.filter((id) => id !== server)), new Set(recipients)),
    'the leader has crashed':
      crashed?.id === server && crashed.role === 'leader' && !hostOf(after, server).up,
    'the entry is not committed': entry !== undefined && entry.index > (crashed?.commitIndex ?? 0),
    'just the recipients have it': isDeepStrictEqual(
      listOthersWith((host) => host.server.log),
      recipients,
    ),
    'they store it': isDeepStrictEqual(
      listOthersWith(({ writing, disk }) => (writing.cache ?? disk).log),
      recipients,
    ),
    'nobody else will get it': ![
      ...after.network.inFlight.all(),
      ...after.hosts.flatMap(({ inbox }) => inbox),
    ].some(isOnItsWay),
  }
}

function checkRefusal(state: WorldState, action: Action, plan: PlanRefusal): Checks {
  const leader = findLeader(state)
  const withoutLeader = {
    ...state,
    hosts: state.hosts.map((host) => (host === leader ? { ...host, up: false } : host)),
  }
  switch (plan.refusal) {
    case 'isLeader':
      return { 'it leads': isLeading(hostOf(state, plan.server)) }
    case 'isOwnMajority':
      return {
        'it is a quorum alone':
          leader?.id === plan.server &&
          (isQuorum(state, leader, (id) => id === leader.id) || mayChangeMembers(state)),
      }
    case 'noMajority':
      return {
        'that is the leader': plan.leader === (leader?.id ?? null),
        'nobody reaches a quorum': !state.hosts.some((host) =>
          isQuorum(state, host, (id) => areLinked(withoutLeader, host.id, id)),
        ),
      }
    case 'cannotDivideVotes':
      return { 'no division exists': !canDivideVotes(withoutLeader) }
    case 'noTieFound':
      return {
        'a division exists, or the logs may yet change':
          canDivideVotes(withoutLeader) || mayLogsChange(withoutLeader),
      }
    case 'noLeader':
      return { 'nobody leads': leader === undefined }
    case 'outOfReach': {
      const isOut = (id: ServerId) =>
        id !== plan.leader &&
        !(carries(state, plan.leader, id) && leader?.server.peers.some((peer) => peer.id === id))
      return {
        'that is the leader': plan.leader === leader?.id,
        'just these are out of reach':
          action.kind === 'crash' &&
          isDeepStrictEqual(new Set(action.recipients.filter(isOut)), new Set(plan.servers)),
      }
    }
    // The rest happen in a future that the planner does not give out, so only their preconditions can be checked.
    case 'isDeposed':
      return { 'something can depose it': leader?.id === plan.server && mayBeDeposed(state, leader) }
    case 'isNotStored':
      return {
        'it was to store the entry':
          plan.server === leader?.id || (action.kind === 'crash' && action.recipients.includes(plan.server)),
      }
    case 'commitsAnyway':
      return { 'there is a bug': BUG_IDS.some((bug) => state.settings[bug]) }
  }
}

const mayLogsChange = ({ hosts, network }: WorldState): boolean =>
  hosts.some(isLeading) || network.inFlight.size > 0

const mayChangeMembers = ({ hosts, clients }: WorldState): boolean =>
  hosts.some(({ server }) => server.change !== null || currentConfiguration(server).next !== null) ||
  clients.some(({ pending }) => pending.some(({ command }) => command.kind === 'ChangeMembers'))

function mayBeDeposed(state: WorldState, leader: Host): boolean {
  const { hosts, settings, network } = state
  const { currentTerm, transfer } = leader.server
  return (
    settings.checkQuorum ||
    settings.reads === 'lease' ||
    transfer !== null ||
    mayChangeMembers(state) ||
    !listVoterSets(leader).flat().includes(leader.id) ||
    hosts.some(({ server }) => server.currentTerm > currentTerm || server.role === 'pre-candidate') ||
    hosts.some((host) => host !== leader && isLeading(host)) ||
    network.inFlight
      .all()
      .some(
        ({ message }) => message.kind === 'TimeoutNow' || ('term' in message && message.term > currentTerm),
      )
  )
}

/** Tries every set of candidates, and every way in which the others can vote for one whose request they would grant. */
function canDivideVotes(state: WorldState): boolean {
  const running = state.hosts.filter(isRunning)
  const counts = (voter: Host, candidate: Host) => listVoterSets(candidate).flat().includes(voter.id)
  const eligible = running.filter((host) => !isLeading(host) && counts(host, host))
  const canFinish = (
    candidates: readonly Host[],
    votes: ReadonlyMap<ServerId, Host>,
    [voter, ...rest]: readonly Host[],
  ): boolean => {
    if (candidates.some((host) => isQuorum(state, host, (id) => votes.get(id) === host))) return false
    if (voter === undefined) return candidates.every((host) => isQuorum(state, host, (id) => votes.has(id)))
    const choices = candidates.filter(
      (host) =>
        carries(state, host.id, voter.id) &&
        counts(voter, host) &&
        !isNewer(voter.server.log, host.server.log),
    )
    if (choices.length === 0) return canFinish(candidates, votes, rest)
    return choices.some((choice) => canFinish(candidates, new Map(votes).set(voter.id, choice), rest))
  }
  return Array.from({ length: 2 ** eligible.length }, (_, bits) =>
    eligible.filter((_, i) => (bits >> i) & 1),
  ).some(
    (candidates) =>
      candidates.length >= 2 &&
      canFinish(
        candidates,
        new Map(candidates.map((host) => [host.id, host])),
        running.filter((host) => !candidates.includes(host)),
      ),
  )
}

/** Whether a leader's peers in reach follow it, and have what it had before its term. */
function doFollowersMatch(state: WorldState, id: ServerId): boolean {
  const { log, currentTerm, peers } = hostOf(state, id).server
  const last = log.buffer.findLast((entry) => entry.index <= log.length && entry.term < currentTerm)
  const hasLast = ({ buffer, length, lastCompactedIndex }: Log) =>
    last === undefined ||
    last.index <= lastCompactedIndex ||
    (last.index <= length && buffer.some(({ index, term }) => index === last.index && term === last.term))
  return peers
    .filter((peer) => areLinked(state, id, peer.id))
    .map((peer) => hostOf(state, peer.id).server)
    .every((server) => server.leaderId === id && server.currentTerm === currentTerm && hasLast(server.log))
}

const hostOf = ({ hosts }: WorldState, id: ServerId) => hosts[id - 1] as Host
const isRunning = (host: Host | undefined): boolean => host?.up === true && !host.paused
const isLeading = (host: Host): boolean => isRunning(host) && host.server.role === 'leader'
const isNewer = (a: Log, b: Log): boolean => (lastTerm(a) - lastTerm(b) || a.length - b.length) > 0

const findLeader = ({ hosts }: WorldState): Host | undefined =>
  hosts.filter(isLeading).sort((a, b) => b.server.currentTerm - a.server.currentTerm)[0]

function carries({ hosts, network, settings }: WorldState, from: ServerId, to: ServerId): boolean {
  if (!isRunning(hosts[from - 1]) || !isRunning(hosts[to - 1])) return false
  return (
    from === to ||
    (!network.isCut(from, to) && network.effectiveSettings(from, to, settings).loss < 1_000_000)
  )
}

const areLinked = (state: WorldState, a: ServerId, b: ServerId): boolean =>
  carries(state, a, b) && carries(state, b, a)

function listVoterSets({ server }: Host): (readonly ServerId[])[] {
  const { voters, next } = currentConfiguration(server)
  return [voters, next ?? voters]
}

const isQuorum = ({ settings }: WorldState, host: Host, agrees: (id: ServerId) => boolean): boolean =>
  listVoterSets(host).every((set) => set.filter(agrees).length >= quorumSize(set, settings))
