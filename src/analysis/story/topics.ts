// Says which events are worth a beat. Each fact has a topic, such as `commit`, or is routine, like a heartbeat. An event
// takes the most important topic among its facts, and that topic's row in `TOPICS` sets how it is told.

import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { makesUpForDrop } from './fact-fields.ts'

/** How the beats of one topic are told. */
interface Traits {
  /** After this many beats of the topic, the `main` level leaves it out, until the count is reset. */
  readonly repetitionLimit: number
  /** The count is reset once nothing has happened for this many of the longest election timeouts. */
  readonly resetAfterTimeouts: number
  /** Whether every event of a beat gets time to animate its change, and not only the last. */
  readonly showsEveryTransition?: true
  /** Whether the hold ends as soon as the change is animated, because what follows matters more. */
  readonly isBrief?: true
  /** Whether the event gets no beat right after another, so that a busy run keeps moving. */
  readonly isMinor?: true
  /** Whether a caption must mention the event even if something more important happens too. See `isEssentialFact`. */
  readonly isEssential?: true
}

/** The usual limit. The reset takes more than one timeout, so that an isolated server's endless elections stay untold. */
const REPEATABLE = { repetitionLimit: 3, resetAfterTimeouts: 1.25 } as const
/**
 * Elections get a higher limit. After several failed ones, a caption explains why they keep failing, and playback must
 * still be pausing for them by then. An election that a fault interrupts also counts toward the limit.
 */
const PER_ELECTION = { ...REPEATABLE, repetitionLimit: 4 } as const
/** A command needs no timeout to finish, so a shorter silence makes the next one worth telling. */
const PER_COMMAND = { repetitionLimit: 3, resetAfterTimeouts: 0.5 } as const
const ALWAYS = { repetitionLimit: Infinity, resetAfterTimeouts: 0 } as const

/** The topics, most important first. An event with several takes the first. */
const TOPICS = {
  violation: ALWAYS,
  serverFault: { ...ALWAYS, showsEveryTransition: true },
  // A change to the network, a disk, a clock or the settings.
  environment: ALWAYS,
  stepDown: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  erasure: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  lostWrite: { ...ALWAYS, showsEveryTransition: true, isEssential: true },
  snapshotInstalled: { ...REPEATABLE, showsEveryTransition: true, isEssential: true },
  newLeader: { ...REPEATABLE, isEssential: true },
  splitVote: { ...REPEATABLE, isEssential: true },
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
  snapshotTaken: { ...REPEATABLE, repetitionLimit: 1 },
  reply: { ...PER_COMMAND, isBrief: true },
  // A client times out or is redirected.
  retry: { ...REPEATABLE, repetitionLimit: 2, isBrief: true },
  // What became of a message that the user held, a timer that they set, or a request that is not repeated.
  actionOutcome: { ...ALWAYS, isEssential: true },
  // The network loses any other request of the user's, or a reply.
  lostRequest: REPEATABLE,
  staleTerm: { ...REPEATABLE, repetitionLimit: 1, isBrief: true, isMinor: true },
  // A retry that makes up for a dropped message.
  resend: ALWAYS,
  messageFault: REPEATABLE,
  bug: REPEATABLE,
  request: { ...PER_COMMAND, isBrief: true },
  // All the remaining topics occur only where playback has stages.
  send: { ...ALWAYS, isBrief: true },
  backUp: { ...REPEATABLE, repetitionLimit: 8 },
  // A follower that is being repaired receives some of the entries that it lacks, but not all.
  batch: { ...REPEATABLE, repetitionLimit: 4 },
  // Followers store a command, or learn that it is committed.
  followers: ALWAYS,
  // A stage that explains a rule of elections, such as why a voter takes a term.
  electionRule: ALWAYS,
  // A candidate has had all its answers, and has not won. If that happens term after term, only the first is told.
  defeat: { ...REPEATABLE, repetitionLimit: 1 },
  // A leader has lost its majority while it replicates one of the user's writes.
  stuckWrite: ALWAYS,
  // Any other stage, such as the comparison of two logs.
  stage: ALWAYS,
} as const satisfies Record<string, Traits>

/** A class of events that are told alike, such as `commit`. */
export type Topic = keyof typeof TOPICS

/** Returns how the beats of a topic are told. */
export const getTraits = (topic: Topic): Traits => TOPICS[topic]

