// Finds the edits to a server's state that an event depends on: those whose value it read before anything replaced it.

import { logIndex, type NodeId, type ServerId } from '#core/base/ids.ts'
import { entriesBetween } from '#core/raft/model/log.ts'
import { findPeer, type Server } from '#core/raft/model/server.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { EditableVariable } from '#core/simulation/model/edit.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { Edit } from '#core/simulation/model/script.ts'
import { hostOf } from './replay-logs.ts'

type StateEdit = Extract<Edit, { kind: 'SetVariable' | 'SetLog' }>

const SENDING: readonly FactKind[] = ['HeartbeatsSent', 'EntriesSent', 'SnapshotSent']
const CAMPAIGNING: readonly FactKind[] = ['BecameCandidate', 'PreVoteStarted']
const VOTING: readonly FactKind[] = ['VoteGranted', 'VoteRefused', 'PreVoteGranted', 'PreVoteRefused']
const COMMITTING: readonly FactKind[] = ['Committed', 'CommitHeld']

/** For each part of a server's state, its decisions that depend on that part. */
const READERS: Readonly<Record<EditableVariable | 'log', readonly FactKind[]>> = {
  currentTerm: [...CAMPAIGNING, ...VOTING, 'TermAdopted'],
  votedFor: VOTING,
  commitIndex: [...SENDING, ...COMMITTING, 'CommitLearned', 'Applied', 'Impossible'],
  lastApplied: ['Applied'],
  nextIndex: [...SENDING, 'NextCorrected', 'NextBackedUp'],
  matchIndex: [...COMMITTING, 'MatchAdvanced', 'AppendReplyIgnored', 'NextBackedUp', 'TimeoutNowSent'],
  log: [
    ...CAMPAIGNING,
    ...VOTING,
    ...SENDING,
    ...COMMITTING,
    'AppendRefused',
    'EntriesAppended',
    'EntriesErased',
    'Applied',
    'Impossible',
  ],
}

/**
 * Returns the indexes of the events that edited a variable or a log that `executed` read. Changes the history's
 * position.
 * @param recipient Limits the event's messages to those for this node, if the chain of causes came through one.
 */
export function findEditsReadBy(
  history: SimulationHistory<unknown>,
  { event, facts }: ExecutedEvent,
  recipient: NodeId | null,
): number[] {
  const { script } = history.world.setup
  const readAfter = (seen: number, edit: StateEdit, fact: Fact) => {
    history.seek(seen + 1)
    return readEditedValue(hostOf(history.world, edit.server).server, edit, fact)
  }
  const found = new Map<string, number>()
  for (const [i, origin] of [...history.interventionEvents].entries()) {
    const edit = script[i]?.act
    if (origin >= event || (edit?.kind !== 'SetVariable' && edit?.kind !== 'SetLog')) continue
    if (!facts.some((fact) => reads(fact, edit, recipient))) continue
    history.seek(origin + 1)
    const report = history.lastEvent?.facts.find((fact) => 'isTolerated' in fact)
    if (report === undefined || readAfter(origin, edit, report) !== readAfter(event - 1, edit, report))
      continue
    // A later edit of the same variable takes the place of an earlier one.
    found.set(edit.kind === 'SetLog' ? `${origin}` : `${edit.server} ${edit.name} ${edit.peer}`, origin)
  }
  return [...found.values()]
}

function reads(fact: Fact, edit: StateEdit, recipient: NodeId | null): boolean {
  const part = edit.kind === 'SetLog' ? 'log' : edit.name
  const peer = edit.kind === 'SetLog' ? undefined : edit.peer
  // The follower keeps rejecting because of its leader's matchIndex.
  if (fact.kind === 'AppendRefused' && part === 'matchIndex')
    return fact.staleMatchIndex !== undefined && fact.leader === edit.server && fact.server === peer
  if (!READERS[part].includes(fact.kind) || !('server' in fact) || fact.server !== edit.server) return false
  if (peer === undefined) return true
  return (
    listFollowersIn(fact)?.includes(peer) !== false &&
    (!SENDING.includes(fact.kind) || peer === (recipient ?? peer))
  )
}

/** Returns the followers that a leader's decision is about, or `null` if it is about all of them. */
function listFollowersIn(fact: Fact): readonly NodeId[] | null {
  if ('follower' in fact && fact.follower !== undefined) return [fact.follower]
  if (fact.kind === 'Committed') return fact.storedOn
  return 'to' in fact ? ([fact.to].flat() as ServerId[]) : null
}

/** Returns a value that stays the same for as long as the edit is in effect. `report` is the edit's fact. */
function readEditedValue(server: Server, edit: StateEdit, report: Fact): unknown {
  if (edit.kind === 'SetLog') {
    const first = report.kind === 'LogEdited' ? report.first : edit.from
    return entriesBetween(server.log, first, logIndex(first))[0]
  }
  const { name, peer } = edit
  const value =
    name === 'nextIndex' || name === 'matchIndex' ? peer && findPeer(server, peer)?.[name] : server[name]
  // A vote and a leader's variables belong to one term.
  return name === 'commitIndex' || name === 'lastApplied' ? value : `${server.currentTerm} ${value}`
}
