// Says which events are key events, judging by their facts. Each key event has a topic that sets how playback treats
// it.

import type { Stage } from '#analysis/episodes/stages.ts'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/** How playback treats the key events of one topic. */
interface KeyEventTraits {
  /** After this many groups of the topic, continuous playback stops pausing for it, until the count is reset. */
  readonly repetitionLimit: number
  /** The count is reset once the cluster has been idle for this long, in ms of playback at the default speed. */
  readonly resetAfterIdleMs: number
  /** Whether every event of a group gets time to animate its change, and not only the first. */
  readonly showsEveryTransition?: true
  /** Whether the hold ends as soon as the change is animated, because what follows matters more. */
  readonly isBrief?: true
  /** Whether the event is skipped while another caption is still being read, so that a busy run keeps moving. */
  readonly isMinor?: true
  /** Whether a caption must mention the event even if something more important happens too. See `isEssentialFact`. */
  readonly isEssential?: true
  /**
   * Where stepping stops for a group. By default, it is right after the events.
   * - `underWay`: once the messages that the events sent are partway across the network.
   * - `delivered`: once all messages other than routine heartbeats have arrived.
   */
  readonly steppingStopsWhen?: 'underWay' | 'delivered'
}

/**
 * The usual limit. While the cluster is idle, the shortest election timeout takes 1 s on screen, so an isolated
 * candidate can wait about 2 s between elections. A reset takes longer, or that wait would reset the count.
 */
const REPEATABLE = { repetitionLimit: 3, resetAfterIdleMs: 2500 } as const
/**
 * Elections get a higher limit. After several failed ones, a caption explains why they keep failing, and playback must
 * still be pausing for them by then. An election that a fault interrupts also counts toward the limit.
 */
const PER_ELECTION = { ...REPEATABLE, repetitionLimit: 4 } as const
const PER_COMMAND = { repetitionLimit: 3, resetAfterIdleMs: 1000 } as const
const ALWAYS = { repetitionLimit: Infinity, resetAfterIdleMs: 0 } as const

/** The topics of key events, most important first. An event with several takes the first. */
const KEY_EVENT_TOPICS = {
  violation: ALWAYS,
  serverFault: { ...ALWAYS, showsEveryTransition: true },
  // A change to the network, a disk, a clock or the settings.
  environment: ALWAYS,
  stepDown: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  erasure: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  lostWrite: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  snapshotInstalled: { ...REPEATABLE, showsEveryTransition: true, isEssential: true },
  newLeader: { ...REPEATABLE, isEssential: true },
  // The vote is split once all votes are cast, but the tallies show that only when they have arrived.
  splitVote: { ...REPEATABLE, isEssential: true, steppingStopsWhen: 'delivered' },
  timeout: { ...PER_ELECTION, showsEveryTransition: true, isEssential: true },
  preVote: { ...PER_ELECTION, showsEveryTransition: true, isEssential: true },
  configuration: { ...REPEATABLE, repetitionLimit: 6 },
  // A leader postpones a membership change, and does so again at each of the client's retries.
  changeHeld: { ...REPEATABLE, repetitionLimit: 2 },
  transfer: REPEATABLE,
  // A client gives up on a command, or loses its session.
  gaveUp: REPEATABLE,
  // A write is committed again, because its request was repeated (§8).
  duplicate: { ...REPEATABLE, isEssential: true },
  commit: PER_COMMAND,
  catchUp: { ...REPEATABLE, showsEveryTransition: true, isEssential: true },
  // A majority stores an entry from an earlier term, which the leader cannot commit yet (§5.4.2).
  commitHeld: REPEATABLE,
  append: PER_COMMAND,
  readAnswered: PER_COMMAND,
  read: PER_COMMAND,
  voteRefused: REPEATABLE,
  voteGranted: REPEATABLE,
  appendRefused: { ...REPEATABLE, repetitionLimit: 8 },
  // A candidate becomes a follower.
  concession: { ...REPEATABLE, isBrief: true, isEssential: true },
  preVoteAbandoned: { ...REPEATABLE, isBrief: true, isEssential: true },
  snapshotSent: REPEATABLE,
  snapshotTaken: { ...REPEATABLE, repetitionLimit: 2 },
  reply: { ...PER_COMMAND, isBrief: true },
  // A client times out or is redirected.
  retry: { ...REPEATABLE, repetitionLimit: 2, isBrief: true },
  staleTerm: { ...REPEATABLE, repetitionLimit: 1, isBrief: true, isMinor: true },
  // A retry that makes up for a dropped message.
  resend: ALWAYS,
  messageFault: REPEATABLE,
  bug: REPEATABLE,
  request: { ...PER_COMMAND, isBrief: true },
  // All the remaining topics occur only where playback shows a command, or the repair of a follower's log (§5.3), in
  // stages.
  send: { ...ALWAYS, isBrief: true, steppingStopsWhen: 'underWay' },
  backUp: { ...REPEATABLE, repetitionLimit: 8 },
  // A follower that is being repaired receives some of the entries that it lacks, but not all.
  batch: { ...REPEATABLE, repetitionLimit: 4 },
  // Followers store a command, or learn that it is committed.
  followers: ALWAYS,
  // Any other stage, such as the comparison of two logs.
  stage: ALWAYS,
} as const satisfies Record<string, KeyEventTraits>