/** The topics of an election that has not been won yet. */
export const ELECTION_TOPICS: readonly Topic[] = [
  'preVote',
  'timeout',
  'voteGranted',
  'voteRefused',
  'concession',
  'preVoteAbandoned',
  'splitVote',
  'defeat',
  'electionRule',
]

/** Whether the events of a topic are done to the cluster from outside, such as a crash, a partition or its healing. */
export const isFaultTopic = (topic: Topic): boolean => topic === 'serverFault' || topic === 'environment'

/** How an event is classified. Events of the same category and round share a beat. */
export interface Category {
  readonly topic: Topic
  /** The kind of fact that makes it worth a beat. */
  readonly kind: Fact['kind']
  /** What else the events of a beat have in common, such as why a server refused. */
  readonly reason?: string | undefined
  /** The term of an election. */
  readonly term?: number
  /** Set if the event is shown as a stage. */
  readonly stage?: Stage | undefined
}

/** The kinds of fact that are always worth a beat, and whose category needs no term or reason. */
const TOPIC_OF_FACT: Partial<Record<Fact['kind'], Topic>> = {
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
  ChangeRefused: 'configuration',
  TransferStarted: 'transfer',
  TransferRefused: 'transfer',
  TransferAbandoned: 'transfer',
  CommandLost: 'lostWrite',
  CommandDuplicated: 'duplicate',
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
  MessageArrived: 'actionOutcome',
  RequestLost: 'actionOutcome',
  EditedTimerReset: 'actionOutcome',
  BugTriggered: 'bug',
  ClientNeedsSession: 'request',
}

/** Returns the category of one fact, or `null` if it is routine. */
function findCategoryOfFact(fact: Fact): Category | null {
  const { kind } = fact
  // Other retries are routine, because a server retries to a crashed peer forever.
  if (makesUpForDrop(fact)) return { topic: 'resend', kind }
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
    case 'ChangeHeld':
      return { topic: 'changeHeld', kind, reason: fact.why }
    case 'AppendRefused':
      if (fact.why.kind === 'StaleTerm') return { topic: 'staleTerm', kind, reason: 'StaleTerm' }
      return { topic: 'appendRefused', kind }
    case 'TimerEdited':
      return fact.wasDue ? null : { topic: 'environment', kind }
    case 'ClientGaveUp':
      return fact.wasRetried ? null : { topic: 'gaveUp', kind }
    default: {
      const topic = TOPIC_OF_FACT[kind] ?? findConditionalTopic(fact)
      return topic === null ? null : { topic, kind }
    }
  }
}

/** Returns the topic of a fact whose kind is routine except in one case, or `null` if it is routine. */
function findConditionalTopic(fact: Fact): Topic | null {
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
      if (fact.why === 'Dropped') return 'messageFault'
      return fact.from === MANUAL_CLIENT_ID || fact.to === MANUAL_CLIENT_ID ? 'lostRequest' : null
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
  return getTraits(category.topic).isEssential || isUserCommandMilestone(fact)
}

/** Whether a beat must be told: it is a fault, or one of its facts is essential. */
export const needsCaption = ({
  topic,
  facts,
}: Category & { readonly facts: readonly FactRecord[] }): boolean =>
  isFaultTopic(topic) || facts.some(({ fact }) => isEssentialFact(fact))

/** Whether an event can have stages. One that is a fault, triggers a bug or stops the run is shown whole. */
export const isDivisibleEvent = (facts: readonly FactRecord[]): boolean =>
  facts.every(({ fact }) => {
    const topic = findCategoryOfFact(fact)?.topic
    return topic === undefined || !(isFaultTopic(topic) || topic === 'bug' || topic === 'violation')
  })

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

const TOPICS_BY_IMPORTANCE = Object.keys(TOPICS)
/** Lower ranks are more important. */
const rank = ({ topic }: Category): number => TOPICS_BY_IMPORTANCE.indexOf(topic)

/** Returns the most important category among the facts of one event, or `null` if it is routine. */
export function findCategory(records: readonly { readonly fact: Fact }[]): Category | null {
  let best: Category | null = null
  for (const { fact } of records) {
    const category = findCategoryOfFact(fact)
    if (category !== null && (best === null || rank(category) < rank(best))) best = category
  }
  return best
}
