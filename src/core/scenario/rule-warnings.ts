import type { BreakableRule } from '../raft/settings.ts'
import type { Settings } from '../simulation/settings.ts'
import type { SettingKey } from './setting-row.ts'
import { findUnsafeSettingKeys } from './unsafe-ways.ts'

/**
 * A user-facing warning about settings that are valid but may misbehave. `keys` lists the settings involved.
 */
export interface SettingsWarning {
  readonly keys: readonly SettingKey[]
  readonly sentence: string
  /** Set if Raft's safety guarantees no longer hold. */
  readonly unsafe?: true
}

/** For each breakable rule, what can go wrong and how to trigger it. */
const BROKEN_RULE_TEXT: Readonly<Record<BreakableRule, string>> = {
  voteWithoutComparing:
    'Leader Completeness can break. Let a server miss a committed entry, then make it start an election.',
  voteTwice: 'Election Safety can break. Let two servers start an election at the same time.',
  forgetVote: 'Election Safety can break. Restart a voter between the requests of two candidates.',
  forgetTerm: 'Terms can go backwards. Restart a server that has seen a term.',
  commitOldTerms:
    'Leader Completeness can break. A returning leader copies an old entry to a majority, then is replaced by a leader that lacks it.',
  truncateAlways: 'Stored entries can disappear. Delay an AppendEntries until later ones have arrived.',
  skipConsistencyCheck:
    'Log Matching can break. Give a follower entries that no other server has, then let another leader send to it.',
  countMinority: 'Election Safety can break. Split the cluster, and let both sides elect a leader.',
  applyUncommitted:
    'Servers apply entries that can still be lost. Send a command to a leader that is cut off.',
  readBeforeOwnEntry:
    'Reads can be out of date. Ask a new leader for a value before it has committed an entry.',
  ignoreSnapshotBoundary:
    'Leader Completeness can break. Let a server that lacks entries ask one with only a snapshot for its vote.',
  acceptStaleSnapshot: 'Commit indexes can go backwards. Delay an InstallSnapshot, or let it arrive twice.',
  keepOldVotes:
    'Election Safety can break. Split the votes, so that a candidate starts its next election with some of them.',
  ignoreTermsInReplies:
    'Reads by ReadIndex or lease can be out of date. Cut the links to a leader, but not from it, until another is elected.',
}

const UNSAFE_SETTING_TEXT: Partial<Record<keyof Settings, string>> = {
  ...BROKEN_RULE_TEXT,
  membership:
    'All members change at once. The old and the new members can each elect a leader in the same term.',
  changeAfterOwnEntry:
    'A new leader changes members too early. Its majority and that of an older change may not overlap, so committed entries can be lost.',
  reads:
    'A leader answers gets without asking the others. If it has been deposed, or was just elected, it returns values that are out of date.',
}

/**
 * Warns about settings that break Raft's guarantees. `clocks` are the servers' clock rates (1000 is normal).
 */
export function unsafeWarnings(settings: Settings, clocks: readonly number[]): SettingsWarning[] {
  return findUnsafeSettingKeys(settings, clocks).map((key) => {
    const isLease = key === 'reads' && settings.reads === 'lease'
    const sentence = isLease
      ? leaseSentence(clocks)
      : `${UNSAFE_SETTING_TEXT[key] ?? ''}${noEffectNote(key, settings)}`
    return { keys: [key], sentence, unsafe: true }
  })
}

/** Returns a sentence to append if other settings keep a broken rule from having any effect. */
function noEffectNote(key: keyof Settings, { reads, snapshotAt }: Settings): string {
  const isOfReads = key === 'readBeforeOwnEntry' || key === 'ignoreTermsInReplies'
  if (isOfReads && reads !== 'readIndex' && reads !== 'lease')
    return ' This has no effect unless gets are answered by ReadIndex or lease.'
  const isOfSnapshots = key === 'ignoreSnapshotBoundary' || key === 'acceptStaleSnapshot'
  return isOfSnapshots && snapshotAt === 0 ? ' This has no effect while no snapshots are taken.' : ''
}

