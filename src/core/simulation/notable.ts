import type { Fact } from './facts.ts'

/**
 * How prominently a fact is shown. `beat` marks a notable event where stepping stops, `minor` appears only in
 * the event log, and `quiet` is routine traffic that is not recorded.
 */
export type FactImportance = 'beat' | 'minor' | 'quiet'

/** Fact kinds that are always minor, regardless of their fields. */
const MINOR: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteCounted',
  'OwnVoteWritten',
  'VoteDenied',
  'PreVoteGranted',
  'PreVoteCounted',
  'PreVoteDenied',
  'NotStanding',
  'EntriesAppended',
  'EntriesKnown',
  'MatchAdvanced',
  'BatchStarted',
  'BatchSent',
  'ModeChanged',
  'WriteDone',
  'MessagesReleased',
  'ChunkReceived',
  'SnapshotRefused',
  'SnapshotAcknowledged',
  'ChangeNeedless',
  'CatchUpRoundDone',
  'TimeoutNowIgnored',
  'CommitLearned',
  'CommandAnswered',
  'CommandHeldOff',
  'SessionOpened',
  'ReadStarted',
  'LeaseOver',
  'ReadAnswered',
  'ReadsDropped',
  'ClientSent',
  'ClientSentOn',
  'ClientIgnoredRedirect',
  'ClientToldNoLeader',
  'ClientToldToWait',
  'ClientNeedsSession',
])

const QUIET: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteRetried',
  'VoteReplyIgnored',
  'HeartbeatsSent',
  'HeartbeatAccepted',
  'AppendReplyIgnored',
  'PipelineFull',
  'SnapshotReplyIgnored',
  'Applied',
  'ClientReplyIgnored',
  'MessageHeld',
])

/** Classifies a fact as notable (`beat`), `minor` or routine (`quiet`). */
export function factImportance(fact: Fact): FactImportance {
  if (MINOR.has(fact.kind)) return 'minor'
  if (QUIET.has(fact.kind)) return 'quiet'
  switch (fact.kind) {
    case 'VoteGranted':
      return fact.again ? 'quiet' : 'beat'
    case 'TermAdopted':
      return fact.role === 'leader' || fact.role === 'candidate' ? 'beat' : 'minor'
    case 'EntriesSent':
      return fact.why === 'Unanswered' ? 'quiet' : 'minor'
    case 'SnapshotSent':
      if (fact.why === 'Unanswered') return 'quiet'
      return fact.why === 'NextChunk' ? 'minor' : 'beat'
    case 'MessageDuplicated':
      return fact.byHand ? 'beat' : 'minor'
    case 'MessageLost':
      if (fact.why === 'Dropped') return 'beat'
      return fact.why === 'Cut' || fact.why === 'ServerDown' ? 'quiet' : 'minor'
    default:
      return 'beat'
  }
}
