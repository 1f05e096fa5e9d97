// Mouse and keyboard input for the grid of logs, which has a row for each server and a cell for each entry. Clicking a
// name selects the server, and clicking a cell seeks to when the server got that entry. The arrow keys move the active
// cell. The DOM focus stays on the grid, which points to that cell with `aria-activedescendant`.

import { type KeyboardEvent, type MouseEvent, useState } from 'react'
import { clamp } from '#core/base/clamp.ts'
import { logIndex, serverId } from '#core/base/ids.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { seekToLogEntryAppend } from '#services/actions/playback.ts'
import { pickHighlight, selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { listFeatureModules } from '../../components/extensions/registry.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { type LogCellPosition, logCellElementId, NAME_COLUMN } from './cell-position.ts'
import type { LogsScene } from './scene/logs-scene.ts'

/**
 * Returns the props of `LogsDrawing` that let the user click its cells and names, and move between the cells
 * with the keyboard.
 * @param scene What is drawn, or `null` if nothing is.
 * @param scrollTo Scrolls so that the given number of columns is hidden on the left.
 */
export function useLogInteractions(
  scene: LogsScene | null,
  idPrefix: string,
  scrollTo: (offset: number) => void,
) {
  const run = useRun()
  const [activeCell, setActiveCell] = useState<LogCellPosition | null>(null)
  if (scene === null) return {}
  const servers = scene.rows.map(({ server }) => server)
  const { firstVisibleIndex, lastVisibleIndex, visibleCount } = scene.columns

  const activateTarget = ({ target }: MouseEvent | KeyboardEvent) => {
    const { server, index = NAME_COLUMN } =
      (target as Element).closest<SVGElement>('[data-server]')?.dataset ?? {}
    if (server !== undefined) activateLogCell(run, servers, { server: Number(server), index: Number(index) })
  }
  const onClick = (event: MouseEvent) => {
    // After a click with a pointer, give up the focus, so that the arrow keys still control playback or the slides.
    const isFromPointer = event.detail > 0
    if (isFromPointer) (event.target as Element).closest<SVGElement>(':focus')?.blur()
    activateTarget(event)
  }
  /** Returns whether the key activated something: a button that has the focus, or else the active cell. */
  const activateByKey = (event: KeyboardEvent): boolean => {
    const { key } = event
    if (isOnButton(event) && (key === 'Enter' || key === ' ')) {
      activateTarget(event)
      return true
    }
    if (key === 'Enter' && activeCell !== null) {
      activateLogCell(run, servers, activeCell)
      return true
    }
    return false
  }
  /** Returns whether the key moved to a cell, which is then scrolled into view. */
  const moveByKey = (event: KeyboardEvent): boolean => {
    if (isOnButton(event)) return false
    const start = activeCell ?? { server: 1, index: firstVisibleIndex }
    const cell = findLogCellForKeyPress(event.key, start, activeCell === null, servers)
    if (cell === null) return false
    setActiveCell(cell)
    const margin = event.key === 'End' ? COLUMNS_AFTER_END : 0
    if (cell.index < firstVisibleIndex) scrollTo(Math.max(0, cell.index - 1))
    else if (cell.index > lastVisibleIndex) scrollTo(cell.index - visibleCount + margin)
    return true
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const isHandled = activateByKey(event) || moveByKey(event)
    if (!isHandled) return
    event.preventDefault()
    event.stopPropagation()
  }
  const activeId =
    activeCell !== null && isDrawn(scene, activeCell) ? idPrefix + logCellElementId(activeCell) : undefined
  return { tabIndex: 0, 'aria-activedescendant': activeId, activeCell, onClick, onKeyDown }
}

/** How many columns the End key brings into view after the last entry. */
const COLUMNS_AFTER_END = 2

/** Whether a button in the grid has the focus, such as a server's name. For a cell, the grid itself has it. */
const isOnButton = ({ target, currentTarget }: KeyboardEvent): boolean => target !== currentTarget

function isDrawn({ rows }: LogsScene, { server, index }: LogCellPosition): boolean {
  if (index === NAME_COLUMN) return server <= rows.length
  const { snapshot, cells = [] } = rows[server - 1] ?? {}
  return index === snapshot?.snapshot.lastCompactedIndex || cells.some(({ entry }) => entry.index === index)
}

/**
 * Handles a click or Enter on a log cell. By default, seeks to the time when the server got that entry. The lesson
 * editor, while its user picks what to highlight, or a feature module can take the click instead. A name selects its
 * server.
 */
function activateLogCell(
  run: Run,
  servers: readonly ServerViewModel[],
  { server, index }: LogCellPosition,
): void {
  if (index === NAME_COLUMN) {
    selectAndOpenSidePanel(run, { kind: 'server', server: serverId(server) })
    return
  }
  if (pickHighlight(run, { kind: 'entry', server: serverId(server), index: logIndex(index) })) return
  const entry = servers[server - 1]?.entries.find((item) => item.index === index)
  const isHandledByFeature =
    entry !== undefined && listFeatureModules().some((feature) => feature.onLogEntryClick?.(run, entry))
  if (isHandledByFeature) return
  const isSnapshot = index === servers[server - 1]?.snapshot?.lastCompactedIndex
  const description = isSnapshot ? t('its snapshot') : t('entry {index}', { index: displayIndex(index) })
  void seekToLogEntryAppend(run, serverId(server), logIndex(index), description)
}

/**
 * Returns the log cell to focus after a key press, or `null` if the key does not navigate.
 * @param isFirstKey Whether no cell has focus yet. If so, arrow keys focus the starting cell.
 */
export function findLogCellForKeyPress(
  key: string,
  { server, index }: LogCellPosition,
  isFirstKey: boolean,
  servers: readonly ServerViewModel[],
): LogCellPosition | null {
  const distance = isFirstKey ? 0 : 1
  const clampToLog = (wantedServer: number, wantedIndex: number): LogCellPosition | null => {
    const target = servers[clamp(wantedServer, 1, servers.length) - 1]
    if (target === undefined) return null
    // An empty log has no cell to stop at, so its name stands in, which says that it has no entries.
    if (target.lastIndex === 0) return { server: target.id, index: NAME_COLUMN }
    // A snapshot is a single cell at the last compacted index.
    const first = Math.max(1, target.snapshot?.lastCompactedIndex ?? 1)
    return { server: target.id, index: clamp(wantedIndex, first, target.lastIndex) }
  }
  switch (key) {
    case 'ArrowLeft':
      return clampToLog(server, index - distance)
    case 'ArrowRight':
      return clampToLog(server, index + distance)
    case 'ArrowUp':
      return clampToLog(server - distance, index)
    case 'ArrowDown':
      return clampToLog(server + distance, index)
    case 'Home':
      return clampToLog(server, 1)
    case 'End':
      return clampToLog(server, Infinity)
    default:
      return null
  }
}
