// Shows the cluster's state in the middle of an event. The simulation only runs whole events, so this file takes the
// frame after the event and undoes the facts that belong to later stages.

import { logIndex, NEVER, type Term } from '#core/base/ids.ts'
import type { InnerStage } from '#core/scenario/stages.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '../../protocol/protocol.ts'

/**
 * For each inner stage, the kinds of fact that can begin the next stage. The event's facts are cut just before the
 * first fact of such a kind.
 */
const NEXT_FACTS: Readonly<Record<InnerStage, readonly FactKind[]>> = {
  timeOut: ['PreVoteStarted', 'BecameCandidate'],
  // A repair's request arrives. Its recipient adopts the term at once, unless that deposes it as leader.
  request: ['AppendRefused', 'EntriesErased', 'EntriesAppended'],
  // A server changes its role, as when a leader steps down.
  roleChange: [
    'VoteGranted',
    'VoteRefused',
    'PreVoteRefused',
    'VoteSplit',
    'AppendRefused',
    'EntriesErased',
    'EntriesAppended',
    'CommitLearned',
  ],
  // A voter compares a candidate's log with its own.
  compare: ['VoteGranted', 'VoteRefused', 'PreVoteRefused'],
  // The leader appends a client's command.
  append: ['Committed', 'EntriesSent'],
  // The leader commits entries.
  commit: ['EntriesSent'],
  // In a log repair, the follower passes the consistency check, deletes conflicting entries and copies the leader's.
  match: ['EntriesErased', 'EntriesAppended'],
  delete: ['EntriesAppended'],
  copy: ['CommitLearned'],
  // Outside a repair, a follower stores a new command.
  store: ['CommitLearned'],
}

/** Returns how many of an event's facts are still to come after a stage. */
export function countFactsAfter(stage: InnerStage, facts: readonly Fact[]): number {
  const firstLater = facts.findIndex(
    (fact) => NEXT_FACTS[stage].includes(fact.kind) || (stage === 'request' && isStepDown(fact)),
  )
  return firstLater === -1 ? 0 : facts.length - firstLater
}

const isStepDown = (fact: Fact): boolean => fact.kind === 'TermAdopted' && fact.role === 'leader'

/**
 * Returns the message that is still drawn on its way, although the frame's last event has delivered it. That is the
 * request that begins a repair, unless its receiver is already seen to answer it, by taking its term or giving way.
 */
export function findArrivingMessage(
  { lastEvent }: Frame,
  stage: InnerStage | undefined,
): InFlightMessage | null {
  if (stage !== 'request' || lastEvent?.delivered === undefined) return null
  const { facts, delivered } = lastEvent
  const shown = facts.slice(0, facts.length - countFactsAfter(stage, facts))
  return shown.some(({ kind }) => kind === 'TermAdopted' || kind === 'YieldedToLeader') ? null : delivered
}

/** Views compare frames by identity, so each partial frame is built once. */
const partialFrames = new WeakMap<Frame, Partial<Record<InnerStage, Frame>>>()

/**
 * Returns the frame as it was after a stage of its last event, or `frame` itself if there is no stage. The
 * messages that the event sent are removed. Logs, commit indexes, state machines and configurations are
 * rolled back, but client sessions and what a deposed leader knew of its followers are not. Nor are timers, unless
 * the message is still arriving. It is then in flight again.
 */
export function getFrameAfterStage(frame: Frame, stage: InnerStage | undefined): Frame {
  if (stage === undefined) return frame
  const framesByStage = partialFrames.get(frame) ?? {}
  partialFrames.set(frame, framesByStage)
  framesByStage[stage] ??= undoLaterStages(frame, stage)
  return framesByStage[stage]
}

function undoLaterStages(frame: Frame, stage: InnerStage): Frame {
  const { lastEvent } = frame
  if (lastEvent === null) return frame
  const shownCount = lastEvent.facts.length - countFactsAfter(stage, lastEvent.facts)
  const laterFacts = lastEvent.facts.slice(shownCount)
  const arriving = findArrivingMessage(frame, stage)
  const servers = frame.servers.map((server) => {
    const undone = undoServerFacts(server, laterFacts, frame)
    return server.id === arriving?.id.to ? { ...undone, ...frame.receiverBefore } : undone
  })
  const inFlightMessages = frame.inFlightMessages.filter(({ sentIn }) => sentIn !== lastEvent.event)
  if (arriving !== null) inFlightMessages.unshift(arriving)
  return {
    ...frame,
    servers,
    inFlightMessages,
    inFlightCount: frame.inFlightCount - (frame.inFlightMessages.length - inFlightMessages.length),
    lastEvent: { ...lastEvent, facts: lastEvent.facts.slice(0, shownCount) },
    changes: listShownChanges(frame, stage, servers),
    clients: laterFacts.some(({ kind }) => kind === 'EntriesErased') ? undoLosses(frame) : frame.clients,
    // Show a safety violation only once the whole event has been shown.
    violation: null,
    cause: null,
  }
}

