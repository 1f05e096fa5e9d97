// A lesson about a run has the same key events as its captions, but fewer. This file chooses them.

import { groups } from 'd3-array'
import { dequal } from 'dequal'
import { WORKLOAD_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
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

/** One key event, or several in a row that share a sentence. */
export interface OutlineItem extends KeyEventCategory {
  /** The fact that makes the last of them a key event. */
  readonly record: FactRecord
  /** The facts to tell about them, in order. */
  readonly facts: readonly FactRecord[]
}

/** These only lead up to another step, and are still seen when the lesson plays from one step to the next. */
const OMITTED_TOPICS: readonly KeyEventTopic[] = [
  'voteGranted',
  'concession',
  'preVoteAbandoned',
  'appendRefused',
  'staleTerm',
  'resend',
  'snapshotSent',
  'read',
  'readAnswered',
]

/** These can go on forever, so only the first of each kind since the latest fault gets a step. */
const REPETITIVE_TOPICS: readonly KeyEventTopic[] = [
  'preVote',
  'timeout',
  'voteRefused',
  'splitVote',
  'commit',
  'commitHeld',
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

/** Whether a fact is worth keeping for `outlineRun`. A steady workload shows only in the commits that it leads to. */
export function canAffectOutline(record: FactRecord): boolean {
  const { fact } = record
  if ('client' in fact && fact.client === WORKLOAD_CLIENT_ID) return false
  const subject = findKeyEventCategory([record])
  return subject === null ? fact.kind === 'NoOpAppended' : !OMITTED_TOPICS.includes(subject.topic)
}

/** Whether the run has a matching fact of a kind, at any time. */
type FactQuery = <Kind extends FactKind>(
  kind: Kind,
  matches: (fact: FactOfKind<Kind>, record: FactRecord) => boolean,
) => boolean

function listKeyEvents(records: readonly FactRecord[]): OutlineItem[] {
  return groups(records, ({ event }) => event).flatMap(([, facts]) => {
    const subject = findKeyEventCategory(facts)
    const record = facts.find(({ fact }) => fact.kind === subject?.kind)
    if (!subject || !record) return []
    // A timeout that completes a split vote would take its place in the title.
    return { ...subject, record, facts: subject.topic === 'splitVote' ? [record] : facts }
  })
}

/** Whether another step says all that matters about a key event, as a victory does about the timeout before it. */
function isRedundant({ record: { fact, event, at }, reason }: OutlineItem, runHas: FactQuery): boolean {
  const isSameCommand = (other: Fact) =>
    'command' in fact && 'command' in other && dequal(other.command, fact.command)
  switch (fact.kind) {
    case 'BecameCandidate':
    case 'PreVoteStarted':
      return runHas('BecameLeader', ({ term }) => term === fact.term)
    case 'VoteRefused':
    case 'PreVoteRefused':
      return (
        reason === 'AlreadyVoted' ||
        runHas('BecameLeader', ({ server, term }) => server === fact.candidate && term === fact.term)
      )
    case 'ClientSent':
      return runHas('CommandAppended', (other, record) => record.event > event && isSameCommand(other))
    case 'ClientAnswered':
      return fact.result.kind === 'Done' || fact.result.kind === 'SessionOpened'
    case 'ClientGaveUp':
      return runHas('CommandLost', (other, record) => record.event < event && isSameCommand(other))
    case 'Committed':
      return (
        fact.commands === undefined &&
        (!isNewCommit(fact) ||
          (fact.earlier === 0 &&
            runHas('NoOpAppended', ({ server, index }) => server === fact.server && index === fact.last)))
      )
    case 'CommitHeld':
      return fact.alreadyCommitted === true
    case 'CommandRedirected':
      return fact.leader !== null
    case 'MessageLost':
      return runHas('ServerCrashed', ({ server }, record) => server === fact.from && record.at === at)
    default:
      return false
  }
}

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
  const isOneAction = earlier.at === later.at && combineSimultaneousFacts(later, [earlier, later]) !== later
  return isOneAction || canShareSentence(earlier, later)
}

function dropRepetitions(items: readonly OutlineItem[]): OutlineItem[] {
  const told = new Set<string>()
  return items.filter(({ topic, kind, record: { fact } }) => {
    if (isFaultTopic(topic)) told.clear()
    if (!REPETITIVE_TOPICS.includes(topic) || isUserCommandMilestone(fact)) return true
    // One follower's catching up says nothing about another's.
    const isCatchUp = fact.kind === 'EntriesAppended' || fact.kind === 'SnapshotInstalled'
    const key = isCatchUp ? `${kind} ${fact.server} ${fact.leader}` : kind
    const isFirst = !told.has(key)
    told.add(key)
    return isFirst
  })
}

/** Each item gets a step, except that the messages that are dropped or the links that are cut at one instant share one. */
function divideIntoSteps(items: readonly OutlineItem[]): OutlineItem[][] {
  const steps: OutlineItem[][] = []
  for (const item of items) {
    const step = steps.at(-1) ?? []
    const isAboutLink =
      item.topic === 'messageFault' || item.kind === 'LinkCut' || item.kind === 'LinkRestored'
    if (isAboutLink && step[0]?.kind === item.kind && step[0].record.at === item.record.at) step.push(item)
    else steps.push([item])
  }
  return steps
}
