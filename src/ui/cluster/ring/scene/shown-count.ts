// Chooses which count of votes or read confirmations is drawn beside a server, and fades it in and out. One
// count fades out before the next fades in, so that two are never seen at once. `counts.ts` does the
// counting.
//
// The fades follow recent *facts*, the simulator's records of what happened. A fact's `transition` goes from
// 0 to 1 while playback animates its change.

import type { Settings } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { smoothstep } from '../../scene/geometry.ts'
import {
  type Answers,
  collectVotes,
  countAnswers,
  findWonCount,
  hidesWonCount,
  type ServerCount,
} from './counts.ts'
import { MARK_DURATION_MS, type RecentFact } from './recent-facts.ts'

/** The count in a server's status, which is the label beside the server. */
interface ShownCount {
  /** `null` if there is nothing to count, or if a run recorded elsewhere does not show the answers. */
  readonly count: ServerCount | null
  /** The opacity of the whole status. It is below 1 while a count appears or disappears. */
  readonly opacity: number
}

interface ShownAnswers {
  readonly answers: Answers | null
  readonly opacity: number
}

const NO_ANSWERS: ShownAnswers = { answers: null, opacity: 1 }

/** How long an expiring count takes to fade out, and the status without it to fade in, in ms of playback. */
const EXPIRY_FADE_MS = 200
/** A candidate's count fades in during this first part of the transition that starts its election. */
const VOTES_FADE_IN_SHARE = 0.5

/**
 * Returns the count to draw beside a server, and the opacity of its status.
 * @param recent The recent facts of the whole cluster, newest first.
 */
export function getShownCount(
  server: ServerViewModel,
  settings: Settings,
  recent: readonly RecentFact[],
): ShownCount {
  if (server.state === 'down' || server.role === 'follower') return { count: null, opacity: 1 }
  // Keep the partitions and this server's own facts. Only the facts that a server reports have a `rule`.
  const relevantFacts = recent.filter(
    ({ fact }) => fact.kind === 'Partitioned' || ('rule' in fact && fact.server === server.id),
  )
  const { answers, opacity } =
    server.role === 'leader'
      ? showLeaderCount(server, relevantFacts)
      : showCandidateCount(server, relevantFacts)
  return { count: answers === null ? null : countAnswers(answers, server, settings), opacity }
}

function showCandidateCount(candidate: ServerViewModel, facts: readonly RecentFact[]): ShownAnswers {
  const isRecordedElsewhere = candidate.unknown !== undefined
  if (isRecordedElsewhere) return NO_ANSWERS
  const start = facts.find(({ fact }) => fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted')
  const opacity = start === undefined ? 1 : smoothstep(start.transition / VOTES_FADE_IN_SHARE)
  return { answers: collectVotes(candidate), opacity }
}

/** A leader shows the confirmations of its oldest pending read or, without one, the count that it last won. */
function showLeaderCount({ id, leaderState }: ServerViewModel, facts: readonly RecentFact[]): ShownAnswers {
  // A read collects confirmations only once it has a readIndex.
  const reads = leaderState?.reads.filter(({ index }) => index !== null) ?? []
  const [oldestRead] = reads
  const current: ShownAnswers =
    oldestRead === undefined
      ? showWonCount(facts)
      : { answers: { of: 'confirmations', granted: [id, ...oldestRead.confirmedBy] }, opacity: 1 }

  // If playback is animating a fact that replaces the won count, fade from that count to the current one. A
  // read that starts behind another one replaces nothing, since the older read is still shown.
  const replacesCount = ({ fact }: RecentFact) =>
    oldestRead === undefined ? hidesWonCount(fact) : fact.kind === 'ReadStarted' && reads.length === 1
  const change = facts.find((item) => item.transition < 1 && replacesCount(item))
  if (change === undefined) return current
  const factsBeforeChange = facts.filter(({ transition }) => transition === 1)
  const previous = showWonCount(factsBeforeChange)
  return fadeBetween(previous, current, change)
}

/** Shows the count that a leader last won, until it expires. It then fades out, and the plain status fades in. */
function showWonCount(facts: readonly RecentFact[]): ShownAnswers {
  const won = findWonCount(facts)
  if (won === null) return NO_ANSWERS
  const remainingMs = MARK_DURATION_MS.tally - won.ageMs
  if (remainingMs > 0) return { answers: won.answers, opacity: smoothstep(remainingMs / EXPIRY_FADE_MS) }
  const expiredForMs = -remainingMs
  return { answers: null, opacity: smoothstep(expiredForMs / EXPIRY_FADE_MS) }
}

/** Fades `previous` out in the first half of a change's transition, and `current` in during the second half. */
function fadeBetween(previous: ShownAnswers, current: ShownAnswers, change: RecentFact): ShownAnswers {
  if (previous.answers === null && current.answers === null) return current
  const { fact, transition } = change
  // After a membership change, hide the old count at once: fading it would show old votes against the new
  // majority. With nothing to fade out, the new status has the whole transition to fade in.
  if (previous.answers === null || fact.kind === 'ConfigurationAppended')
    return { ...current, opacity: smoothstep(transition) }
  if (transition < 0.5) return { ...previous, opacity: previous.opacity * smoothstep(1 - 2 * transition) }
  return { ...current, opacity: smoothstep(2 * transition - 1) }
}
