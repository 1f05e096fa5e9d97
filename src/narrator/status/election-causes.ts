// Words the captions that say why elections happen. The simulation has already diagnosed them.

import type { ElectionObstacle, StandingCause } from '#analysis/causes/election-obstacles.ts'
import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import type { ServerId } from '#core/base/ids.ts'
import { getLongestLatency } from '#core/simulation/model/settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getServer, isCut } from '../subject/conditions.ts'
import { type Explanation, nameLinks } from './problem.ts'
import { listRemovedCandidates, suggestTiming } from './remedies.ts'
import { areSplitVotesMereChance } from './timing.ts'

/**
 * The sentence for each obstacle, by the kind of message that was missed. `Paused` is about the sender, and
 * `RecipientPaused` about the receiver. With `Removed`, a server gets no heartbeats because it is no longer a member.
 */
const OBSTACLE_CLAIMS: Record<
  ElectionObstacle['missed'],
  Partial<Record<ElectionObstacle['kind'], StateClaimId>>
> = {
  heartbeats: {
    Cut: 'heartbeatsCut',
    Loss: 'heartbeatsLost',
    Dropped: 'heartbeatsLost',
    InFlight: 'heartbeatsLate',
    Delayed: 'heartbeatsLate',
    Disk: 'heartbeatsAwaitedDisk',
    Paused: 'wasPaused',
    RareHeartbeats: 'heartbeatsTooRare',
    Removed: 'wasLeftOut',
    FastClock: 'clockIsFast',
    SlowClock: 'clockIsSlow',
  },
  votes: {
    Cut: 'votesCut',
    Loss: 'votesLost',
    Dropped: 'votesLost',
    InFlight: 'votesLate',
    Delayed: 'votesLate',
    Disk: 'votesAwaitedDisk',
    Paused: 'wasPaused',
    RecipientPaused: 'wasPaused',
  },
}

/** Loss rates are stored in parts per million. */
const PPM_PER_PERCENT = 10_000

/**
 * Says what led to one election. Returns `null` for an obstacle that has no sentence, such as a split vote,
 * which has had its own caption.
 */
export function describeObstacle({ kind, missed, server, to }: ElectionObstacle): Claim | null {
  const id = OBSTACLE_CLAIMS[missed][kind]
  return id === undefined ? null : stateClaim(id, { server: kind === 'RecipientPaused' ? to : server })
}

/**
 * Says that elections keep repeating, why, and what would end them. Returns `null` if the cause has passed or is
 * temporary. The sentences whose IDs end in `ToSettle` are remedies.
 */
export function describeStandingCause(cause: StandingCause, frame: Frame): Explanation | null {
  // Messages from `from` were missed. `server` is the leader or the candidate, or else the server that was
  // removed or whose clock drifts.
  const { server, from, linkSettings } = cause
  const { electionTimeoutMin: timeout, heartbeatInterval, diskLatency } = frame.settings
  const needsOtherTiming = (finding: Claim): Explanation => ({
    ...describeRepetition(finding, suggestTiming(frame)),
    lesson: 'timeout-too-short',
  })
  // If timers can run out between two heartbeats, no other remedy would work. That overrides the diagnosed cause.
  const kind = heartbeatInterval >= timeout ? 'RareHeartbeats' : cause.kind
  switch (kind) {
    case 'Cut':
      return describeCutLink(cause, frame)
    case 'Loss': {
      if (linkSettings.loss === 0) return null
      return describeRepetition(describeLossRate(linkSettings.loss, frame), stateClaim('stopLossToSettle'))
    }
    case 'InFlight':
      return needsOtherTiming(
        stateClaim('latencyNearTimeout', { delay: getLongestLatency(linkSettings), timeout }),
      )
    case 'RareHeartbeats':
      return needsOtherTiming(stateClaim('intervalNearTimeout', { delay: heartbeatInterval, timeout }))
    case 'Disk': {
      const delay = frame.servers[from - 1]?.diskLatency ?? diskLatency
      const isStalled = frame.servers.some(({ stalledUntil }) => stalledUntil !== null)
      // A stall is temporary, and a disk without latency is no longer the cause.
      if (isStalled || delay === 0) return null
      return needsOtherTiming(stateClaim('diskNearTimeout', { server: from, delay, timeout }))
    }
    case 'SplitVote':
      return describeSplitVotes(frame)
    case 'Removed':
      return describeRemovedServer(server, frame)
    case 'FastClock':
    case 'SlowClock':
      return describeRepetition(
        stateClaim(kind === 'FastClock' ? 'clockIsFast' : 'clockIsSlow', { server }),
        stateClaim('resetClockToSettle', { server }),
      )
    default:
      return null
  }
}

