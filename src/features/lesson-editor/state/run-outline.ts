// Chooses the events that get a step (a slide) when a lesson is generated from a simulated run.
//
// The input is the run's *facts*, the structured records of what happened in each event. A *key event* is one that
// playback gives a caption, and its *topic* says what sort of event it is. A lesson needs fewer steps than there are
// captions, so key events that another step implies are dropped, similar ones are merged, and repetitions are dropped.

import { groups } from 'd3-array'
import { dequal } from 'dequal'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Fact, type FactKind, type FactOfKind, isNewCommit } from '#core/simulation/model/facts.ts'
import {
  findKeyEventCategory,
  isFaultTopic,
  isUserCommandMilestone,
  type KeyEventCategory,
  type KeyEventTopic,
} from '#engine/client/schedule/key-event-topics.ts'
import { combineSimultaneousFacts } from '#ui/cluster/caption/combine-facts.ts'
import { canShareSentence } from '#ui/cluster/caption/similar-facts.ts'

/**
 * One key event, or several in a row that share a sentence. It inherits `topic`, `kind` (the kind of its main fact) and
 * `reason` (for example, why a server refused its vote).
 */
export interface OutlineItem extends KeyEventCategory {
  /** The main fact, such as `BecameLeader`. If the item has several events, it comes from the last one. */
  readonly record: FactRecord
  /** The facts that the step describes, in order. */
  readonly facts: readonly FactRecord[]
}

/** Topics that get no step. Their events only lead up to more important ones, and are seen when the lesson plays. */
const OMITTED_TOPICS: readonly KeyEventTopic[] = [
  'voteGranted',
  'concession', // A candidate becomes a follower.
  'preVoteAbandoned',
  'appendRefused',
  'staleTerm',
  'resend',
  'snapshotSent',
  'read',
  'readAnswered',
]

/** Topics that can recur forever. Only the first event of each kind since the latest fault gets a step. */
const REPETITIVE_TOPICS: readonly KeyEventTopic[] = [
  'preVote',
  'timeout',
  'voteRefused',
  'splitVote',
  'commit',
  'commitHeld', // A majority stores an entry of an earlier term, which the leader cannot commit yet (§5.4.2).
  'catchUp',
  'retry',
  'snapshotTaken',
  'snapshotInstalled',
  'bug',
]

/**
 * Chooses the key events that a lesson needs. Returns those of each step, in the order in which they happened.
 * @param facts The facts of a run that `canAffectOutline` accepts, in event order.
 */
export function outlineRun(facts: readonly FactRecord[]): OutlineItem[][] {
  const factsByKind = new Map(groups(facts, ({ fact }) => fact.kind))
  const runHas: FactQuery = (kind, matches) =>
    factsByKind.get(kind)?.some((record) => matches(record.fact as FactOfKind<typeof kind>, record)) ?? false
  const needed = listKeyEvents(facts).filter((item) => !isRedundant(item, runHas))
  return divideIntoSteps(dropRepetitions(joinSimilar(needed)))
}

/**
 * Whether `outlineRun` needs a fact. The commands of the automatic background client (the workload) are left out, and
 * show only in the commits that they lead to.
 */
export function canAffectOutline(record: FactRecord): boolean {
  const { fact } = record
  if ('client' in fact && fact.client === WORKLOAD_CLIENT_ID) return false
  const category = findKeyEventCategory([record])
  // Appending a no-op is not a key event, but `isRedundant` needs it to recognize the no-op's commit.
  return category === null ? fact.kind === 'NoOpAppended' : !OMITTED_TOPICS.includes(category.topic)
}

/** Whether the run has a matching fact of a kind, at any time. */
type FactQuery = <Kind extends FactKind>(
  kind: Kind,
  matches: (fact: FactOfKind<Kind>, record: FactRecord) => boolean,
) => boolean

function listKeyEvents(records: readonly FactRecord[]): OutlineItem[] {
  return groups(records, ({ event }) => event).flatMap(([, facts]) => {
    const category = findKeyEventCategory(facts)
    const record = facts.find(({ fact }) => fact.kind === category?.kind)
    if (!category || !record) return []
    // For a split vote, drop the event's other facts. The timeout among them would otherwise become the step's title.
    return { ...category, record, facts: category.topic === 'splitVote' ? [record] : facts }
  })
}

