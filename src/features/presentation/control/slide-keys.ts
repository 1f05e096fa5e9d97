import type { ViewCommandHandler } from '#services/commands/command.ts'

interface SlideNavigation {
  readonly next: () => void
  readonly back: () => void
  readonly hasSteps: () => boolean
  /** Whether the presenter has changed the slide's run. Space then pauses and plays it. */
  readonly hasLeftLesson: () => boolean
}

/** Returns the bindings with which the arrows and Space change slides in both windows. Otherwise they control playback. */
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
