// Builds the rows of the logs picture, which `RowDrawing` renders. A row has a server's name, its snapshot, a cell for
// each entry in view, and its state machine. While the latest event is being animated, the facts that it recorded
// decide which cells fade in, slide in or change their look.

import { listLeaders } from '#analysis/queries/cluster.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isLeaderAppend } from '#core/simulation/model/facts.ts'
import type { Frame, PeerViewModel, ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk, isCoveredBySnapshot } from '#engine/protocol/storage.ts'
import { getMembershipStatus, type MembershipStatus } from '../../../components/selectors/members.ts'
import { logIndexesToMark, serversInViolation } from '../../../components/selectors/violations.ts'
import type { EntryLook } from '../../common/EntryGlyph.tsx'
import type { Band, Box } from '../../common/geometry.ts'
import { lerpBand } from '../../common/geometry.ts'
import { columnOpacity, isInView } from './columns.ts'
import { cellBox, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import { isLostEntry, PUSH_PHASE } from './losses.ts'
import { hasNumbers, omits } from './options.ts'
import { FOLD_PHASE, findSnapshotChange, measureSnapshotState } from './snapshots.ts'
import { addsEntry } from './stages.ts'
import { buildStateMachine, type StateMachineBox } from './state-machines.ts'
import type { Phase } from './timing.ts'

/**
 * The parts of an event's animation in which an entry appears, and in which it turns solid to show that it is
 * committed. If the same event appends entries, `lateCommit` lets them reach their place first.
 */
const PHASES = { appear: [0, 0.5], commit: [0, 0.5], lateCommit: [0.7, 1] } as const satisfies Record<
  string,
  Phase
>
/** The space between a name's button and the first entry, in CSS pixels. */
const NAME_GAP_PX = 6
/** The least distance between rows whose names do not touch, in ems of small text. */
const MIN_TEXT_PITCH_EM = 0.95
/** The width of the outline around an entry, in ems of small text. */
const OUTLINE_WIDTH_EM = 0.2
/** The least distance from an outline to its entries. Any closer, and their borders would cover it. */
const MIN_OUTLINE_GAP_PX = 1

/**
 * Why an entry is outlined: a caption or lesson points to it, the run that is shown alongside lacks it, or it
 * is part of a safety violation.
 */
export type CellOutline = 'highlighted' | 'different' | 'violation' | null

/** An entry in a server's log. */
export interface LogCell {
  readonly entry: LogEntry
  readonly box: Box
  readonly opacity: number
  /** How the entry is drawn. `status` and `isWritten` are the underlying state. */
  readonly look: EntryLook
  /** How the entry looked before the last event, while that look fades. */
  readonly previous: { readonly look: EntryLook; readonly opacity: number } | null
  /**
   * `open` means not known to be committed, `doomed` that a message in flight will erase the entry, and
   * `unknown` that an imported trace lacks the commitIndex.
   */
  readonly status: 'committed' | 'open' | 'unknown' | 'doomed'
  /** Whether the entry is on disk. */
  readonly isWritten: boolean
  /** Whether the server has kept the entry in its log although its snapshot covers it. */
  readonly isRetained: boolean
  /** Whether the cell shows the entry's command, and whether it shows its term. */
  readonly hasLabel: boolean
  readonly hasTerm: boolean
  readonly outline: CellOutline
}

/** The snapshot that replaces the start of a server's log (§7). */
export interface SnapshotCell {
  readonly snapshot: SnapshotViewModel
  readonly box: Box
  readonly opacity: number
  readonly outline: CellOutline
  /** False while the copy of the state is still moving from the state machine into a new snapshot. */
  readonly hasState: boolean
  /** How strongly the state is highlighted, from 0 to 1. It is 1 just after the state was saved or loaded. */
  readonly highlight: number
}

/** One server's name, log and state machine. */
export interface LogRow {
  readonly server: ServerViewModel
  readonly membership: MembershipStatus
  /** Whether the name has a leader's crown. */
  readonly isLeader: boolean
  readonly isSelected: boolean
  readonly isInViolation: boolean
  /** What a leader tracks about this server, if the markers for that are shown. */
  readonly peer: PeerViewModel | null
  readonly nameBox: Box
  /** Set if a lesson hides the ring of servers. The name is then a disc, which can show the role and term. */
  readonly disc: { readonly hasRole: boolean; readonly hasTerm: boolean } | null
  readonly opacity: number
  /** False if a gutter has squeezed the row so much that only the colors of its entries are drawn. */
  readonly hasText: boolean
  /** How far an outline can be from its entries without touching one in the next row, in CSS pixels. */
  readonly maxOutlineGap: number
  readonly snapshot: SnapshotCell | null
  readonly cells: readonly LogCell[]
  /** The places beyond the end of the log that are highlighted or part of a violation. */
  readonly missing: readonly { readonly box: Box; readonly isViolation: boolean }[]
  readonly machine: StateMachineBox | null
}

/** Builds the row of every server. */
export function buildRows(layout: LogsLayout): LogRow[] {
  const { frame, options, columns, timing, minFontSize } = layout
  const leaders = listLeaders(frame.servers)
  const violators = frame.violation === null ? [] : serversInViolation(frame.violation)
  const lastFacts = timing.facts.filter(({ event }) => event === frame.eventCount - 1)
  return frame.servers.map((server) => {
    const { y, height, scale, pitch, above, below } = rowOf(layout, server.id)
    const newFacts = lastFacts.filter(({ fact }) => 'server' in fact && fact.server === server.id)
    return {
      server,
      membership: getMembershipStatus(frame.servers, server).membership,
      isLeader: leaders.includes(server),
      isSelected: options.selected === server.id,
      isInViolation: violators.includes(server.id),
      peer: layout.markedLeader?.peers.find(({ id }) => id === server.id) ?? null,
      nameBox: { x: columns.start, y, width: columns.left - columns.start - NAME_GAP_PX, height },
      disc: omits(options, 'ring')
        ? { hasRole: !omits(options, 'crown'), hasTerm: hasNumbers(options) }
        : null,
      // A new server's row fades in as its scale grows from 0 to 1.
      opacity: scale,
      hasText: pitch >= MIN_TEXT_PITCH_EM * minFontSize,
      maxOutlineGap: Math.max(
        MIN_OUTLINE_GAP_PX,
        Math.min(above.height, below.height) - OUTLINE_WIDTH_EM * minFontSize,
      ),
      snapshot: buildSnapshotCell(layout, server, newFacts),
      cells: server.entries
        .filter(({ index }) => isInView(columns, index))
        .map((entry) => buildCell(layout, server, entry, newFacts)),
      missing: listMissingEntries(layout, server),
      machine: buildStateMachine(layout, server),
    }
  })
}

/** Lists the places beyond the end of a log that a lesson step or a safety violation points to. */
function listMissingEntries(layout: LogsLayout, { id, lastIndex }: ServerViewModel): LogRow['missing'] {
  const { entries, isChosenByLesson } = layout.timing.subject
  const lessonEntries = isChosenByLesson ? entries : []
  const highlighted = lessonEntries.filter(({ server }) => server === id).map(({ index }) => index)
  const violated = logIndexesToMark(layout.frame.violation, id)
  return [...new Set([...highlighted, ...violated])]
    .filter((index) => index > lastIndex && isInView(layout.columns, index))
    .map((index) => ({
      box: cellBox(layout, rowOf(layout, id), index),
      isViolation: violated.includes(index),
    }))
}

/** Builds the cell of one entry. `newFacts` are those that the server reported in the last event. */
function buildCell(
  layout: LogsLayout,
  server: ServerViewModel,
  entry: LogEntry,
  newFacts: readonly FactRecord[],
): LogCell {
  const { index } = entry
  const status = getStatus(server, index)
  const isWritten = index <= getLastIndexOnDisk(server)
  const addition = newFacts.find(
    ({ fact }) =>
      (fact.kind === 'EntriesAppended' && index >= fact.first) ||
      (isLeaderAppend(fact) && fact.index === index),
  )
  const { band, opacity } = placeArrival(layout, server.id, addition)
  // When playback shows a command or a repair in stages, the entries that the current stage adds are outlined. They are
  // not if two runs are compared, because an outline then means that the other run lacks the entry. While stages
  // cross-fade, the current one is the one that is over half opaque.
  const isNewInStage =
    layout.options.comparison === undefined &&
    layout.timing.stages.some((stage) => stage.opacity > 1 / 2 && addsEntry(stage, server.id, index))
  return {
    entry,
    box: cellBox(layout, band, index),
    opacity: opacity * columnOpacity(layout.columns, index),
    look: isWritten && layout.timing.isSkipped(server, entry) ? 'skipped' : getEntryLook(server, index),
    previous: findPreviousLook(layout, index, newFacts),
    status,
    isWritten,
    isRetained: isCoveredBySnapshot(server, index),
    hasLabel: layout.columns.hasLabels,
    hasTerm: hasNumbers(layout.options),
    outline:
      findOutline(layout, server.id, (other) => other === index) ?? (isNewInStage ? 'highlighted' : null),
  }
}

/** Returns how an entry is drawn: hollow until it is on disk, and solid once known to be committed. */
export function getEntryLook(server: ServerViewModel, index: number): EntryLook {
  if (index > getLastIndexOnDisk(server)) return 'unwritten'
  return index <= server.commitIndex ? 'committed' : 'stored'
}

function getStatus({ commitIndex, pendingTruncationIndex, unrecorded }: ServerViewModel, index: number) {
  if (index <= commitIndex) return 'committed'
  if (pendingTruncationIndex !== null && index >= pendingTruncationIndex) return 'doomed'
  return unrecorded?.includes('commit') ? 'unknown' : 'open'
}

/**
 * Returns the strip in which to draw the entries or snapshot that `record` adds to a log, and their opacity. If the
 * picture is showing this snapshot's transfer, it slides into the row from the lane. Anything else fades in.
 * Without a `record`, it is simply in the row.
 */
function placeArrival(
  layout: LogsLayout,
  server: number,
  record: FactRecord | undefined,
): { band: Band; opacity: number } {
  const { timing, transfers } = layout
  // Transfers are ranked, and the picture shows the first.
  const [shownTransfer] = transfers
  const row = rowOf(layout, server)
  if (record === undefined) return { band: row, opacity: 1 }
  // From 0 to 1 as the new entries move into the row and push out any that they replace.
  const pushProgress = timing.transitionOf(record, PUSH_PHASE)
  const isReplacing = layout.losses.some((loss) => loss.record.event === record.event)
  if (shownTransfer?.server === server && shownTransfer.facts.includes(record))
    return { band: lerpBand(laneOf(layout, shownTransfer), row, pushProgress), opacity: 1 }
  return { band: row, opacity: isReplacing ? pushProgress : timing.transitionOf(record, PHASES.appear) }
}

/**
 * Returns the look that is fading from an entry which the last event committed, or whose commitment a crash
 * made the server forget. Returns `null` for any other entry.
 */
function findPreviousLook({ timing, frame }: LogsLayout, index: number, newFacts: readonly FactRecord[]) {
  const fading = (look: EntryLook, progress: number) =>
    progress < 1 ? { look, opacity: 1 - progress } : null
  // Entries that the same event appended must reach their place before they turn solid. If playback shows the
  // commit as a separate `apply` stage, they are already there.
  const areEntriesArriving =
    timing.stages[0]?.kind !== 'apply' && newFacts.some(({ fact }) => fact.kind === 'EntriesAppended')
  for (const record of newFacts) {
    const { fact } = record
    if (fact.kind === 'ServerCrashed' && index <= findForgottenCommitIndex(frame, fact.server))
      return fading('committed', timing.transitionOf(record))
    const isCommit = fact.kind === 'Committed' || fact.kind === 'CommitLearned'
    if (isCommit && index >= fact.first && index <= fact.last)
      return fading(
        'stored',
        timing.transitionOf(record, areEntriesArriving ? PHASES.lateCommit : PHASES.commit),
      )
  }
  return null
}

/** Returns the commitIndex that a server had before it crashed in the last event, or 0 if that did not change. */
function findForgottenCommitIndex(frame: Frame, id: number): number {
  const change = frame.changes.find(({ server, name }) => server === id && name === 'commitIndex')
  return typeof change?.before === 'number' ? change.before : 0
}

/** Returns the outline of a cell or snapshot in a server's row. `covers` says which log indexes it stands for. */
function findOutline(
  { frame, options, losses, timing: { subject } }: LogsLayout,
  id: number,
  covers: (index: number) => boolean,
): CellOutline {
  if (logIndexesToMark(frame.violation, id).some(covers)) return 'violation'
  const { comparison } = options
  if (comparison !== undefined)
    return comparison.differences.some(({ server, index }) => server === id && covers(index))
      ? 'different'
      : null
  // A highlighted entry without a `server` is meant in every log.
  const isHighlighted = subject.entries.some(
    (target) => (target.server ?? id) === id && covers(target.index) && !isLostEntry(losses, target),
  )
  return isHighlighted ? 'highlighted' : null
}

function buildSnapshotCell(
  layout: LogsLayout,
  { id, snapshot }: ServerViewModel,
  newFacts: readonly FactRecord[],
): SnapshotCell | null {
  if (snapshot === null) return null
  const last = snapshot.lastCompactedIndex
  const change = findSnapshotChange(layout, id)
  // Only a snapshot that the last event took or installed is still moving.
  const record = newFacts.find((candidate) => candidate === change)
  const { band, opacity } = placeArrival(
    layout,
    id,
    record?.fact.kind === 'SnapshotInstalled' ? record : undefined,
  )
  // A new snapshot grows over the entries that it replaces, during `FOLD_PHASE` of the transition.
  const compactedCount = record?.fact.kind === 'SnapshotTaken' ? (record.fact.removed?.length ?? 0) : 0
  const growth = record === undefined ? 1 : layout.timing.transitionOf(record, FOLD_PHASE)
  // The block's right edge glides across the columns, so this index can be fractional.
  const edgeIndex = last - compactedCount * (1 - growth)
  const box = prefixBox(layout, band, edgeIndex)
  const outline = findOutline(layout, id, (index) => index <= last)
  if (box === null) return null
  return { snapshot, box, opacity, outline, ...measureSnapshotState(layout, change) }
}
