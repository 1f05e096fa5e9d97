import { ChevronLeft, ChevronRight } from 'lucide-react'
import { formatShortcut } from '#services/commands/keys.ts'
import { Button } from '../../components/Button.tsx'
import { executeUiCommand, findUiCommand } from '../../components/extensions/command-table.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { getStepCommand, usePrefersSingleEvents } from './step-commands.ts'

interface Props {
  /** 1 for forward, −1 for back. */
  readonly direction: 1 | -1
  /** Set where the arrow keys do something else, such as moving through a lesson. */
  readonly hideShortcut?: boolean
}

/**
 * The ‹ or › button, which moves through a run as in a debugger: either to the adjacent caption or by a single
 * simulation event. Its label says which of the two a click does, and Shift-click does the other.
 */
export function StepButton({ direction, hideShortcut = false }: Props) {
  const run = useRun()
  const isByEvent = usePrefersSingleEvents()
  const canMove = useRunState(({ frame }) => {
    if (frame === null) return false
    if (direction === -1) return frame.eventCount > 0
    const hasNextEvent = frame.end === null && frame.nextEventAt < Infinity
    // In a comparison, time can also pass while the other run continues.
    return hasNextEvent || run.player.canPlayPastEnd()
  })
  return (
    <Button
      variant="quiet"
      label={findUiCommand(getStepCommand(direction, isByEvent))?.label ?? ''}
      hotkey={hideShortcut ? undefined : formatShortcut(direction === 1 ? 'ArrowRight' : 'ArrowLeft')}
      disabled={!canMove}
      onClick={({ shiftKey }) => executeUiCommand(run, getStepCommand(direction, isByEvent !== shiftKey))}
    >
      {direction === 1 ? <ChevronRight /> : <ChevronLeft />}
    </Button>
  )
}
