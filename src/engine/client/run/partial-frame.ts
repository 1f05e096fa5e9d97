// The simulation runs whole events. To show the state inside one, playback undoes the facts that are still to come.

import { logIndex, type Term } from '#core/base/ids.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '../../protocol/protocol.ts'
import type { InnerStage } from '../schedule/stages.ts'

/** After each stage, an event goes on with the first of these facts that it has. */
const NEXT_FACTS: Readonly<Record<InnerStage, readonly FactKind[]>> = {
  roleChange: [
    'VoteRefused',
    'VoteSplit',
    'AppendRefused',
    'EntriesErased',
    'EntriesAppended',
    'CommitLearned',
  ],
  append: ['Committed', 'EntriesSent'],
  commit: ['EntriesSent'],
  match: ['EntriesErased', 'EntriesAppended'],
  delete: ['EntriesAppended'],
  copy: ['CommitLearned'],
  store: ['CommitLearned'],
}

/** Returns how many of an event's facts are still to come after a stage. */
export function countFactsAfter(stage: InnerStage, facts: readonly Fact[]): number {
  const next = facts.findIndex(({ kind }) => NEXT_FACTS[stage].includes(kind))
  return next === -1 ? 0 : facts.length - next
}

/** Views compare frames by identity, so each partial frame is built once. */
const partialFrames = new WeakMap<Frame, Partial<Record<InnerStage, Frame>>>()

/**
 * Returns the frame as it was after a stage of its last event, or `frame` itself without a stage. The event has then sent
 * nothing. Logs, commit indexes, state machines and configurations are taken back; timers and client sessions are not.
 */
export function getFrameAfterStage(frame: Frame, stage: InnerStage | undefined): Frame {
  if (stage === undefined) return frame
  const known = partialFrames.get(frame) ?? {}
  partialFrames.set(frame, known)
  known[stage] ??= undoLaterStages(frame, stage)
  return known[stage]
}

function undoLaterStages(frame: Frame, stage: InnerStage): Frame {
  const { lastEvent } = frame
  if (lastEvent === null) return frame
  const shownCount = lastEvent.facts.length - countFactsAfter(stage, lastEvent.facts)
  const later = lastEvent.facts.slice(shownCount)
  const inFlightMessages = frame.inFlightMessages.filter(({ cause }) => cause !== lastEvent.event)
  return {
    ...frame,
    servers: frame.servers.map((server) =>
      later
        .filter((fact) => 'server' in fact && fact.server === server.id)
        .reduceRight((state, fact) => undoFact(state, fact, frame), server),
    ),
    inFlightMessages,
    inFlightCount: frame.inFlightCount - (frame.inFlightMessages.length - inFlightMessages.length),
    lastEvent: { ...lastEvent, facts: lastEvent.facts.slice(0, shownCount) },
    changes:
      stage === 'commit'
        ? frame.changes
        : frame.changes.filter(({ name }) => name === 'currentTerm' || name === 'votedFor'),
    clients: later.some(({ kind }) => kind === 'EntriesErased') ? undoLosses(frame) : frame.clients,
    violation: null,
  }
}

/** A command is lost when its last copy is deleted. This takes back the losses of the frame's last event. */
function undoLosses({ clients, eventCount }: Frame): Frame['clients'] {
  const undo = (operation: ClientOperation): ClientOperation => {
    const { lostIn, ...before } = operation
    return lostIn === eventCount - 1 ? before : operation
  }
  return clients.map((client) => ({ ...client, open: client.open.map(undo), done: client.done.map(undo) }))
}

function undoFact(server: ServerViewModel, fact: Fact, frame: Frame): ServerViewModel {
  switch (fact.kind) {
    case 'Applied':
      return { ...server, lastApplied: logIndex(fact.first - 1), store: getStoreBeforeEvent(frame, server) }
    case 'Committed':
    case 'CommitLearned':
      return { ...server, commitIndex: logIndex(fact.first - 1) }
    case 'ConfigurationAdopted':
    case 'ConfigurationRolledBack':
      return { ...server, members: { ...server.members, learners: [], ...fact.was } }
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
  const tail = server.tail.slice(0, first - 1 - server.lastIndex)
  const lastTerm = tail.at(-1) ?? entries.at(-1)?.term ?? server.snapshot?.lastIncludedTerm ?? (0 as Term)
  return { ...server, entries, tail, lastTerm, lastIndex: logIndex(first - 1) }
}

/** The fact lists only the first few dozen of the deleted entries, so a longer suffix is drawn only that far. */
function restoreEntries(
  server: ServerViewModel,
  { removed = [], last, mine }: FactOfKind<'EntriesErased'>,
): ServerViewModel {
  return {
    ...server,
    entries: [...server.entries, ...removed],
    tail: [...server.tail, ...removed.map(({ term }) => term)],
    lastIndex: last,
    lastTerm: removed.at(-1)?.term ?? mine,
    // The write in progress is that of the entries that replace these.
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