/** A class of key events that playback treats alike, such as `commit`. */
export type KeyEventTopic = keyof typeof KEY_EVENT_TOPICS

/** Returns how playback treats the key events of a topic. */
export const getKeyEventTraits = (topic: KeyEventTopic): KeyEventTraits => KEY_EVENT_TOPICS[topic]

/** The topics of an election that has not been won yet. */
export const ELECTION_TOPICS: readonly KeyEventTopic[] = [
  'preVote',
  'timeout',
  'voteGranted',
  'voteRefused',
  'concession',
  'preVoteAbandoned',
  'splitVote',
]

/** Whether the events of a topic are done to the cluster from outside, such as a crash, a partition or its healing. */
export const isFaultTopic = (topic: KeyEventTopic): boolean =>
  topic === 'serverFault' || topic === 'environment'

/** How a key event is classified. Events of the same category that happen at about the same time form a group. */
export interface KeyEventCategory {
  readonly topic: KeyEventTopic
  /** The kind of fact that makes it a key event. */
  readonly kind: Fact['kind']
  /** What else the events of a group have in common: why a server refused, or which entries are involved. */
  readonly reason?: string
  /** The term of an election. Its events can form one group however long the election takes. */
  readonly term?: number
  /** Set if the event is shown as a stage of a command or a repair. */
  readonly stage?: Stage
  /**
   * Which similar groups the event may join. By default, it may join any recent one.
   * - `uninterrupted`: only a group that has been followed by nothing but groups of the same topic.
   * - `latest`: only the group whose caption is showing.
   * - `never`: none.
   */
  readonly joins?: 'uninterrupted' | 'latest' | 'never'
}

/** The kinds of fact that always make a key event, and whose category needs no term or reason. */
const TOPIC_OF_FACT: Partial<Record<Fact['kind'], KeyEventTopic>> = {
  // A server has reached a state that correct Raft rules out.
  Impossible: 'violation',
  ServerCrashed: 'serverFault',
  ServerRestarted: 'serverFault',
  ServerPaused: 'serverFault',
  ServerResumed: 'serverFault',
  ServerAdded: 'serverFault',
  StorageLost: 'serverFault',
  LogTailLost: 'serverFault',
  SiteCrashed: 'serverFault',
  SiteRestarted: 'serverFault',
  ConfigurationForced: 'serverFault',
  VariableEdited: 'serverFault',
  LogEdited: 'serverFault',
  TimerEdited: 'environment',
  MessageEdited: 'environment',
  Partitioned: 'environment',
  Isolated: 'environment',
  Healed: 'environment',
  LinkCut: 'environment',
  LinkRestored: 'environment',
  LinkChanged: 'environment',
  SiteDisconnected: 'environment',
  SiteReconnected: 'environment',
  SiteLatencyChanged: 'environment',
  DiskStalled: 'environment',
  DiskRecovered: 'environment',
  DiskChanged: 'environment',
  ClockChanged: 'environment',
  SettingsChanged: 'environment',
  EntriesErased: 'erasure',
  SteppedDown: 'stepDown',
  SnapshotInstalled: 'snapshotInstalled',
  BecameLeader: 'newLeader',
  // Unlike a candidacy, this has no term in its category, because a server can start many pre-votes in one term.
  PreVoteStarted: 'preVote',
  ConfigurationAppended: 'configuration',
  CatchUpStarted: 'configuration',
  CatchUpGivenUp: 'configuration',
  ChangeHeld: 'changeHeld',
  ChangeRefused: 'configuration',
  TransferStarted: 'transfer',
  TransferRefused: 'transfer',
  TransferAbandoned: 'transfer',
  CommandLost: 'lostWrite',
  CommandDuplicated: 'duplicate',
  ClientGaveUp: 'gaveUp',
  ClientLostSession: 'gaveUp',
  Committed: 'commit',
  CommitHeld: 'commitHeld',
  CommandAppended: 'append',
  EntryAdded: 'append',
  ReadStarted: 'read',
  ReadHeld: 'read',
  ReadAnswered: 'readAnswered',
  ReadIndexGranted: 'readAnswered',
  SnapshotTaken: 'snapshotTaken',
  ClientAnswered: 'reply',
  ClientTimedOut: 'retry',
  CommandRedirected: 'retry',
  MessageDelayed: 'messageFault',
  MessageExpedited: 'messageFault',
  BugTriggered: 'bug',
  ClientNeedsSession: 'request',
}

