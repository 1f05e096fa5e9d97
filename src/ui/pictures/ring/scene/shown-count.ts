// A candidate counts its votes, and a leader counts the confirmations of a read. A count that has reached a majority
// stays for a few seconds.
//
// This file chooses which count a server shows, and fades it in and out. One count fades out before the next
// fades in, so that two are never seen at once. `counts.ts` does the counting.

import type { Settings } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { smoothstep } from '../../common/geometry.ts'
import {
  type Answers,
  collectVotes,
  countAnswers,
  findLatestMajority,
  hidesLatestMajority,
  type ServerCount,
} from './counts.ts'
import { MARK_DURATION_MS, type RecentFact } from './recent-facts.ts'

/** The count in the label beside a server. */
interface ShownCount {
  /** `null` if there is nothing to count, or if a trace does not show the answers. */
  readonly count: ServerCount | null
  /** The opacity of the whole label. It is below 1 while a count appears or disappears. */
  readonly opacity: number
}

/** Like `ShownCount`, but before counting. */
interface ShownAnswers {
  /** Which servers have granted their vote or confirmed the read. */
  readonly answers: Answers | null
  readonly opacity: number
}

const NO_ANSWERS: ShownAnswers = { answers: null, opacity: 1 }

/** When a count expires, the label fades out and then returns without it. Each fade takes this long. */
const EXPIRY_FADE_MS = 200
/** A candidate's count fades in during this first part of the transition that starts its election. */
const VOTES_FADE_IN_SHARE = 0.5
/** The `transition` of a fact whose animation is over. */
const FULLY_ANIMATED = 1

/**
 * Returns the count to draw beside a server, and the opacity of the label that contains it.
 * @param recent The cluster's recent facts, newest first.
 */
export function getShownCount(
  server: ServerViewModel,
  settings: Settings,
  recent: readonly RecentFact[],
): ShownCount {
  if (server.state === 'down' || server.role === 'follower') return { count: null, opacity: 1 }
  // Only a fact that a server reports itself cites a `rule` of Raft.
  const isOwnFact = ({ fact }: RecentFact) => 'rule' in fact && fact.server === server.id
  // A partition matters too, because it hides a past majority: those votes would seem to come from this side.
  const relevantFacts = recent.filter((item) => item.fact.kind === 'Partitioned' || isOwnFact(item))
  const { answers, opacity } =
    server.role === 'leader'
      ? showLeaderCount(server, relevantFacts)
      : showCandidateCount(server, relevantFacts)
  return { count: answers === null ? null : countAnswers(answers, server, settings), opacity }
}

function showCandidateCount(candidate: ServerViewModel, facts: readonly RecentFact[]): ShownAnswers {
  // A trace does not show the votes.
  const isRecordedElsewhere = candidate.unrecorded !== undefined
  if (isRecordedElsewhere) return NO_ANSWERS
  const start = facts.find(({ fact }) => fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted')
  const opacity = start === undefined ? 1 : smoothstep(start.transition / VOTES_FADE_IN_SHARE)
  return { answers: collectVotes(candidate), opacity }
}

/** A leader shows the confirmations of its oldest pending read or, without one, its latest majority. */
function showLeaderCount({ id, leaderState }: ServerViewModel, facts: readonly RecentFact[]): ShownAnswers {
  // A read collects confirmations only once it has a readIndex.
  const reads = leaderState?.reads.filter(({ index }) => index !== null) ?? []
  const [oldestRead] = reads
  const current: ShownAnswers =
    oldestRead === undefined
      ? showLatestMajority(facts)
      : { answers: { of: 'confirmations', granted: [id, ...oldestRead.confirmedBy] }, opacity: 1 }

  // While playback animates a fact that replaces the latest majority, fade from that majority to `current`.
  const replacesMajority = ({ fact }: RecentFact) => {
    if (oldestRead === undefined) return hidesLatestMajority(fact)
    // With several reads pending, a new one changes nothing on screen, since the oldest is still shown.
    return fact.kind === 'ReadStarted' && reads.length === 1
  }
  const change = facts.find((item) => item.transition < FULLY_ANIMATED && replacesMajority(item))
  if (change === undefined) return current
  const factsBeforeChange = facts.filter(({ transition }) => transition === FULLY_ANIMATED)
  const previous = showLatestMajority(factsBeforeChange)
  return fadeBetween(previous, current, change)
}

/** Shows the majority that elected a leader or confirmed its latest read, until that count expires. */
function showLatestMajority(facts: readonly RecentFact[]): ShownAnswers {
  const majority = findLatestMajority(facts)
  if (majority === null) return NO_ANSWERS
  const lifetimeMs = MARK_DURATION_MS.tally
  const remainingMs = lifetimeMs - majority.ageMs
  if (remainingMs > 0) return { answers: majority.answers, opacity: smoothstep(remainingMs / EXPIRY_FADE_MS) }
  const expiredForMs = -remainingMs
  return { answers: null, opacity: smoothstep(expiredForMs / EXPIRY_FADE_MS) }
}

/** Fades `previous` out in the first half of a change's transition, and `current` in during the second half. */
function fadeBetween(previous: ShownAnswers, current: ShownAnswers, change: RecentFact): ShownAnswers {
  if (previous.answers === null && current.answers === null) return current
  const { fact, transition } = change
  // After a membership change, hide the old count at once: fading it would show old votes against the new
  // majority. With nothing to fade out, the new label has the whole transition to fade in.
  if (previous.answers === null || fact.kind === 'ConfigurationAppended')
    return { ...current, opacity: smoothstep(transition) }
  if (transition < 0.5) return { ...previous, opacity: previous.opacity * smoothstep(1 - 2 * transition) }
  return { ...current, opacity: smoothstep(2 * transition - 1) }
}
