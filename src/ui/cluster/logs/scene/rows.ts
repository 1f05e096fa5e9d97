import { listLeaders } from '#analysis/queries/cluster.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame, PeerViewModel, ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { EntryLook } from '../../scene/EntryGlyph.tsx'
import type { Box } from '../../scene/geometry.ts'
import { NO_SUBJECT } from '../../scene/subject.ts'
import { getMembershipStatus, type MembershipStatus } from '../../selectors/members.ts'
import { getLastIndexOnDisk, isCoveredBySnapshot } from '../../selectors/storage.ts'
import { logIndexesInViolation, serversInViolation } from '../../selectors/violations.ts'
import { isLeaderAppend } from './backlogs.ts'
import { columnOpacity } from './columns.ts'
import { PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import { lerpBox } from './shapes.ts'
import { FOLD_PHASE, findSnapshotChange, measureSnapshotState } from './snapshots.ts'
import { buildStateMachine, type StateMachineBox } from './state-machines.ts'

/** Why an entry is outlined: the text points to it, the other run lacks it, or it is part of a violation. */
export type CellOutline = 'highlighted' | 'different' | 'violation' | null

/** An entry in a server's log. */
export interface LogCell {
  readonly entry: LogEntry
  readonly box: Box
  readonly opacity: number
  readonly look: EntryLook
  /** How the entry looked before the last event, while that look fades. */
  readonly previous: { readonly look: EntryLook; readonly opacity: number } | null
  /** `doomed` means that a message in flight will erase it, and `unknown` that a trace lacks the commitIndex. */
  readonly status: 'committed' | 'open' | 'unknown' | 'doomed'
  readonly isWritten: boolean
  /** Whether the server's snapshot also covers the entry. */
  readonly isRetained: boolean
  readonly hasLabel: boolean
  readonly outline: CellOutline
}

/** The snapshot that replaces the start of a server's log (§7). */
export interface SnapshotCell {
  readonly snapshot: SnapshotViewModel
  readonly box: Box
  readonly opacity: number
  readonly outline: CellOutline
  /** False while its state is still on its way from the state machine. */
  readonly hasState: boolean
  /** From 0 to 1. It is 1 just after its state was saved or loaded. */
  readonly highlight: number
}

/** One server's name, log and state machine. */
export interface LogRow {
  readonly server: ServerViewModel
  readonly membership: MembershipStatus
  /** Whether it wears a crown. */
  readonly isLeader: boolean
  readonly isSelected: boolean
  readonly isInViolation: boolean
  /** What a leader tracks about this server, if the markers for that are shown. */
  readonly peer: PeerViewModel | null
  readonly nameBox: Box
  readonly opacity: number
  readonly snapshot: SnapshotCell | null
  readonly cells: readonly LogCell[]
  readonly machine: StateMachineBox | null
}

/** Builds the row of every server. */
export function buildRows(layout: LogsLayout): LogRow[] {
  const { frame, options, columns, timing } = layout
  const leaders = listLeaders(frame.servers)
  const violators = frame.violation === null ? [] : serversInViolation(frame.violation)
  const lastFacts = timing.facts.filter(({ event }) => event === frame.events - 1)
  return frame.servers.map((server) => {
    const { y, height, presence } = rowOf(layout, server.id)
    const changes = lastFacts.filter(({ fact }) => 'server' in fact && fact.server === server.id)
    return {
      server,
      membership: getMembershipStatus(frame.servers, server).membership,
      isLeader: leaders.includes(server),
      isSelected: options.selected === server.id,
      isInViolation: violators.includes(server.id),
      peer: layout.markedLeader?.peers.find(({ id }) => id === server.id) ?? null,
      nameBox: { x: columns.margin, y, width: columns.left - columns.margin - 6, height },
      opacity: presence,
      snapshot: buildSnapshotCell(layout, server, changes),
      cells: server.entries
        .filter(({ index }) => index >= columns.first && index <= columns.last)
        .map((entry) => buildCell(layout, server, entry, changes)),
      machine: buildStateMachine(layout, server),
    }
  })
}

/** @param changes What the server reported in the last event. */
function buildCell(
  layout: LogsLayout,
  server: ServerViewModel,
  entry: LogEntry,
  changes: readonly FactRecord[],
): LogCell {
  const { index } = entry
  const row = rowOf(layout, server.id)
  const status = getStatus(server, index)
  const isWritten = index <= getLastIndexOnDisk(server)
  const look = !isWritten ? 'unwritten' : status === 'committed' ? 'committed' : 'stored'
  const place = cellBox(layout, row, index)
  const arrival = findArrival(layout, server, index, changes)
  return {
    entry,
    box: arrival === null ? place : lerpBox(cellBox(layout, arrival.from, index), place, arrival.progress),
    opacity: columnOpacity(layout.columns, index) * (arrival?.opacity ?? 1),
    look,
    previous: findPreviousLook(layout, index, changes),
    status,
    isWritten,
    isRetained: isCoveredBySnapshot(server, index),
    hasLabel: layout.columns.hasLabels,
    outline: findOutline(layout, server.id, (other) => other === index),
  }
}

function getStatus({ commitIndex, pendingTruncationIndex, unknown }: ServerViewModel, index: number) {
  if (index <= commitIndex) return 'committed'
  if (index >= (pendingTruncationIndex ?? Infinity)) return 'doomed'
  return unknown?.includes('commit') ? 'unknown' : 'open'
}

/** How an entry enters the log during the last event's transition. */
function findArrival(
  layout: LogsLayout,
  server: ServerViewModel,
  index: number,
  changes: readonly FactRecord[],
) {
  for (const record of changes) {
    const { fact } = record
    if (fact.kind === 'EntriesAppended' && index >= fact.first)
      return slideFromLane(layout, server.id, record) ?? growInPlace(layout, server.id, record)
    if (isLeaderAppend(fact) && fact.kind !== 'CommandAppended' && fact.index === index)
      return {
        from: rowOf(layout, server.id),
        progress: 1,
        opacity: layout.timing.transitionOf(record, 0, 0.6),
      }
  }
  return null
}

/** An entry that a capsule has brought to its place grows out of it. */
function growInPlace(layout: LogsLayout, server: number, record: FactRecord) {
  const { y, height } = rowOf(layout, server)
  const from = { y: y + height / 4, height: height / 2 }
  return { from, progress: layout.timing.transitionOf(record, 0, 0.3), opacity: 1 }
}

/** What a repair brings waits in the lane and then slides into the row. It fades in if the lane is closed. */
function slideFromLane(layout: LogsLayout, server: number, record: FactRecord) {
  const repair = layout.repairs.find((candidate) => candidate.server === server)
  if (repair === undefined || !repair.steps.includes(record)) return null
  const progress = layout.timing.transitionOf(record, ...PUSH_PHASE)
  if (repair === layout.repairs[0]) return { from: laneOf(layout, repair), progress, opacity: 1 }
  const { y, height } = rowOf(layout, server)
  return {
    from: { y: y + Math.sign(repair.leader - server) * 0.4 * height, height },
    progress,
    opacity: progress,
  }
}

function findPreviousLook({ timing, frame }: LogsLayout, index: number, changes: readonly FactRecord[]) {
  const fading = (look: EntryLook, progress: number) =>
    progress < 1 ? { look, opacity: 1 - progress } : null
  const isRepair = changes.some(({ fact }) => fact.kind === 'EntriesAppended')
  for (const record of changes) {
    const { fact } = record
    if (fact.kind === 'ServerCrashed' && index <= findForgottenCommitIndex(frame, fact.server))
      return fading('committed', timing.transitionOf(record))
    if (fact.kind === 'CommandAppended' && fact.index === index)
      return fading('command', timing.transitionOf(record, 0.1, 0.5))
    if (
      (fact.kind === 'Committed' || fact.kind === 'CommitLearned') &&
      index >= fact.first &&
      index <= fact.last
    )
      return fading(
        'stored',
        isRepair ? timing.transitionOf(record, 0.7, 1) : timing.transitionOf(record, 0, 0.5),
      )
  }
  return null
}

function findForgottenCommitIndex({ changes }: Frame, id: number): number {
  const change = changes.find(({ server, name }) => server === id && name === 'commitIndex')
  return typeof change?.before === 'number' ? change.before : 0
}

function findOutline(
  { frame, options }: LogsLayout,
  id: number,
  covers: (index: number) => boolean,
): CellOutline {
  const { violation } = frame
  if (
    violation &&
    serversInViolation(violation).includes(id) &&
    logIndexesInViolation(violation).some(covers)
  )
    return 'violation'
  const { comparison, subject = NO_SUBJECT } = options
  if (comparison !== undefined)
    return comparison.differences.some(({ server, index }) => server === id && covers(index))
      ? 'different'
      : null
  const isHighlighted = subject.entries.some(({ server, index }) => (server ?? id) === id && covers(index))
  return isHighlighted ? 'highlighted' : null
}

function buildSnapshotCell(
  layout: LogsLayout,
  { id, snapshot }: ServerViewModel,
  changes: readonly FactRecord[],
): SnapshotCell | null {
  if (snapshot === null) return null
  const last = snapshot.lastCompactedIndex
  const change = findSnapshotChange(layout, id)
  const record = changes.find((one) => one === change)
  const arrival = record === undefined ? null : slideFromLane(layout, id, record)
  const row = rowOf(layout, id)
  const band =
    arrival === null
      ? row
      : lerpBox(cellBox(layout, arrival.from, 1), cellBox(layout, row, 1), arrival.progress)
  // A new snapshot grows over the entries that it replaces.
  const folded = record?.fact.kind === 'SnapshotTaken' ? (record.fact.removed?.length ?? 0) : 0
  const growth = record === undefined ? 1 : layout.timing.transitionOf(record, ...FOLD_PHASE)
  const box = prefixBox(layout, band, last - folded * (1 - growth))
  const outline = findOutline(layout, id, (index) => index <= last)
  if (box === null) return null
  return { snapshot, box, opacity: arrival?.opacity ?? 1, outline, ...measureSnapshotState(layout, change) }
}
