import { ChevronLeft, ChevronRight, MonitorOff } from 'lucide-react'
import type { CommandId } from '../../../services/commands/command.ts'
import { CommandButton } from '../../../ui/components/CommandButton.tsx'
import { useKeyboardCommands } from '../../../ui/keyboard/use-commands.ts'
import type { PresentationStatus, PresenterCommand } from './channel.ts'

/** Remote controls for the audience window. */
export function SpeakerControls({
  status,
  send,
}: {
  status: PresentationStatus
  send: (command: PresenterCommand) => void
}) {
  // These run in the audience's window. All other commands act on the cluster in this one.
  const remote = (id: CommandId) => ({ id, run: () => send({ kind: 'command', id }) })
  useKeyboardCommands({
    bindings: [
      { ...remote('presentation.next'), keys: ['PageDown', 'ArrowRight', 'Shift+ArrowRight', 'Space'] },
      { ...remote('presentation.back'), keys: ['PageUp', 'ArrowLeft', 'Shift+ArrowLeft'] },
      remote('presentation.blank'),
    ],
  })
  const { stop, stops, isBlank, isAway, isAnswered, question } = status
  return (
    <footer className="speaker-controls">
      <CommandButton command="presentation.back">
        <ChevronLeft aria-hidden="true" /> {isAway ? 'Back to the lecture' : 'Back'}
      </CommandButton>
      <CommandButton command="presentation.next" variant="primary">
        {question !== '' && !isAnswered && !isAway ? 'Answer' : 'Next'} <ChevronRight aria-hidden="true" />
      </CommandButton>
      <CommandButton command="presentation.blank" aria-pressed={isBlank}>
        <MonitorOff aria-hidden="true" /> Blank the screen
      </CommandButton>
      <label>
        Stop{' '}
        <select
          value={stop}
          onChange={({ currentTarget }) => send({ kind: 'stop', stop: Number(currentTarget.value) })}
        >
          {Array.from({ length: stops }, (_, i) => (
            <option key={i} value={i + 1}>
              {i + 1}
            </option>
          ))}
        </select>{' '}
        of {stops}
      </label>
    </footer>
  )
}
