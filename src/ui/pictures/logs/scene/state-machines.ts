// Draws the state machines in the logs picture: a box at the end of each server's row with its keys and
// values, and the arrow that runs into the box from an entry as it is applied.

import { greatest, range, sum } from 'd3-array'
import { t } from '#core/i18n/translate.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isLeaderAppend } from '#core/simulation/model/facts.ts'
import { getStoreBeforeEvent } from '#engine/client/playback/partial-frame.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import {
  type Box,
  centerOf,
  estimateLabelWidth,
  lerp,
  rightOf,
  truncateLabel,
} from '../../common/geometry.ts'
import { isInView } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import type { TextShape } from './shapes.ts'
import { fitTextIn, pathShape, type Shape, textShape } from './shapes.ts'
import type { Phase, SceneTiming } from './timing.ts'

/** How long a state machine stays highlighted after a change, in milliseconds of playback. */
export const CHANGE_LIFETIME_MS = 1800
/** The parts of an event's animation in which the arrow appears and grows, and the state machine lights up. */
const PHASES = {
  appear: [0.3, 0.45],
  /** The value changes when the arrow arrives. */
  grow: [0.3, 0.75],
  highlight: [0.6, 0.85],
} as const satisfies Record<string, Phase>
/** The most keys that a state machine or a snapshot lists. */
const MAX_KEYS = 6
/** The greatest font size of the values, and the distance between their lines, in ems. */
const VALUE_EM = { fontSize: 1.15, lineHeight: 1.15 } as const
const ARROWHEAD_EM = 0.4
/** The space around the values and at each end of the arrow, in CSS pixels. */
const PADDING_PX = 4
/** The least space above and below the values, if they take several lines of the smallest font. */
const MIN_PADDING_PX = 1

type Store = ServerViewModel['store']

/** The box at the end of a row that shows the server's key-value store. */
export interface StateMachineBox {
  readonly box: Box
  /** All keys and values, or `null` while the server is down. */
  readonly store: Store | null
  /** The lines that are drawn. If they leave out a key or a part of a value, they end with an ellipsis. */
  readonly texts: readonly TextShape[]
  /** How strongly the box is highlighted, from 0 to 1. It is 1 just after a change. */
  readonly highlight: number
}

/** Returns the box of a server's state machine, or `null` if the layout leaves them out. */
export function machineBox(layout: LogsLayout, server: number): Box | null {
  const { stateMachines } = layout.columns
  const { y, height } = rowOf(layout, server)
  return stateMachines && { ...stateMachines, y, height }
}

/** Builds a server's state machine, or returns `null` if the layout leaves them out. */
export function buildStateMachine(layout: LogsLayout, server: ServerViewModel): StateMachineBox | null {
  const { timing } = layout
  const box = machineBox(layout, server.id)
  if (box === null) return null
  if (server.state === 'down') return { box, store: null, texts: [], highlight: 0 }
  const change = findLastChange(layout, server)
  const isApplied = change === undefined || timing.transitionOf(change.record, PHASES.grow) === 1
  const store = isApplied ? server.store : getStoreBeforeEvent(layout.frame, server)
  const highlight =
    change === undefined ? 0 : change.opacity * timing.transitionOf(change.record, PHASES.highlight)
  return { box, store, texts: placeValues(layout, box, sortByLastWrite(store, server)), highlight }
}

