import { ChevronLeft, ChevronRight, Pause, Play, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { CommandButton } from '../components/CommandButton.tsx'
import { useRunState } from '../hooks/run-context.ts'

interface Props {
  /** What the way on is called. */
  readonly wayOn?: string
  /** What else the lecturer can do. */
  readonly children?: ReactNode
}

/** The buttons of present mode, which are for the lecturer alone. */
export function HallWays({ wayOn = 'Next', children }: Props) {
  const playing = useRunState((state) => state.playing)
  return (
    <div className="hall-ways">
      <CommandButton command="presentation.back" look="quiet" label="Back">
        <ChevronLeft aria-hidden="true" />
      </CommandButton>
      <CommandButton command="time.play" hideShortcut look="quiet" label={playing ? 'Pause' : 'Play'}>
        {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
      </CommandButton>
      <CommandButton command="presentation.next" look="quiet" label={wayOn}>
        <ChevronRight aria-hidden="true" />
      </CommandButton>
      {children}
      <CommandButton command="presentation.toggle" look="quiet" label="Leave present mode">
        <X aria-hidden="true" />
      </CommandButton>
    </div>
  )
}
