// Finds the candidacies and the writes of a run from its states alone, and looks for the outcome of each in captions.

import type { Claim } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { listChanges } from './changes.ts'
import { type ClusterState, canReachMajority, type ServerState } from './cluster-state.ts'
import { makesStatement, type Statement } from './statements.ts'

/** A caption, and how many events have happened when it appears. */
export interface ToldCaption {
  readonly eventCount: number
  readonly claims: readonly Claim[]
}

/** What began this shortly before the end of a run may still be under way. */
const GRACE = millis(400)
/** A leader that has lacked a majority for this long has tried to reach it, and has had any reply that was in flight. */
const STUCK_AFTER = millis(130)
/** The story waits this many events at most to tell a change along with similar ones. */
const MAX_DELAY_EVENTS = 30
/** After this many terms without a fault or a lasting leader, elections have worn off. */
const FRESH_TERMS = 3

const STANDING_CLAIMS: readonly Claim['id'][] = [
  'electionsRepeat',
  'deposeEachOther',
  'keepTimingOut',
  'termKeepsRising',
]

/**
 * Lists the candidacies and writes that get no outcome.
 * @param captions Those that must have the outcomes.
 * @param statuses Those in which a standing cause may be given.
 * @param faultTimes When the user has caused a fault or a timeout, in µs.
 */
export function listMissingOutcomes(
  states: readonly ClusterState[],
  captions: readonly ToldCaption[],
  statuses: readonly ToldCaption[],
  faultTimes: readonly number[],
): string[] {
  return [
    ...listUntoldCandidacies(states, captions, statuses, faultTimes),
    ...listUntoldWrites(states, captions),
  ]
}

function listUntoldCandidacies(
  states: readonly ClusterState[],
  captions: readonly ToldCaption[],
  statuses: readonly ToldCaption[],
  faultTimes: readonly number[],
): string[] {
  const endsAt = (states.at(-1) as ClusterState).at
  const candidacies = listChanges(states, 0).filter(({ kind }) => kind === 'candidacy')
  return candidacies.flatMap(({ server = '', event, repeatsEvent }) => {
    const getServer = ({ servers }: ClusterState) =>
      servers.find(({ name }) => name === server) as ServerState
    const start = states[event + 1] as ClusterState
    const { term } = getServer(start)
    const end = states
      .slice(event + 1)
      .find((state) => getServer(state).role !== 'candidate' || getServer(state).term > term)
    if (start.at > endsAt - GRACE) return []
    const during = captions.filter(
      ({ eventCount }) => eventCount > event && eventCount <= (end?.event ?? Infinity) + MAX_DELAY_EVENTS,
    )
    const hasWon = end !== undefined && getServer(end).role === 'leader'
    const kinds: Statement['kind'][] = hasWon ? ['victory'] : ['defeat', 'splitVote', 'withdrawal', 'crash']
    if (during.some(({ claims }) => kinds.some((kind) => makesStatement(claims, { kind, server })))) return []
    // The first defeat since the user's last action stands for its repeats, as does the first election of a minority.
    const faultAt = Math.max(0, ...faultTimes.filter((at) => at <= start.at))
    const followsDefeat = captions.some(
      ({ eventCount, claims }) =>
        eventCount <= (end?.event ?? Infinity) &&
        (states[eventCount]?.at ?? 0) >= faultAt &&
        makesStatement(claims, { kind: 'defeat' }),
    )
    if (!hasWon && (followsDefeat || repeatsEvent !== undefined)) return []
    const hasStandingCause = statuses.some(({ claims }) =>
      claims.some(({ id }) => STANDING_CLAIMS.includes(id)),
    )
    const earlierTerms = new Set(
      candidacies
        .filter((other) => other.event < event)
        .map((other) => states[other.event + 1]?.servers.find(({ name }) => name === other.server)?.term),
    )
    return hasStandingCause && earlierTerms.size > FRESH_TERMS
      ? []
      : `${server} in term ${term}, from event ${event}`
  })
}

function listUntoldWrites(states: readonly ClusterState[], captions: readonly ToldCaption[]): string[] {
  const changes = listChanges(states, 0)
  return (states.at(-1) as ClusterState).requests.flatMap(({ command }) => {
    const isTold = (kind: Statement['kind']) =>
      captions.some(
        ({ claims, eventCount }) =>
          makesStatement(claims, { kind, command }) ||
          (kind === 'stuckWrite' &&
            claims.some((claim) => isStuckByIndex(claim, command, states[eventCount]))),
      )
    const due: Statement['kind'][] = [
      ...(wasStuck(command, states) ? (['stuckWrite'] as const) : []),
      ...changes.filter((change) => change.command === command).map(({ kind }) => kind),
    ]
    // Any other write has not reached a leader, or its leader has gone, so the client hears nothing.
    const missing =
      due.length > 0
        ? due.filter((kind) => !isTold(kind))
        : isTold('unanswered') || isTold('stuckWrite')
          ? []
          : ['anything']
    return missing.map((kind) => `${command}: ${kind}`)
  })
}

/** Whether a claim says that a range of entries is stuck, too many to name, and a write is one of them. */
function isStuckByIndex({ id, values }: Claim, command: string, state: ClusterState | undefined): boolean {
  const { first = 0, last = 0 } = values.contents ?? {}
  const { log = [] } = state?.servers[(values.leader ?? 0) - 1] ?? {}
  return (
    id === 'writeIsStuck' &&
    log.some((entry) => entry.command === command && entry.index >= first && entry.index <= last)
  )
}

/** Whether the leader that appended a write was without a majority for a while, before it could commit it. */
function wasStuck(command: string, states: readonly ClusterState[]): boolean {
  const isStuck = (leader: ServerState) =>
    leader.role === 'leader' &&
    !canReachMajority(leader) &&
    leader.log.some(
      (entry) => entry.command === command && entry.term === leader.term && entry.index > leader.commitIndex,
    )
  let since = Infinity
  return states.some(({ servers, at }) => {
    since = servers.some(isStuck) ? Math.min(since, at) : Infinity
    return at - since >= STUCK_AFTER
  })
}
