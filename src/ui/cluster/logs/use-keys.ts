import { type KeyboardEvent, useState } from 'react'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { useRun } from '../../hooks/run-context.ts'
import { activateLogCell, findLogCellAfterKey, type LogCellPosition } from './places.ts'

/**
 * Tracks the focused log cell and returns the grid's key handler. Focus starts at index `firstShown`;
 * `reveal` must scroll a cell into view.
 */
export function useLogKeyboardNavigation(
  servers: readonly ServerFrame[],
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
      const cell = findLogCellAfterKey(event.key, from, active === null, servers)
      if (cell === null) return
      setActive(cell)
      reveal(cell)
    }
    event.preventDefault()
    event.stopPropagation()
  }
  const entries = active === null ? [] : (servers[active.server - 1]?.entries ?? [])
  return { active, isActiveHere: entries.some(({ index }) => index === active?.index), onKey }
}
