import { logIndex, type NodeId, type ServerId } from '#core/base/ids.ts'
import { entriesBetween } from '#core/raft/model/log.ts'
import { findPeer, type Server } from '#core/raft/model/server.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { EditableVariable } from '#core/simulation/model/edit.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { Edit } from '#core/simulation/model/script.ts'
import { hostOf } from './replay-logs.ts'
import { seekAfter } from './seek-after.ts'

type StateEdit = Extract<Edit, { kind: 'SetVariable' | 'SetLog' }>

const SENDING: readonly FactKind[] = ['HeartbeatsSent', 'EntriesSent', 'SnapshotSent']
const CAMPAIGNING: readonly FactKind[] = ['BecameCandidate', 'PreVoteStarted']
const VOTING: readonly FactKind[] = ['VoteGranted', 'VoteRefused', 'PreVoteGranted', 'PreVoteRefused']
const COMMITTING: readonly FactKind[] = ['Committed', 'CommitHeld']

/**
 * For each part of a server's state, the kinds of fact that report a decision that reads that part. The less obvious:
 * - `CommitHeld`: a majority stores an entry, but the leader cannot commit it because it is from an earlier term.
 * - `NextCorrected`: the leader repaired a nextIndex that only an edit can produce, such as one past its log's end.
 * - `Impossible`: the server reached a state that correct Raft rules out, and the run halted.
 */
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
 * Returns the indexes of the events in which the user edited a variable or a log that the given event read, while the
 * edited value was still in place. Changes the history's position.
 * @param recipient If not `null`, only the event's message to this node is being explained, and not its other messages.
 */
export function findEditsReadBy(
  history: SimulationHistory<unknown>,
  { event, facts }: ExecutedEvent,
  recipient: NodeId | null,
): number[] {
  const { script } = history.world.setup
  const editEventsByTarget = new Map<string, number>()
  for (const [scriptIndex, editEvent] of [...history.interventionEvents].entries()) {
    const edit = script[scriptIndex]?.act
    if (editEvent >= event || (edit?.kind !== 'SetVariable' && edit?.kind !== 'SetLog')) continue
    if (!facts.some((fact) => readsEditedState(fact, edit, recipient))) continue
    if (!isStillInEffect(history, edit, editEvent, event)) continue
    // A later edit of the same variable replaces an earlier one. Every edit of a log is kept.
    const target = edit.kind === 'SetLog' ? `${editEvent}` : `${edit.server} ${edit.name} ${edit.peer}`
    editEventsByTarget.set(target, editEvent)
  }
  return [...editEventsByTarget.values()]
}

/** Whether the decision that `fact` reports reads the part of the state that `edit` changed. */
function readsEditedState(fact: Fact, edit: StateEdit, recipient: NodeId | null): boolean {
  const part = edit.kind === 'SetLog' ? 'log' : edit.name
  const peer = edit.kind === 'SetLog' ? undefined : edit.peer
  // This is the one decision that depends on another server's variable: a follower keeps rejecting requests while its
  // leader's matchIndex covers entries that the follower does not have.
  if (fact.kind === 'AppendRefused' && part === 'matchIndex')
    return fact.staleMatchIndex !== undefined && fact.leader === edit.server && fact.server === peer
  if (!READERS[part].includes(fact.kind) || !('server' in fact) || fact.server !== edit.server) return false
  if (peer === undefined) return true

  // A leader has a nextIndex and a matchIndex for each follower, so the decision must concern the edited follower.
  const followers = listFollowersIn(fact)
  if (followers !== null && !followers.includes(peer)) return false
  const isExplainingOtherMessage = SENDING.includes(fact.kind) && recipient !== null && recipient !== peer
  return !isExplainingOtherMessage
}

/** Returns the followers that a leader's decision concerns, or `null` if it concerns all of them. */
function listFollowersIn(fact: Fact): readonly NodeId[] | null {
  if ('follower' in fact && fact.follower !== undefined) return [fact.follower]
  if (fact.kind === 'Committed') return fact.storedOn
  if (!('to' in fact)) return null
  const oneOrMoreRecipients = fact.to
  return [oneOrMoreRecipients].flat() as ServerId[]
}

/** Whether the edit made in event `editEvent` took effect, and its value is unchanged just before `laterEvent`. */
function isStillInEffect(
  history: SimulationHistory<unknown>,
  edit: StateEdit,
  editEvent: number,
  laterEvent: number,
): boolean {
  seekAfter(history, editEvent)
  const editFact = history.lastEvent?.facts.find(reportsEdit)
  if (editFact === undefined) return false
  const readValueAfter = (event: number) => {
    seekAfter(history, event)
    return readEditedValue(hostOf(history.world, edit.server).server, edit, editFact)
  }
  return readValueAfter(editEvent) === readValueAfter(laterEvent - 1)
}

/** Only the facts that report an edit say whether Raft tolerates it, so that field identifies them. */
const reportsEdit = (fact: Fact): boolean => 'isTolerated' in fact

/** Returns a value that stays the same (by `===`) for as long as the edit is in effect. */
function readEditedValue(server: Server, edit: StateEdit, editFact: Fact): unknown {
  if (edit.kind === 'SetLog') {
    // The user rewrote the log from `edit.from` on, but `editFact.first` is the first entry that really changed.
    const firstEdited = editFact.kind === 'LogEdited' ? editFact.first : edit.from
    return entriesBetween(server.log, firstEdited, logIndex(firstEdited))[0]
  }
  const { name, peer } = edit
  if (name === 'commitIndex' || name === 'lastApplied') return server[name]
  // The remaining variables belong to one term, so an equal value in another term is no longer the edited one.
  const withTerm = (value: unknown) => `${server.currentTerm} ${value}`
  if (name === 'nextIndex' || name === 'matchIndex') {
    const follower = peer === undefined ? undefined : findPeer(server, peer)
    return withTerm(follower?.[name])
  }
  return withTerm(server[name])
}
