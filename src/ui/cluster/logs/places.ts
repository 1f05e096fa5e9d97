import type { CSSProperties, MouseEvent } from 'react'
import { logIndex, serverId } from '../../../core/base/ids.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { seekToEntryOrigin } from '../../../services/actions/navigate.ts'
import { toggleStepHighlight } from '../../../services/tour/stops.ts'
import { registeredFeatures } from '../../extensions/registry.ts'

/** One server's entry at one index. */
export interface LogCellPosition {
  readonly server: number
  readonly index: number
}

/** The cell's element, so that the grid can point at it. */
export const logCellElementId = (server: number, index: number): string => `log-${server}-${index}`

/** The style of something that stands so many CSS pixels from the beginning of its row. */
export const logOffsetStyle = (x: number) => ({ '--logs-x': `${x}px` }) as CSSProperties

/** The entry whose cell was clicked; `null` beside the cells. */
export function findClickedLogCell(event: MouseEvent): LogCellPosition | null {
  const cell = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-index]') : null
  if (cell === null) return null
  return { server: Number(cell.dataset['server']), index: Number(cell.dataset['index']) }
}

/** Goes to the moment at which a server got an entry; or has the open stop point at it, or asks about it. */
export function activateLogCell(
  run: Run,
  servers: readonly ServerFrame[],
  { server, index }: LogCellPosition,
): void {
  if (run.state.getState().tool === 'point')
    return toggleStepHighlight(run, { kind: 'entry', server: serverId(server), index: logIndex(index) })
  const entry = servers[server - 1]?.entries.find((one) => one.index === index)
  if (entry !== undefined && registeredFeatures().some((feature) => feature.onLogEntryClick?.(run, entry)))
    return
  const isSnapshot = index === servers[server - 1]?.snapshot?.lastIncludedIndex
  const what = isSnapshot ? 'its snapshot' : `entry ${index}`
  void seekToEntryOrigin(run, serverId(server), logIndex(index), what)
}

/** Where a key takes the keyboard's place; the first key only brings it there. `null` for other keys. */
export function findLogCellAfterKey(
  key: string,
  { server, index }: LogCellPosition,
  isFirstKey: boolean,
  servers: readonly ServerFrame[],
): LogCellPosition | null {
  const by = isFirstKey ? 0 : 1
  const clampToLog = (row: number, at: number): LogCellPosition | null => {
    const target = servers[Math.max(1, Math.min(servers.length, row)) - 1]
    if (target === undefined) return null
    // What is compacted is one cell, its last.
    const first = target.snapshot?.lastIncludedIndex ?? 1
    return { server: target.id, index: Math.max(first, Math.min(target.lastIndex, at)) }
  }
  switch (key) {
    case 'ArrowLeft':
      return clampToLog(server, index - by)
    case 'ArrowRight':
      return clampToLog(server, index + by)
    case 'ArrowUp':
      return clampToLog(server - by, index)
    case 'ArrowDown':
      return clampToLog(server + by, index)
    case 'Home':
      return clampToLog(server, 1)
    case 'End':
      return clampToLog(server, Infinity)
    default:
      return null
  }
}