/** Builds the arrow from the entry being applied to the state machine, unless later entries are in its path. */
export function buildApplyArrow(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { columns, timing, fontSize, minFontSize } = layout
  const change = findLastChange(layout, server)
  if (columns.stateMachines === null || change === undefined || server.state === 'down') return []
  const { record, index } = change
  // If the same event also erases entries, the user should look at those instead.
  if (layout.losses.some((loss) => loss.record.event === record.event)) return []
  const opacity = getArrowOpacity(layout, server, change)

  const cell = cellBox(layout, rowOf(layout, server.id), index)
  const start = rightOf(cell) + PADDING_PX
  const end = columns.stateMachines.x - PADDING_PX
  if (opacity === 0 || !isInView(columns, index) || end - start < fontSize) return []

  const growth = timing.transitionOf(record, PHASES.grow)
  const { y } = centerOf(cell)
  const headSize = ARROWHEAD_EM * fontSize
  const shaft = `M${start} ${y}H${lerp(start + headSize, end, growth)}`
  const arrowhead = `m${-headSize} ${-headSize}l${headSize} ${headSize}l${-headSize} ${headSize}`
  const arrow: Shape = pathShape('arrow', shaft + arrowhead, { opacity })

  const isSnapshotLoad = record.fact.kind === 'SnapshotInstalled'
  // Unlike `logStages`, `stages` also covers a client's command.
  const isShowingOneRule = timing.stages.length > 0
  const hasLabel = isSnapshotLoad || server.role === 'leader' || isShowingOneRule
  if (!hasLabel) return [arrow]
  const height = Math.min(fontSize, cell.height / 2 - PADDING_PX)
  const labelBox = { x: start, y: y - PADDING_PX - height, width: end - start - headSize, height }
  const style = { fontSize, minFontSize, style: 'note', opacity: opacity * growth } as const
  return [arrow, ...fitTextIn([isSnapshotLoad ? t('load its state') : t('apply')], labelBox, style)]
}

/** The arrow is hidden while the drawings of a log repair have at least this opacity. */
const HIDING_REPAIR_OPACITY = 0.5

/** Returns the arrow's opacity. It fades in with the change, and is hidden while something lies in its path. */
function getArrowOpacity(layout: LogsLayout, server: ServerViewModel, change: StateChange): number {
  const { timing } = layout
  const fadeIn = timing.transitionOf(change.record, PHASES.appear)
  // What a repair's stages before `apply` draw, such as crossed-out entries, may lie in the arrow's path.
  const repairOpacity = sum(timing.logStages, (stage) => (stage.kind === 'apply' ? 0 : stage.opacity))
  const clearOfRepair = Math.max(0, 1 - repairOpacity / HIDING_REPAIR_OPACITY)
  return change.opacity * fadeIn * clearOfRepair * fadeForLaterEntries(layout, server, change)
}

/** A change to a state machine. */
interface StateChange {
  readonly record: FactRecord
  /** The index of the last write that was applied, or the last index of the snapshot that was loaded. */
  readonly index: number
  /** The opacity of the arrow and the highlight that show the change. */
  readonly opacity: number
}

/** Finds the latest change to a server's state machine among the recent facts. */
function findLastChange({ timing }: LogsLayout, server: ServerViewModel): StateChange | undefined {
  for (const record of timing.facts.toReversed()) {
    const index = findAppliedIndex(record, server, timing)
    if (index === undefined) continue
    // A lesson step can emphasize some servers. Changes on the other servers are then not pointed out.
    const isUnemphasized = timing.isLeftOut({ server: server.id })
    // The arrow and the highlight fade when their lifetime ends, or when the user steps to the next caption.
    const opacity = isUnemphasized
      ? 0
      : timing.stageOpacityOf(record, CHANGE_LIFETIME_MS) * timing.opacityUntilNextCaption(record)
    return { record, index, opacity }
  }
  return undefined
}

/** Returns the last index that a fact applies to a server's store, or `undefined` if it applies no write. */
export function findAppliedIndex(
  { fact }: FactRecord,
  server: ServerViewModel,
  timing: SceneTiming,
): number | undefined {
  if (!('server' in fact) || fact.server !== server.id) return undefined
  // `partial` marks a deliberate bug, in which the server does not load all of the snapshot's state.
  if (fact.kind === 'SnapshotInstalled')
    return fact.partial === undefined ? fact.lastIncludedIndex : undefined
  if (fact.kind !== 'Committed' && fact.kind !== 'CommitLearned') return undefined
  return server.entries
    .filter(({ index, command }) => index >= fact.first && index <= fact.last && isKeyValueWrite(command))
    .findLast((entry) => !timing.isSkipped(server, entry))?.index
}