function leaseSentence(clocks: readonly number[]): string {
  const [slowest, fastest] = [Math.min(...clocks), Math.max(...clocks)]
  return `Clocks run at ${slowest / 10} % to ${fastest / 10} % of normal speed. On a slow clock, a lease lasts too long, so a deposed leader can return old values.`
}

/** Warns about extensions beyond §5 that work poorly with the other settings. */
export function extensionWarnings(settings: Settings): SettingsWarning[] {
  return [
    ...memberWarnings(settings),
    ...snapshotWarnings(settings),
    ...clientWarnings(settings),
    ...diskWarnings(settings),
  ]
}

function memberWarnings({ catchUp }: Settings): SettingsWarning[] {
  if (catchUp) return []
  const sentence =
    'A new server has a vote at once, with an empty log. Until it has caught up, fewer failures than usual stop all commits.'
  return [{ keys: ['catchUp'], sentence }]
}

function snapshotWarnings({ snapshotAt }: Settings): SettingsWarning[] {
  if (snapshotAt === 0 || snapshotAt >= 5) return []
  const often = snapshotAt === 1 ? 'after each entry' : `every ${snapshotAt} entries`
  const sentence = `With a snapshot ${often}, a follower that misses a message or two needs a whole snapshot.`
  return [{ keys: ['snapshotAt'], sentence }]
}

function clientWarnings(settings: Settings): SettingsWarning[] {
  const { sessions, mostSessions, clientRate, reads, noOp, batchDelay, clientTimeout } = settings
  const found: SettingsWarning[] = []
  if (sessions && mostSessions === 1 && clientRate > 0) {
    const sentence =
      'C1 and C2 have one session between them. Each keeps ending the other’s session, so commands are given up.'
    found.push({ keys: ['clientRate', 'mostSessions'], sentence })
  }
  if (!noOp && (reads === 'readIndex' || reads === 'lease')) {
    const sentence =
      'Without a no-op, a new leader does not know what is committed. Gets wait for the first command of its term.'
    found.push({ keys: ['noOp', 'reads'], sentence })
  }
  if (batchDelay >= clientTimeout) {
    const sentence = `Commands are collected for ${ms(batchDelay)}, but clients stop waiting after ${ms(clientTimeout)}. They try another server before anything is sent.`
    found.push({ keys: ['clientTimeout', 'batchDelay'], sentence })
  }
  return found
}

function diskWarnings(settings: Settings): SettingsWarning[] {
  const { diskLatency, heartbeatInterval, parallelWrite } = settings
  if (diskLatency === 0) {
    const sentence =
      'Writes take no time, so parallel writing changes nothing, unless a server has a slower disk.'
    return parallelWrite ? [{ keys: ['diskLatency', 'parallelWrite'], sentence }] : []
  }
  const { electionTimeoutMin, latencyMin, latencyMax } = settings
  // The candidate and the voter each write their vote to disk before sending (Figure 2).
  const election = 2 * (diskLatency + Math.max(latencyMin, latencyMax))
  if (election >= electionTimeoutMin) {
    const sentence = `Each vote waits ${ms(diskLatency)} for a disk, so an election can take ${ms(election)}. Election timeouts start at ${ms(electionTimeoutMin)}, so it can end before it is won.`
    return [{ keys: ['electionTimeoutMin', 'diskLatency'], sentence }]
  }
  if (diskLatency < heartbeatInterval) return []
  const sentence = `A write takes ${ms(diskLatency)}, but heartbeats leave every ${ms(heartbeatInterval)}. Acknowledgements wait for writes, so commits are slow.`
  return [{ keys: ['heartbeatInterval', 'diskLatency'], sentence }]
}

const ms = (time: number): string => `${time / 1000} ms`
