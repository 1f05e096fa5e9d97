import type { ViewCommandHandler } from '#services/commands/command.ts'

interface SlideNavigation {
  readonly next: () => void
  readonly back: () => void
  /** Whether there are any steps. A plain simulation can be presented without them. */
  readonly hasSteps: () => boolean
  /** Whether the presenter has changed the slide's simulation, such as by crashing a server. */
  readonly hasLeftLesson: () => boolean
}

/**
 * Returns the key bindings with which ←, → and Space change slides in present mode. While a binding is disabled, its
 * key has its usual job of controlling playback. So Space pauses and plays a simulation that the presenter has changed.
 */
export const createSlideKeyBindings = ({
  next,
  back,
  hasSteps,
  hasLeftLesson,
}: SlideNavigation): ViewCommandHandler[] => [
  { id: 'presentation.next', keys: ['ArrowRight'], enabled: hasSteps, run: next },
  { id: 'presentation.next', keys: ['Space'], enabled: () => hasSteps() && !hasLeftLesson(), run: next },
  { id: 'presentation.back', keys: ['ArrowLeft'], enabled: hasSteps, run: back },
]
