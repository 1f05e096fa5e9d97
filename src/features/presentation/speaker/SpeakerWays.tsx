import { ChevronLeft, ChevronRight, MonitorOff } from 'lucide-react'
import { Button } from '../../../ui/components/Button.tsx'
import type { Shown, Wish } from './channel.ts'
import { useSpeakerKeys } from './use-speaker-keys.ts'

/** The hall's controls, and the way to any stop. */
export function SpeakerWays({ shown, tell }: { shown: Shown; tell: (wish: Wish) => void }) {
  useSpeakerKeys(tell)
  const { stop, stops, isBlank, isAway, isAnswered, question } = shown
  return (
    <footer className="speaker-ways">
      <Button onClick={() => tell({ kind: 'back' })} hotkey="PageUp">
        <ChevronLeft aria-hidden="true" /> {isAway ? 'Back to the lecture' : 'Back'}
      </Button>
      <Button look="primary" onClick={() => tell({ kind: 'next' })} hotkey="PageDown">
        {question !== '' && !isAnswered && !isAway ? 'Answer' : 'Next'} <ChevronRight aria-hidden="true" />
      </Button>
      <Button aria-pressed={isBlank} onClick={() => tell({ kind: 'blank' })} hotkey="B">
        <MonitorOff aria-hidden="true" /> Blank the screen
      </Button>
      <label>
        Stop{' '}
        <select
          value={stop}
          onChange={({ currentTarget }) => tell({ kind: 'stop', stop: Number(currentTarget.value) })}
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
