import { createContext, use, useEffect } from 'react'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useLessonState } from '../../hooks/use-lesson-state.ts'
import { mayNeedReset } from './attempt-moves.ts'

/** What the buttons of a goal can tell its player to do. */
export type GoalClockCommand = 'play' | 'pause' | 'reset'

/** The state and the controls of an attempt at a goal. */
export interface GoalClock {
  readonly playing: boolean
  /** Whether the attempt may be at a dead end. */
  readonly suggestsReset: boolean
  readonly execute: (command: GoalClockCommand) => void
}

/** Set where the run only mirrors an attempt that another window plays. */
export const RemoteGoalClockContext = createContext<GoalClock | null>(null)

/** Returns the clock of the current goal. Unless it is remote, the run's goal player takes over from then on. */
export function useGoalClock(): GoalClock {
  const run = useRun()
  const remote = use(RemoteGoalClockContext)
  const isRemote = remote !== null
  useEffect(() => {
    if (!isRemote) getGoalPlayer(run)
  }, [run, isRemote])
  const playing = useRunState((state) => state.playing)
  const moveCount = useRunState(({ undoable }) => undoable.length)
  const suggestsReset = useLessonState((state) => mayNeedReset(state, moveCount))
  return remote ?? { playing, suggestsReset, execute: (command) => getGoalPlayer(run)[command]() }
}
