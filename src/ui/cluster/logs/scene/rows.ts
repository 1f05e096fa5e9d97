import { listLeaders } from '#analysis/queries/cluster.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame, PeerViewModel, ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { EntryLook } from '../../scene/EntryGlyph.tsx'
import type { Band, Box } from '../../scene/geometry.ts'
import { lerpBand } from '../../scene/geometry.ts'
import { getMembershipStatus, type MembershipStatus } from '../../selectors/members.ts'
import type { SkipTest } from '../../selectors/skipped-commands.ts'
import { getLastIndexOnDisk, isCoveredBySnapshot } from '../../selectors/storage.ts'
import { logIndexesToMark, serversInViolation } from '../../selectors/violations.ts'
import { isLeaderAppend } from './backlogs.ts'
import { columnOpacity, isInView } from './columns.ts'
import { PUSH_PHASE } from './erasures.ts'
import { cellBox, type LogsLayout, laneOf, prefixBox, rowOf } from './layout.ts'
import { hasNumbers, omits } from './options.ts'
import { FOLD_PHASE, findSnapshotChange, measureSnapshotState } from './snapshots.ts'
import { addsEntry } from './stages.ts'
import { buildStateMachine, type StateMachineBox } from './state-machines.ts'
import type { Phase } from './timing.ts'

/** The parts of a transition in which an entry appears and turns solid. One that slides in turns solid once it is in place. */
const PHASES = { appear: [0, 0.5], commit: [0, 0.5], lateCommit: [0.7, 1] } as const satisfies Record<
  string,
  Phase
>
/** The space between a name's button and the first entry, in CSS pixels. */
const NAME_GAP_PX = 6
/** In ems of small text: the least distance between rows whose names do not touch, and the width of an outline. */
const MIN_TEXT_PITCH_EM = 0.95
const OUTLINE_WIDTH_EM = 0.2
/** Any closer, and the entries' own borders would cover the outline. */
const MIN_OUTLINE_GAP_PX = 1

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
  readonly hasTerm: boolean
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
  /** Set if the name stands in for a ring that is omitted: whether it tells the server's role, and its term. */
  readonly disc: { readonly hasRole: boolean; readonly hasTerm: boolean } | null
  readonly opacity: number
  /** False if the row has given so much room to a repair that only the colors of its entries are drawn. */
  readonly hasText: boolean
  /** How far an outline can be from its entries without touching one in the next row, in CSS pixels. */
  readonly maxOutlineGap: number
  readonly snapshot: SnapshotCell | null
  readonly cells: readonly LogCell[]
  /** The places of the entries that the log is too short to have, if they are highlighted or part of a violation. */
  readonly missing: readonly { readonly box: Box; readonly isViolation: boolean }[]
  readonly machine: StateMachineBox | null
}

/** Builds the row of every server. */
export function buildRows(layout: LogsLayout, isSkipped: SkipTest): LogRow[] {
  const { frame, options, columns, timing, minFontSize } = layout
  const leaders = listLeaders(frame.servers)
  const violators = frame.violation === null ? [] : serversInViolation(frame.violation)
  const lastFacts = timing.facts.filter(({ event }) => event === frame.eventCount - 1)
  return frame.servers.map((server) => {
    const { y, height, scale, pitch, above, below } = rowOf(layout, server.id)
    const changes = lastFacts.filter(({ fact }) => 'server' in fact && fact.server === server.id)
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
      opacity: scale,
      hasText: pitch >= MIN_TEXT_PITCH_EM * minFontSize,
      maxOutlineGap: Math.max(
        MIN_OUTLINE_GAP_PX,
        Math.min(above.height, below.height) - OUTLINE_WIDTH_EM * minFontSize,
      ),
      snapshot: buildSnapshotCell(layout, server, changes),
      cells: server.entries
        .filter(({ index }) => isInView(columns, index))
        .map((entry) => buildCell(layout, server, entry, { changes, isSkipped })),
      missing: listMissingEntries(layout, server),
      machine: buildStateMachine(layout, server),
    }
  })
}

function listMissingEntries(layout: LogsLayout, { id, lastIndex }: ServerViewModel): LogRow['missing'] {
  const { entries, isExclusive } = layout.timing.subject
  const highlighted = entries.filter(({ server }) => isExclusive && server === id).map(({ index }) => index)
  const violated = logIndexesToMark(layout.frame.violation, id)
  return [...new Set([...highlighted, ...violated])]
    .filter((index) => index > lastIndex && isInView(layout.columns, index))
    .map((index) => ({
      box: cellBox(layout, rowOf(layout, id), index),
      isViolation: violated.includes(index),
    }))
}