/** Says that the network loses messages, or else that its worst links do. Empty if there is no loss. */
export function describeLoss(frame: Frame): Claim[] {
  const loss = frame.settings.loss || Math.max(0, ...frame.linkOverrides.map((link) => link.settings.loss))
  return loss === 0 ? [] : [describeLossRate(loss, frame)]
}

/** Says where a loss rate applies, which must be that of the network or of some link. */
function describeLossRate(loss: number, frame: Frame): Claim {
  const percent = loss / PPM_PER_PERCENT
  return loss === frame.settings.loss
    ? stateClaim('networkLoses', { percent })
    : stateClaim('linksLose', { ...nameLinks(frame, (link) => link.loss === loss), percent })
}

const describeRepetition = (finding: Claim, remedy: Claim | null): Explanation => ({
  headline: stateClaim('electionsRepeat'),
  findings: [finding],
  remedy,
})

/**
 * Explains elections that repeat because messages from `from` do not reach `to`. Two servers that cannot hear
 * each other and keep winning get their own headline. Returns `null` if `to` hears everyone again.
 */
function describeCutLink({ from, to, recentWinners }: StandingCause, frame: Frame): Explanation | null {
  const { cuts, highestCommitIndex } = frame
  const unheardServers = cuts.flatMap(([sender, recipient]) => (recipient === to ? sender : []))
  if (unheardServers.length === 0) return null
  const pair = { servers: [from, to].sort((a, b) => a - b) }
  const isOnlyCutLink = cuts.flat().every((id) => pair.servers.includes(id))
  const isCutBothWays = isCut(frame, to, from)
  // Say that both keep winning only if their logs are equal. A server whose log is behind can still depose the other,
  // but may never win again (§5.4.1).
  const areLogsEqual = compareLogRecency(getServer(frame, from), getServer(frame, to)) === 0
  const doBothKeepWinning =
    areLogsEqual &&
    new Set(recentWinners).size === 2 &&
    recentWinners.every((id) => pair.servers.includes(id))
  // The elections end by themselves if `to` lacks a committed entry. It then loses each one, until a server that
  // reaches both wins.
  const endsByItself = getServer(frame, to).lastIndex < highestCommitIndex
  const remedy = isOnlyCutLink
    ? stateClaim(endsByItself ? 'thirdServerWillWin' : 'restoreLinkToSettle', pair)
    : stateClaim('healToSettle')
  const explanation =
    isCutBothWays && doBothKeepWinning
      ? {
          headline: stateClaim('deposeEachOther', pair),
          findings: [stateClaim('neitherHears', pair)],
          remedy,
        }
      : describeRepetition(
          stateClaim('cannotHear', { server: to, servers: unheardServers, count: unheardServers.length }),
          remedy,
        )
  return { ...explanation, lesson: 'partial-connectivity' }
}

/**
 * Explains the elections of a removed server, which §6 expects to be shut down. PreVote makes it harmless instead
 * (Thesis §9.6). Returns `null` once it has stopped.
 */
function describeRemovedServer(server: ServerId, frame: Frame): Explanation | null {
  if (frame.servers[server - 1]?.state !== 'up') return null
  const servers = listRemovedCandidates(frame)
  return {
    ...describeRepetition(
      stateClaim('wasLeftOut', { server }),
      servers.length > 0 ? stateClaim('shutDownToSettle', { servers }) : null,
    ),
    alternative: frame.settings.preVote ? null : stateClaim('usePreVoteToSettle'),
  }
}

function describeSplitVotes(frame: Frame): Explanation {
  const remedy = areSplitVotesMereChance(frame) ? stateClaim('tieWillBreak') : suggestTiming(frame)
  return { ...describeRepetition(stateClaim('votesKeepSplitting'), remedy), lesson: 'two-ask-at-once' }
}