/** Returns a factor for the arrow's opacity: 1 if the applied entry is the last, and 0 once another follows it. */
function fadeForLaterEntries(
  { timing }: LogsLayout,
  { id, lastIndex }: ServerViewModel,
  { record, index }: StateChange,
): number {
  if (index === lastIndex) return 1
  const laterAppend = timing.facts.find(({ fact, event }) => {
    if (event <= record.event) return false
    if (fact.kind === 'EntriesAppended') return fact.server === id && fact.first === index + 1
    return isLeaderAppend(fact) && fact.server === id && fact.index === index + 1
  })
  // The next entry was not appended after the change, so it has been in the arrow's path from the start.
  if (laterAppend === undefined) return 0
  // The old arrow is gone by the time that a new one could appear.
  const [newArrowStart] = PHASES.appear
  return 1 - timing.transitionOf(laterAppend, [0, newArrowStart])
}

/** Puts the most recently written keys first, because only a few may fit. */
function sortByLastWrite(store: Store, { entries, lastApplied }: ServerViewModel): Store {
  if (store.length < 2) return store
  const writtenAt = new Map<string, number>()
  for (const { index, command } of entries)
    if (index <= lastApplied && isKeyValueWrite(command)) writtenAt.set(command.key, index)
  return store.toSorted(([a], [b]) => (writtenAt.get(b) ?? 0) - (writtenAt.get(a) ?? 0))
}

/**
 * Lists the ways to write a store as a list of items, fullest first. Each keeps the store's first few keys,
 * sorts those alphabetically, and ends with an ellipsis if it leaves any out. For two keys, the result is
 * `[['x = 1', 'y = 2'], ['x=1', 'y=2'], ['x = 1', '…'], ['x=1', '…']]`.
 */
export function listStoreAbbreviations(store: Store): string[][] {
  const maxKeyCount = Math.min(store.length, MAX_KEYS)
  return range(maxKeyCount, 0, -1).flatMap((keyCount) => {
    const pairs = store.slice(0, keyCount)
    const sorted = pairs.toSorted(([a], [b]) => (a < b ? -1 : 1))
    const more = pairs.length < store.length ? ['…'] : []
    return [' = ', '='].map((sign) => [...sorted.map((pair) => pair.join(sign)), ...more])
  })
}

/** Writes as much of a store as fits into `box`, on the number of lines that allows the largest font. */
function placeValues(
  { fontSize: ordinarySize, minFontSize }: LogsLayout,
  box: Box,
  store: Store,
): TextShape[] {
  const width = box.width - 2 * PADDING_PX
  const maxTextHeight = box.height - 2 * MIN_PADDING_PX
  const maxLines = Math.max(1, Math.floor(maxTextHeight / (VALUE_EM.lineHeight * minFontSize)))
  const maxFontSize = VALUE_EM.fontSize * ordinarySize
  // The padding above and below the text is half of that at its sides.
  const paddedHeight = box.height - PADDING_PX
  const chooseFontSize = (lines: readonly string[]) => {
    // Only the width can push the font below its minimum. The height limits the number of lines instead.
    const sizeForHeight = Math.max(minFontSize, paddedHeight / (VALUE_EM.lineHeight * lines.length))
    const sizesForWidth = lines.map((line) => width / estimateLabelWidth(line, 1))
    return Math.min(maxFontSize, sizeForHeight, ...sizesForWidth)
  }
  const place = (lines: readonly string[], fontSize: number) =>
    lines.map((line, i) => {
      const { x, y } = centerOf(box)
      const offset = (i - (lines.length - 1) / 2) * VALUE_EM.lineHeight * fontSize
      return textShape(line, { x, y: y + offset }, { fontSize, style: 'strong' })
    })
  const abbreviations = listStoreAbbreviations(store)
  for (const items of abbreviations) {
    const wrappings = range(Math.min(maxLines, items.length)).map((i) => wrap(items, i + 1))
    const best = greatest(wrappings, chooseFontSize)
    if (best !== undefined && chooseFontSize(best) >= minFontSize) return place(best, chooseFontSize(best))
  }
  const shortest = abbreviations.at(-1)
  return shortest === undefined
    ? []
    : place([truncateLabel(shortest.join(', '), minFontSize, width)], minFontSize)
}

/** Distributes items evenly over at most `lineCount` lines. */
function wrap(items: readonly string[], lineCount: number): string[] {
  const perLine = Math.ceil(items.length / lineCount)
  return range(0, items.length, perLine).map((start) => items.slice(start, start + perLine).join(', '))
}
