import { t } from '#core/i18n/translate.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Box, estimateLabelWidth, lerp, truncateLabel } from '../../scene/geometry.ts'
import { isLeaderAppend } from './backlogs.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { centerOf, rightOf, type Shape, type TextShape, textShape } from './shapes.ts'

/** How long a state machine stays highlighted after a change, in milliseconds of viewing time. */
export const CHANGE_LIFETIME_MS = 1800
/** The part of a transition in which the apply arrow grows. The value changes when it arrives. */
const APPLY_PHASE = [0.3, 0.75] as const

type Store = ServerViewModel['store']

/** The box at the end of a row that shows the server's key-value store. */
export interface StateMachineBox {
  readonly box: Box
  /** All keys and values, or `null` while the server is down. `texts` shows as many as fit. */
  readonly store: Store | null
  readonly texts: readonly TextShape[]
  /** From 0 to 1. It is 1 just after a change. */
  readonly highlight: number
}

/** Returns the box of a server's state machine, or `null` if the layout leaves them out. */
export function machineBox(layout: LogsLayout, server: number): Box | null {
  const { machines } = layout.columns
  const row = rowOf(layout, server)
  const height = Math.min(row.height, Math.max(0.88 * row.height, 2.6 * layout.minFontSize))
  return machines && { ...machines, y: row.y + (row.height - height) / 2, height }
}

/** Builds a server's state machine, or returns `null` if the layout leaves them out. */
export function buildStateMachine(layout: LogsLayout, server: ServerViewModel): StateMachineBox | null {
  const { timing } = layout
  const box = machineBox(layout, server.id)
  if (box === null) return null
  if (server.state === 'down')
    return { box, store: null, texts: describeLoss(layout, server, box), highlight: 0 }
  const record = findLastApply(layout, server)
  const isApplied = record === undefined || timing.transitionOf(record, ...APPLY_PHASE) === 1
  const store = isApplied ? server.store : undoLastChanges(layout, server)
  const highlight =
    record === undefined
      ? 0
      : timing.transitionOf(record, 0.6, 0.85) * timing.opacityOf(record, CHANGE_LIFETIME_MS)
  return { box, store, texts: placeValues(layout, box, sortByLastWrite(store, server)), highlight }
}

/** Builds the arrow from a log to its state machine, while a change is being applied. */
export function buildApplyArrow(layout: LogsLayout, server: ServerViewModel): Shape[] {
  const { columns, timing, fontSize } = layout
  const record = findLastApply(layout, server)
  if (columns.machines === null || record === undefined || server.state === 'down') return []
  const row = rowOf(layout, server.id)
  const growth = timing.transitionOf(record, ...APPLY_PHASE)
  const hasErased = layout.erasures.some((erasure) => erasure.record.event === record.event)
  const opacity =
    Math.min(1, 4 * growth) *
    timing.opacityOf(record, CHANGE_LIFETIME_MS) *
    (hasErased ? timing.transitionOf(record, 0.8, 1) : 1) *
    measureLogEnd(layout, server, record)
  const start = Math.max(columns.left, rightOf(cellBox(layout, row, server.lastIndex))) + 4
  const end = columns.machines.x - 4
  if (opacity === 0 || server.lastIndex < columns.first || end - start < fontSize) return []
  const { y } = centerOf(cellBox(layout, row, 1))
  const head = 0.4 * fontSize
  const d = `M${start} ${y}H${lerp(start + head, end, growth)}m${-head} ${-head}l${head} ${head}l${-head} ${head}`
  const arrow: Shape = { kind: 'path', style: 'arrow', d, opacity }
  const anchor = { x: (start + end) / 2, y: y - 0.8 * fontSize, align: 'center' } as const
  const isLoad = record.fact.kind === 'SnapshotInstalled'
  const label = textShape(isLoad ? t('load its state') : t('apply'), anchor, {
    fontSize,
    style: 'note',
    opacity: opacity * growth,
  })
  const fits =
    (isLoad || server.role === 'leader') &&
    label.box.width + 2 * head < end - start &&
    row.height >= 2.2 * fontSize
  return fits ? [arrow, label] : [arrow]
}