/** Returns `null` if the fact is routine. */
function findCategoryOfFact(fact: Fact): KeyEventCategory | null {
  const { kind } = fact
  // A retry is a key event only if it makes up for a dropped message.
  if ('afterDrop' in fact) return { topic: 'resend', kind }
  switch (kind) {
    case 'BecameCandidate':
      return { topic: 'timeout', kind, term: fact.term }
    case 'VoteSplit':
      return { topic: 'splitVote', kind, term: fact.term }
    case 'VoteGranted':
    case 'PreVoteGranted':
      return { topic: 'voteGranted', kind, term: fact.term }
    case 'VoteRefused':
    case 'PreVoteRefused':
      if (fact.why.kind === 'StaleTerm') return { topic: 'staleTerm', kind, reason: 'StaleTerm' }
      return { topic: 'voteRefused', kind, term: fact.term, reason: fact.why.kind }
    case 'AppendRefused':
      if (fact.why.kind === 'StaleTerm') return { topic: 'staleTerm', kind, reason: 'StaleTerm' }
      return { topic: 'appendRefused', kind }
    default: {
      const topic = TOPIC_OF_FACT[kind] ?? findConditionalTopic(fact)
      return topic === null ? null : { topic, kind }
    }
  }
}

/** Returns the topic of a fact whose kind is routine except in one case, or `null` if it is routine. */
function findConditionalTopic(fact: Fact): KeyEventTopic | null {
  switch (fact.kind) {
    case 'TermAdopted':
      if (fact.role === 'candidate') return 'concession'
      return fact.role === 'leader' ? 'stepDown' : null
    case 'YieldedToLeader':
      return fact.rule === PRE_VOTE_RULE ? 'preVoteAbandoned' : 'concession'
    case 'EntriesAppended':
      return fact.catchUp === 'complete' ? 'catchUp' : null
    case 'EntriesKnown':
      // The follower already had these entries, but a deliberate bug can make it erase the ones after them.
      return fact.erasedRest ? 'erasure' : null
    case 'SnapshotSent':
      return fact.offset === 0 ? 'snapshotSent' : null
    case 'ClientSent':
      return fact.attempt === 1 ? 'request' : null
    case 'MessageLost':
      return fact.why === 'Dropped' ? 'messageFault' : null
    case 'MessageDuplicated':
      return fact.byHand ? 'messageFault' : null
    default:
      return null
  }
}

/**
 * Whether a caption must mention a fact even if something more important happens with it: its topic is
 * essential, as for a change of role or an erasure, or it is a milestone of one of the user's commands.
 */
export function isEssentialFact(fact: Fact): boolean {
  const category = findCategoryOfFact(fact)
  if (category === null) return false
  return getKeyEventTraits(category.topic).isEssential ?? isUserCommandMilestone(fact)
}

/** Whether the caption must mention a key event: it is a fault, or one of its facts is essential. */
export const needsCaption = (
  { topic }: KeyEventCategory,
  facts: readonly { readonly fact: Fact }[],
): boolean => isFaultTopic(topic) || facts.some(({ fact }) => isEssentialFact(fact))

/**
 * Whether a fact reports that one of the user's own commands was sent, appended, committed, answered or
 * given up. No repetition limit applies to these facts.
 */
export function isUserCommandMilestone(fact: Fact): boolean {
  switch (fact.kind) {
    case 'Committed':
      // The fact lists commands only if one of them is the user's.
      return fact.commands !== undefined
    case 'ClientSent':
      return fact.client === MANUAL_CLIENT_ID && fact.attempt === 1
    case 'CommandAppended':
    case 'ReadAnswered':
    case 'ClientAnswered':
    case 'ClientGaveUp':
      return fact.client === MANUAL_CLIENT_ID
    default:
      return false
  }
}

const TOPICS_BY_IMPORTANCE = Object.keys(KEY_EVENT_TOPICS)
/** Lower ranks are more important. */
const rank = ({ topic }: KeyEventCategory): number => TOPICS_BY_IMPORTANCE.indexOf(topic)

/** Returns the most important category among the facts of one event, or `null` if it is not a key event. */
export function findKeyEventCategory(records: readonly { readonly fact: Fact }[]): KeyEventCategory | null {
  let best: KeyEventCategory | null = null
  for (const { fact } of records) {
    const category = findCategoryOfFact(fact)
    if (category !== null && (best === null || rank(category) < rank(best))) best = category
  }
  return best
}