/** Returns which of the variables that a whole event has changed are marked after a stage. `servers` are as shown then. */
function listShownChanges(
  { changes }: Frame,
  stage: InnerStage,
  servers: Frame['servers'],
): Frame['changes'] {
  // Only sending follows `commit`, so all the changes have happened.
  if (stage === 'commit') return changes
  // After other stages, keep only the term and the vote, which a server updates before it touches its log.
  return changes.filter(
    ({ name, server, before }) =>
      (name === 'currentTerm' || name === 'votedFor') && servers[server - 1]?.[name] !== before,
  )
}

/** A command is lost when its last copy is deleted. This undoes the losses that happened in the frame's last event. */
function undoLosses({ clients, eventCount }: Frame): Frame['clients'] {
  const lastEventIndex = eventCount - 1
  const undo = (operation: ClientOperation): ClientOperation => {
    const { lostIn, ...beforeLoss } = operation
    return lostIn === lastEventIndex ? beforeLoss : operation
  }
  return clients.map((client) => ({
    ...client,
    pending: client.pending.map(undo),
    done: client.done.map(undo),
  }))
}

/** Undoes those of `facts` that concern a server, latest first. */
const undoServerFacts = (server: ServerViewModel, facts: readonly Fact[], frame: Frame): ServerViewModel =>
  facts
    .filter((fact) => 'server' in fact && fact.server === server.id)
    .reduceRight((state, fact) => undoFact(state, fact, frame), server)

function undoFact(server: ServerViewModel, fact: Fact, frame: Frame): ServerViewModel {
  switch (fact.kind) {
    // This fact is undone only if it deposed a leader. Any other server adopts a term in the event's first stage.
    case 'TermAdopted':
      return {
        ...server,
        role: 'leader',
        currentTerm: fact.oldTerm,
        votedFor: server.id,
        leaderId: server.id,
        electionDue: NEVER,
      }
    case 'PreVoteStarted':
    case 'BecameCandidate': {
      const { currentTerm = server.currentTerm, votedFor = server.votedFor } = Object.fromEntries(
        frame.changes.map(({ name, before }) => [name, before]),
      ) as Partial<ServerViewModel>
      return {
        ...server,
        role: 'follower',
        currentTerm,
        votedFor,
        electionDue: frame.lastEventAt,
        writing: null,
      }
    }
    case 'VoteGranted':
      return { ...server, votedFor: null }
    case 'Applied':
      return { ...server, lastApplied: logIndex(fact.first - 1), store: getStoreBeforeEvent(frame, server) }
    case 'Committed':
    case 'CommitLearned':
      return { ...server, commitIndex: logIndex(fact.first - 1) }
    case 'ConfigurationAdopted':
    case 'ConfigurationRolledBack':
      // The old configuration omits `learners` if there were none, so clear that field first.
      return { ...server, members: { ...server.members, learners: [], ...fact.oldConfiguration } }
    case 'EntriesAppended':
      return removeEntriesFrom(server, fact.first)
    case 'EntriesErased':
      return restoreEntries(server, fact)
    default:
      return server
  }
}

function removeEntriesFrom(server: ServerViewModel, first: number): ServerViewModel {
  const entries = server.entries.filter(({ index }) => index < first)
  const removedCount = server.lastIndex - first + 1
  // A frame has only parts of a log: `tailTerms` has the terms of the last few entries, and `entries` has the range
  // that the page asked for. If the whole tail is removed, fall back on `entries`, and then on the snapshot.
  const tailTerms = server.tailTerms.slice(0, -removedCount)
  const lastEntryTerm = tailTerms.at(-1) ?? entries.at(-1)?.term
  const emptyLogTerm = server.snapshot?.lastIncludedTerm ?? (0 as Term)
  const lastTerm = lastEntryTerm ?? emptyLogTerm
  return { ...server, entries, tailTerms, lastTerm, lastIndex: logIndex(first - 1) }
}

/** Puts deleted entries back. The fact lists only the first few dozen, so a longer suffix is drawn only that far. */
function restoreEntries(
  server: ServerViewModel,
  { removed = [], last, ownTerm }: FactOfKind<'EntriesErased'>,
): ServerViewModel {
  return {
    ...server,
    entries: [...server.entries, ...removed],
    tailTerms: [...server.tailTerms, ...removed.map(({ term }) => term)],
    lastIndex: last,
    lastTerm: removed.at(-1)?.term ?? ownTerm,
    // Hide the disk write in progress, which stores the entries that replace these.
    writing: null,
  }
}

/** Returns a server's key-value store as it was before the frame's last event. */
export function getStoreBeforeEvent(
  { changes }: Frame,
  { id, store }: ServerViewModel,
): ServerViewModel['store'] {
  const values = new Map(store)
  for (const change of changes) {
    if (change.server !== id || change.name !== 'store') continue
    if (change.before === null) values.delete(change.key)
    else values.set(change.key, change.before)
  }
  return [...values]
}