/**
 * Returns 1 while what `record` applied is the end of the log, and falls to 0 once the log grows. The arrow starts
 * at the end of the log, so it would be misleading behind entries that are still waiting.
 */
function measureLogEnd(
  { timing }: LogsLayout,
  { id, lastIndex }: ServerViewModel,
  record: FactRecord,
): number {
  const { fact: change } = record
  const applied =
    'lastIncludedIndex' in change ? change.lastIncludedIndex : 'last' in change ? change.last : 0
  if (applied === lastIndex) return 1
  const growth = timing.facts.find(
    ({ fact, event }) =>
      event > record.event &&
      (fact.kind === 'EntriesAppended' || isLeaderAppend(fact)) &&
      fact.server === id &&
      (fact.kind === 'EntriesAppended' ? fact.first : fact.index) === applied + 1,
  )
  return growth === undefined ? 0 : timing.opacityOf(growth, 0)
}

/** Finds the latest fact in which a server applied a write or loaded a snapshot. */
function findLastApply({ timing }: LogsLayout, { id, entries }: ServerViewModel): FactRecord | undefined {
  return timing.facts.findLast(({ fact }) => {
    if (fact.kind === 'SnapshotInstalled') return fact.server === id && fact.partial === undefined
    if ((fact.kind !== 'Committed' && fact.kind !== 'CommitLearned') || fact.server !== id) return false
    return entries.some(
      ({ index, command }) => index >= fact.first && index <= fact.last && isKeyValueWrite(command),
    )
  })
}

function undoLastChanges({ frame }: LogsLayout, { id, store }: ServerViewModel): Store {
  const values = new Map(store)
  for (const change of frame.changes) {
    if (change.server !== id || change.name !== 'store') continue
    if (change.before === null) values.delete(change.key)
    else values.set(change.key, change.before)
  }
  return [...values]
}

/** Puts the most recently written keys first, because only a few may fit. */
function sortByLastWrite(store: Store, { entries, lastApplied }: ServerViewModel): Store {
  if (store.length < 2) return store
  const writtenAt = new Map<string, number>()
  for (const { index, command } of entries)
    if (index <= lastApplied && isKeyValueWrite(command)) writtenAt.set(command.key, index)
  return store.toSorted(([a], [b]) => (writtenAt.get(b) ?? 0) - (writtenAt.get(a) ?? 0))
}

function placeValues({ fontSize: preferred, minFontSize }: LogsLayout, box: Box, store: Store): TextShape[] {
  if (box.height < minFontSize + 2) return []
  const maxColumns = box.width >= 8 * minFontSize ? 2 : 1
  const maxLines = box.height >= 2.5 * minFontSize ? 2 : 1
  const shown = store.slice(0, maxColumns * maxLines).toSorted(([a], [b]) => (a < b ? -1 : 1))
  const columns = Math.min(maxColumns, shown.length)
  const lines = Math.ceil(shown.length / maxColumns)
  const width = (box.width - 6) / columns
  const texts = shown.map(([key, value]) => `${key} = ${value}`)
  const widestEm = Math.max(...texts.map((text) => estimateLabelWidth(text, 1)))
  const fontSize = Math.max(
    minFontSize,
    Math.min(1.15 * preferred, box.height / (1.25 * lines), width / widestEm),
  )
  return texts.map((text, i) => {
    const x = box.x + 3 + ((i % columns) + 0.5) * width
    const y = centerOf(box).y + (Math.floor(i / columns) - (lines - 1) / 2) * 1.15 * fontSize
    const fitted = estimateLabelWidth(text, fontSize) > width + 0.01 ? text.replace(' = ', '=') : text
    return textShape(
      truncateLabel(fitted, fontSize, width),
      { x, y, align: 'center' },
      { fontSize, style: 'strong' },
    )
  })
}

/** Says that a crash has emptied a state machine, unless it was already empty. */
function describeLoss({ minFontSize: fontSize }: LogsLayout, server: ServerViewModel, box: Box): TextShape[] {
  if (!server.hasLostValues) return []
  const text = [t('values lost'), t('lost')].find((one) => estimateLabelWidth(one, fontSize) < box.width)
  if (text === undefined || box.height < fontSize + 2) return []
  return [textShape(text, { ...centerOf(box), align: 'center' }, { fontSize, style: 'note' })]
}
