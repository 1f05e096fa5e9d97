// Puts the worker's diagnosis of the elections into words.

import { greatest } from 'd3-array'
import type { ElectionObstacle, StandingCause } from '#analysis/causes/election-obstacles.ts'
import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import { getLongestLatency } from '#core/simulation/cluster/network.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Problem } from './problem.ts'
import { areTiesChance, chooseTimeouts } from './timing.ts'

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

const PPM_PER_PERCENT = 10_000

/** Says what led to one election, or returns `null` for a split vote, which has had its own caption. */
export function describeObstacle({ kind, missed, server, to }: ElectionObstacle): Claim | null {
  const id = OBSTACLE_CLAIMS[missed][kind]
  return id === undefined ? null : stateClaim(id, { server: kind === 'RecipientPaused' ? to : server })
}

/** Names repeated elections, their cause and what would end them. `null` if the cause was a passing one. */
export function describeStandingCause(cause: StandingCause, frame: Frame): Problem | null {
  const { server, from, to, link } = cause
  const { electionTimeoutMin: timeout, heartbeatInterval, diskLatency, loss } = frame.settings
  const needsLongerTimeouts = (finding: Claim): Problem => ({
    ...describeRepetition(finding, suggestTimeouts(frame)),
    lesson: 'timeout-too-short',
  })
  // No other remedy can end the elections while timers run out between two heartbeats.
  const kind = heartbeatInterval >= timeout ? 'RareHeartbeats' : cause.kind
  switch (kind) {
    case 'Cut':
      return describeCutLink(cause, frame)
    case 'Loss': {
      const values = { sender: from, recipient: to, percent: link.loss / PPM_PER_PERCENT }
      const finding = stateClaim(link.loss === loss ? 'networkLoses' : 'linkLoses', values)
      return link.loss === 0 ? null : describeRepetition(finding, stateClaim('stopLossToSettle'))
    }
    case 'InFlight':
      return needsLongerTimeouts(
        stateClaim('latencyNearTimeout', { delay: getLongestLatency(link), timeout }),
      )
    case 'RareHeartbeats':
      return needsLongerTimeouts(stateClaim('intervalNearTimeout', { delay: heartbeatInterval, timeout }))
    case 'Disk': {
      const delay = frame.servers[from - 1]?.diskLatency ?? diskLatency
      const isStalled = frame.servers.some(({ stalledUntil }) => stalledUntil !== null)
      if (isStalled || delay === 0) return null
      return needsLongerTimeouts(stateClaim('diskNearTimeout', { server: from, delay, timeout }))
    }
    case 'SplitVote':
      return describeSplitVotes(frame)
    case 'Removed':
      return describeRepetition(
        stateClaim('wasLeftOut', { server }),
        frame.settings.preVote ? null : stateClaim('usePreVoteToSettle'),
      )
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

/** Says that the network loses messages, or else that its worst link does. Empty if none does. */
export function describeLoss({ settings, links }: Frame): Claim[] {
  if (settings.loss > 0) return [stateClaim('networkLoses', { percent: settings.loss / PPM_PER_PERCENT })]
  const worst = greatest(links, (link) => link.settings.loss)
  if (worst === undefined || worst.settings.loss === 0) return []
  const percent = worst.settings.loss / PPM_PER_PERCENT
  return [stateClaim('linkLoses', { sender: worst.from, recipient: worst.to, percent })]
}

const describeRepetition = (finding: Claim, remedy: Claim | null): Problem => ({
  headline: stateClaim('electionsRepeat'),
  findings: [finding],
  remedy,
})

function describeCutLink({ from, to, winners }: StandingCause, { cuts }: Frame): Problem | null {
  const unheard = cuts.flatMap(([sender, recipient]) => (recipient === to ? sender : []))
  if (unheard.length === 0) return null
  const pair = { servers: [from, to].sort((a, b) => a - b) }
  const isOnlyLink = cuts.flat().every((id) => pair.servers.includes(id))
  const isCutBothWays = cuts.some(([sender, recipient]) => sender === to && recipient === from)
  const takeTurns = new Set(winners).size === 2 && winners.every((id) => pair.servers.includes(id))
  const remedy = isOnlyLink ? stateClaim('restoreLinkToSettle', pair) : stateClaim('healToSettle')
  const problem =
    isCutBothWays && takeTurns
      ? {
          headline: stateClaim('deposeEachOther', pair),
          findings: [stateClaim('neitherHears', pair)],
          remedy,
        }
      : describeRepetition(
          stateClaim('cannotHear', { server: to, servers: unheard, count: unheard.length }),
          remedy,
        )
  return { ...problem, lesson: 'partial-connectivity' }
}

function describeSplitVotes(frame: Frame): Problem {
  const remedy = areTiesChance(frame) ? stateClaim('tieWillBreak') : suggestTimeouts(frame)
  return { ...describeRepetition(stateClaim('votesKeepSplitting'), remedy), lesson: 'two-ask-at-once' }
}

function suggestTimeouts(frame: Frame): Claim | null {
  const timeouts = chooseTimeouts(frame)
  return timeouts && stateClaim('raiseTimeoutsToSettle', timeouts)
}
