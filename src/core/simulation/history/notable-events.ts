// Decides which of a run's events deserve the user's attention, and tracks the latest event of each kind that playback
// can jump to. Each fact has an importance, and an event is notable if one of its facts is. An event is also notable if
// it is an intervention.

import { isServer, type Micros, type ServerId } from '../../base/ids.ts'
import type { ServerInput } from '../../raft/handle-input.ts'
import type { RuleEvaluation, RuleId } from '../../raft/model/rules.ts'
import type { SimulationEventTrigger } from '../cluster/event-context.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { Fact, FactOfKind } from '../model/facts.ts'
import type { FactRecord } from './records.ts'
import type { ServerVariables } from './variables.ts'

/**
 * How prominently the UI shows a fact. A `notable` fact, such as an election win, takes priority in captions. A `minor`
 * fact is a detail, which the event log still lists. A `quiet` fact, such as a heartbeat, is not recorded at all.
 */
export type FactImportance = 'notable' | 'minor' | 'quiet'

/** The kinds of `Fact` that are recorded, but do not make their event notable. */
const MINOR: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteCounted',
  'OwnVoteWritten',
  'VoteDenied',
  'PreVoteGranted',
  'PreVoteCounted',
  'PreVoteDenied',
  'ElectionNotStarted',
  'EntriesKnown',
  'MatchAdvanced',
  'BatchStarted',
  'BatchSent',
  'ModeChanged',
  'WriteDone',
  'CacheFlushed',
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
  'ReadIndexRequested',
  'ReadIndexGranted',
  'ReadIndexRefused',
  'FollowerReadWaiting',
  'FollowerReadFailed',
  'ClientSent',
  'ClientRedirected',
  'ClientIgnoredRedirect',
  'ClientToldNoLeader',
  'ClientToldToWait',
  'ClientNeedsSession',
  'RequestLost',
  'MessageArrived',
  'EditedTimerReset',
])

/** The kinds of `Fact` that are normally too routine to record. */
const QUIET: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteRetried',
  'HeartbeatsSent',
  'HeartbeatAccepted',
  'PipelineFull',
  'SnapshotReplyIgnored',
  'Applied',
  'ReadIndexReplyIgnored',
  'ClientReplyIgnored',
  'MessageHeld',
])

/** Classifies a fact as `notable`, `minor` or `quiet` (routine), which determines where it is shown. */
export function factImportance(fact: Fact): FactImportance {
  // A retry is normally quiet, but the event log shows one that makes up for a message that the user dropped.
  const isRetryAfterDrop = 'afterDrop' in fact
  if (MINOR.has(fact.kind) || isRetryAfterDrop) return 'minor'
  if (QUIET.has(fact.kind)) return 'quiet'
  switch (fact.kind) {
    case 'VoteGranted':
      return fact.isRepeat ? 'quiet' : 'notable'
    case 'VoteReplyIgnored':
      // A surplus vote arrives after the election has been won.
      return fact.isSurplus ? 'minor' : 'quiet'
    case 'TermAdopted':
      return fact.role === 'leader' || fact.role === 'candidate' ? 'notable' : 'minor'
    case 'AppendReplyIgnored':
      // Log why the leader ignores a rejection. Otherwise, the event log would show the rejection and no reaction.
      return fact.why === 'AlreadyBackedUp' || fact.why === 'KnownToMatch' ? 'minor' : 'quiet'
    case 'EntriesAppended':
      return fact.catchUp === 'complete' ? 'notable' : 'minor'
    case 'EntriesSent':
      return fact.why === 'Unanswered' ? 'quiet' : 'minor'
    case 'SnapshotSent':
      return snapshotChunkImportance(fact)
    case 'MessageDuplicated':
      return fact.byHand ? 'notable' : 'minor'
    case 'MessageLost':
      return messageLossImportance(fact)
    default:
      return 'notable'
  }
}

/** A snapshot transfer is notable when it starts, and not for each further chunk or retry. */
function snapshotChunkImportance({ why }: FactOfKind<'SnapshotSent'>): FactImportance {
  if (why === 'Unanswered') return 'quiet'
  return why === 'NextChunk' || why === 'ChunkMissing' ? 'minor' : 'notable'
}

/** Losses that repeat with every heartbeat are quiet, and occasional ones are minor. A user's drop is notable. */
function messageLossImportance({ why, from, to }: FactOfKind<'MessageLost'>): FactImportance {
  switch (why) {
    case 'Dropped':
      return 'notable'
    case 'Loss': // The network lost the message at random.
    case 'ServerCrashed': // The message was queued at a paused server, which then crashed.
      return 'minor'
    case 'ServerDown': // The message arrived at a server that was already down.
      return 'quiet'
    case 'Cut':
      // Unlike heartbeats, a client's messages are not routine.
      return isServer(from) && isServer(to) ? 'quiet' : 'notable'
  }
}

/**
 * A kind of event that playback can jump to: any notable event, an election win, a commit or an intervention (`act`).
 */
export type SeekableEventKind = 'notable' | 'election' | 'commit' | 'act'

/**
 * One simulation event, with its index, time, trigger and facts. `cause` is the index of the event that led
 * to it, or `NO_EVENT`.
 */
export interface ExecutedEvent {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly trigger: SimulationEventTrigger
  readonly facts: readonly Fact[]
  /** The inputs that servers handled. Most events have one or none, but a change of settings has one per server. */
  readonly inputs: readonly HandledInput[]
  /** The last message that the event delivered, whether on time or through an intervention. */
  delivered?: InFlightMessage
}

/** One input that a server handled, with the rules that it evaluated, in order. */
export interface HandledInput {
  readonly server: ServerId
  readonly input: ServerInput
  readonly evaluations: readonly RuleEvaluation[]
}

/** Tracks a run's most recent event, as well as its most recent election, commit, intervention and notable event. */
export interface LastEventsByKind {
  /** The very last event, notable or not; `null` at the start. */
  lastEvent: ExecutedEvent | null
  /** The variables of the servers that the last event could change, as they were before it. */
  variablesBefore: readonly ServerVariables[]
  /** The last notable event, or `null` if there has been none. */
  notable: ExecutedEvent | null
  /**
   * Event indexes to jump to. For example, `last.commit` is the index of the latest commit. Under a Raft rule's ID is
   * the latest event in which that rule took effect or was broken.
   */
  readonly last: Partial<Record<SeekableEventKind | RuleId, number>>
}

/** The initial record of a run's most recent events, before any event has run. Copy it before mutating it. */
export const EMPTY_LAST_EVENTS_BY_KIND: LastEventsByKind = {
  lastEvent: null,
  variablesBefore: [],
  notable: null,
  last: {},
}

/** Returns an independent copy of the record of a run's most recent events. */
export const copyLastEventsByKind = (events: LastEventsByKind): LastEventsByKind => ({
  ...events,
  last: { ...events.last },
})

/** Returns a record for each thing that happened in an event, except routine traffic such as heartbeats. */
export function listRecordedFacts({ event, at, cause, facts }: ExecutedEvent): FactRecord[] {
  return facts.flatMap((fact) => (factImportance(fact) === 'quiet' ? [] : [{ event, at, cause, fact }]))
}
