import { ChevronLeft, ChevronRight, Pause, Play, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { togglePlay } from '../../services/actions/navigate.ts'
import { stopPresenting } from '../../services/ui-state/page.ts'
import { Button } from '../components/Button.tsx'
import { useRun, useRunState } from '../hooks/run-context.ts'

interface Props {
  readonly onBack: () => void
  readonly onNext: () => void
  /** What the way on is called. */
  readonly wayOn?: string
  /** What else the lecturer can do. */
  readonly children?: ReactNode
}

/** The buttons of present mode, which are for the lecturer alone. */
export function HallWays({ onBack, onNext, wayOn = 'Next', children }: Props) {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  return (
    <div className="hall-ways">
      <Button look="quiet" label="Back" hotkey="PageUp" onClick={onBack}>
        <ChevronLeft aria-hidden="true" />
      </Button>
      <Button look="quiet" label={playing ? 'Pause' : 'Play'} onClick={() => togglePlay(run)}>
        {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
      </Button>
      <Button look="quiet" label={wayOn} hotkey="PageDown" onClick={onNext}>
        <ChevronRight aria-hidden="true" />
      </Button>
      {children}
      <Button look="quiet" label="Leave present mode" hotkey="P" onClick={stopPresenting}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}