/** @param context.changes What the server reported in the last event. */
function buildCell(
  layout: LogsLayout,
  server: ServerViewModel,
  entry: LogEntry,
  { changes, isSkipped }: { changes: readonly FactRecord[]; isSkipped: SkipTest },
): LogCell {
  const { index } = entry
  const status = getStatus(server, index)
  const isWritten = index <= getLastIndexOnDisk(server)
  const addition = changes.find(
    ({ fact }) =>
      (fact.kind === 'EntriesAppended' && index >= fact.first) ||
      (isLeaderAppend(fact) && fact.index === index),
  )
  const { band, opacity } = placeArrival(layout, server.id, addition)
  // In a comparison, an outline means that the other run lacks the entry.
  const isNewInStage =
    layout.options.comparison === undefined &&
    layout.timing.stages.some((stage) => stage.opacity > 1 / 2 && addsEntry(stage, server.id, index))
  return {
    entry,
    box: cellBox(layout, band, index),
    opacity: opacity * columnOpacity(layout.columns, index),
    look: isWritten && isSkipped(server, entry) ? 'skipped' : getEntryLook(server, index),
    previous: findPreviousLook(layout, index, changes),
    status,
    isWritten,
    isRetained: isCoveredBySnapshot(server, index),
    hasLabel: layout.columns.hasLabels,
    hasTerm: hasNumbers(layout.options),
    outline:
      findOutline(layout, server.id, (other) => other === index) ?? (isNewInStage ? 'highlighted' : null),
  }
}

/** Returns how an entry of a server's log is drawn: hollow until it is on disk, and solid once known to be committed. */
export function getEntryLook(server: ServerViewModel, index: number): EntryLook {
  if (index > getLastIndexOnDisk(server)) return 'unwritten'
  return index <= server.commitIndex ? 'committed' : 'stored'
}

function getStatus({ commitIndex, pendingTruncationIndex, unknown }: ServerViewModel, index: number) {
  if (index <= commitIndex) return 'committed'
  if (index >= (pendingTruncationIndex ?? Infinity)) return 'doomed'
  return unknown?.includes('commit') ? 'unknown' : 'open'
}

/**
 * Returns where to draw what a fact adds to a log, and how opaque. What the followed repair brings slides from its lane
 * into the row. Anything else fades in where it belongs.
 */
function placeArrival(
  layout: LogsLayout,
  server: number,
  record: FactRecord | undefined,
): { band: Band; opacity: number } {
  const { timing, repairs } = layout
  const [followed] = repairs
  const row = rowOf(layout, server)
  if (record === undefined) return { band: row, opacity: 1 }
  const push = timing.transitionOf(record, PUSH_PHASE)
  const isReplacing = layout.erasures.some((erasure) => erasure.record.event === record.event)
  if (followed?.server === server && followed.steps.includes(record)) {
    const lane = laneOf(layout, followed)
    // The lane closes behind entries that replace others, and they must not shrink with it.
    const height = isReplacing && push < 1 ? Math.min(row.height, lane.height / (1 - push)) : lane.height
    return { band: lerpBand({ y: lane.y + (lane.height - height) / 2, height }, row, push), opacity: 1 }
  }
  return { band: row, opacity: isReplacing ? push : timing.transitionOf(record, PHASES.appear) }
}

function findPreviousLook({ timing, frame }: LogsLayout, index: number, changes: readonly FactRecord[]) {
  const fading = (look: EntryLook, progress: number) =>
    progress < 1 ? { look, opacity: 1 - progress } : null
  const hasAppended =
    timing.stages[0]?.kind !== 'apply' && changes.some(({ fact }) => fact.kind === 'EntriesAppended')
  for (const record of changes) {
    const { fact } = record
    if (fact.kind === 'ServerCrashed' && index <= findForgottenCommitIndex(frame, fact.server))
      return fading('committed', timing.transitionOf(record))
    if (
      (fact.kind === 'Committed' || fact.kind === 'CommitLearned') &&
      index >= fact.first &&
      index <= fact.last
    )
      return fading('stored', timing.transitionOf(record, hasAppended ? PHASES.lateCommit : PHASES.commit))
  }
  return null
}

function findForgottenCommitIndex({ changes }: Frame, id: number): number {
  const change = changes.find(({ server, name }) => server === id && name === 'commitIndex')
  return typeof change?.before === 'number' ? change.before : 0
}

function findOutline(
  { frame, options, timing: { subject } }: LogsLayout,
  id: number,
  covers: (index: number) => boolean,
): CellOutline {
  if (logIndexesToMark(frame.violation, id).some(covers)) return 'violation'
  const { comparison } = options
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
  const { band, opacity } = placeArrival(
    layout,
    id,
    record?.fact.kind === 'SnapshotInstalled' ? record : undefined,
  )
  // A new snapshot grows over the entries that it replaces.
  const folded = record?.fact.kind === 'SnapshotTaken' ? (record.fact.removed?.length ?? 0) : 0
  const growth = record === undefined ? 1 : layout.timing.transitionOf(record, FOLD_PHASE)
  const box = prefixBox(layout, band, last - folded * (1 - growth))
  const outline = findOutline(layout, id, (index) => index <= last)
  if (box === null) return null
  return { snapshot, box, opacity, outline, ...measureSnapshotState(layout, change) }
}