/** Whether a key event needs no step, because it is routine or another step says all that matters about it. */
function isRedundant({ record: { fact, event, at }, reason }: OutlineItem, runHas: FactQuery): boolean {
  const isSameCommand = (other: Fact) =>
    'command' in fact && 'command' in other && dequal(other.command, fact.command)
  switch (fact.kind) {
    case 'BecameCandidate':
    case 'PreVoteStarted':
      // The step about the term's winner covers the start of the election.
      return runHas('BecameLeader', ({ term }) => term === fact.term)
    case 'VoteRefused':
    case 'PreVoteRefused':
      // A refusal is routine if the server had already voted, and irrelevant if the candidate wins anyway.
      return (
        reason === 'AlreadyVoted' ||
        runHas('BecameLeader', ({ server, term }) => server === fact.candidate && term === fact.term)
      )
    case 'ClientSent':
      // The step in which a leader appends the command covers its sending.
      return runHas('CommandAppended', (other, record) => record.event > event && isSameCommand(other))
    case 'ClientAnswered':
      // These results only report success. Any other result, such as a value that was read, gets a step.
      return fact.result.kind === 'Done' || fact.result.kind === 'SessionOpened'
    case 'ClientGaveUp':
      // An earlier step has already said that the command is lost.
      return runHas('CommandLost', (other, record) => record.event < event && isSameCommand(other))
    case 'Committed': {
      // `commands` is set only if the commit includes commands that the user sent.
      const hasUserCommand = fact.commands !== undefined
      if (hasUserCommand) return false
      // Any other commit needs no step if its entries were committed before, or if it only commits a leader's no-op.
      if (!isNewCommit(fact)) return true
      const { earlier: earlierTermEntryCount } = fact
      return (
        earlierTermEntryCount === 0 &&
        runHas('NoOpAppended', ({ server, index }) => server === fact.server && index === fact.last)
      )
    }
    case 'CommitHeld':
      // The leader has to wait before it commits an entry. That does not matter if the entry is committed already.
      return fact.alreadyCommitted === true
    case 'CommandRedirected':
      // A redirection is routine if the server can name a leader.
      return fact.leader !== null
    case 'MessageLost':
      // The step about a crash covers the messages that are lost with it.
      return runHas('ServerCrashed', ({ server }, record) => server === fact.from && record.at === at)
    default:
      return false
  }
}

/** Merges consecutive key events that one caption can describe. */
function joinSimilar(items: readonly OutlineItem[]): OutlineItem[] {
  const joined: OutlineItem[] = []
  for (const item of items) {
    const last = joined.at(-1)
    if (last !== undefined && sharesCaption(last, item))
      joined[joined.length - 1] = { ...item, facts: [...last.facts, ...item.facts] }
    else joined.push(item)
  }
  return joined
}

function sharesCaption({ record: earlier }: OutlineItem, { record: later }: OutlineItem): boolean {
  return areOneAction(earlier, later) || canShareSentence(earlier, later)
}

/** Whether two facts are simultaneous parts of one action, which captions combine into one fact. */
function areOneAction(earlier: FactRecord, later: FactRecord): boolean {
  if (earlier.at !== later.at) return false
  // If there is nothing to combine, this returns its first argument.
  const combined = combineSimultaneousFacts(later, [earlier, later])
  return combined !== later
}

/** Drops the repeated events of `REPETITIVE_TOPICS`, except those about a command that the user sent. */
function dropRepetitions(items: readonly OutlineItem[]): OutlineItem[] {
  const seenSinceFault = new Set<string>()
  return items.filter(({ topic, kind, record: { fact } }) => {
    if (isFaultTopic(topic)) seenSinceFault.clear()
    if (!REPETITIVE_TOPICS.includes(topic) || isUserCommandMilestone(fact)) return true
    // One follower's catching up says nothing about another's.
    const isCatchUp = fact.kind === 'EntriesAppended' || fact.kind === 'SnapshotInstalled'
    const key = isCatchUp ? `${kind} ${fact.server} ${fact.leader}` : kind
    const isFirst = !seenSinceFault.has(key)
    seenSinceFault.add(key)
    return isFirst
  })
}

/** Gives each item a step. Simultaneous changes of one kind to messages or links, such as cuts, share a step. */
function divideIntoSteps(items: readonly OutlineItem[]): OutlineItem[][] {
  const steps: OutlineItem[][] = []
  for (const item of items) {
    const lastStep = steps.at(-1) ?? []
    const [first] = lastStep
    const isNetworkChange =
      item.topic === 'messageFault' || item.kind === 'LinkCut' || item.kind === 'LinkRestored'
    const isSameKindAndTime = first?.kind === item.kind && first.record.at === item.record.at
    if (isNetworkChange && isSameKindAndTime) lastStep.push(item)
    else steps.push([item])
  }
  return steps
}
