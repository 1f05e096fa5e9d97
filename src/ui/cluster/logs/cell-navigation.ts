import { type CSSProperties, type KeyboardEvent, type MouseEvent, useState } from 'react'
import { logIndex, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { seekToLogEntryAppend } from '#services/actions/playback.ts'
import { toggleTourStepHighlight } from '#services/tour/step-editing.ts'
import { listFeatureModules } from '../../extensions/registry.ts'
import { useRun } from '../../hooks/run-context.ts'

/**
 * Lets the user move between log cells with the keyboard.
 * @param firstShown The first visible log index, where the focus starts.
 * @param reveal Scrolls a cell into view.
 */
export function useLogKeyboardNavigation(
  servers: readonly ServerViewModel[],
  firstShown: number,
  reveal: (cell: LogCellPosition) => void,
) {
  const run = useRun()
  const [active, setActive] = useState<LogCellPosition | null>(null)
  const onKey = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || event.altKey || event.ctrlKey || event.metaKey) return
    if (event.key === 'Enter' && active !== null) activateLogCell(run, servers, active)
    else {
      const from = active ?? { server: 1, index: firstShown }
      const cell = findLogCellForKeyPress(event.key, from, active === null, servers)
      if (cell === null) return
      setActive(cell)
      reveal(cell)
    }
    event.preventDefault()
    event.stopPropagation()
  }
  const activeCellId = active === null ? undefined : findRenderedLogCellId(servers, active, firstShown)
  return { active, activeCellId, onKey }
}

/**
 * Returns the DOM ID of a log cell, or undefined if the cell is not rendered.
 * @param firstShown The first visible log index.
 */
export function findRenderedLogCellId(
  servers: readonly ServerViewModel[],
  { server, index }: LogCellPosition,
  firstShown: number,
): string | undefined {
  const row = servers[server - 1]
  const isRendered =
    index === row?.snapshot?.lastCompactedIndex
      ? index >= firstShown
      : row?.entries.some((entry) => entry.index === index)
  return isRendered ? logCellElementId(server, index) : undefined
}

/** Identifies a cell of the log matrix by server ID and log index. */
export interface LogCellPosition {
  readonly server: number
  readonly index: number
}

/** Returns the DOM ID of the log matrix cell for a server and log index. */
export const logCellElementId = (server: number, index: number): string => `log-${server}-${index}`

/** Returns the style that offsets an element `x` CSS pixels from the start of its log row. */
export const logCellOffsetStyle = (x: number) => ({ '--logs-x': `${x}px` }) as CSSProperties

/** Returns the log cell under a click, or `null` if the click missed all cells. */
export function findClickedLogCell(event: MouseEvent): LogCellPosition | null {
  const cell = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-index]') : null
  if (cell === null) return null
  return { server: Number(cell.dataset['server']), index: Number(cell.dataset['index']) }
}

/**
 * Handles a click or Enter on a log cell. By default, seeks to the moment when the server got that entry. The
 * tour editor or a feature module can override this.
 */
export function activateLogCell(
  run: Run,
  servers: readonly ServerViewModel[],
  { server, index }: LogCellPosition,
): void {
  if (run.state.getState().tool === 'point')
    return toggleTourStepHighlight(run, { kind: 'entry', server: serverId(server), index: logIndex(index) })
  const entry = servers[server - 1]?.entries.find((candidate) => candidate.index === index)
  if (entry !== undefined && listFeatureModules().some((feature) => feature.onLogEntryClick?.(run, entry)))
    return
  const isSnapshot = index === servers[server - 1]?.snapshot?.lastCompactedIndex
  const description = isSnapshot ? t('its snapshot') : t('entry {index}', { index })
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
  const clampToLog = (row: number, at: number): LogCellPosition | null => {
    const target = servers[Math.max(1, Math.min(servers.length, row)) - 1]
    if (target === undefined) return null
    // A snapshot is a single cell at the last compacted index.
    const first = Math.max(1, target.snapshot?.lastCompactedIndex ?? 1)
    return { server: target.id, index: Math.max(first, Math.min(target.lastIndex, at)) }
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
