import { useEffect } from 'react'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useLessonState } from '../../hooks/use-lesson-state.ts'
import { mayNeedReset } from './attempt-moves.ts'

/** What the buttons of a goal can tell its player to do. */
type GoalClockCommand = 'play' | 'pause' | 'reset'

/** The state and the controls of an attempt at a goal. */
interface GoalClock {
  readonly playing: boolean
  /** Whether the attempt may be at a dead end. */
  readonly suggestsReset: boolean
  readonly execute: (command: GoalClockCommand) => void
}

/** Returns the clock of the current goal. The run's goal player takes over from then on. */
export function useGoalClock(): GoalClock {
  const run = useRun()
  useEffect(() => void getGoalPlayer(run), [run])
  const playing = useRunState((state) => state.playing)
  const moveCount = useRunState(({ undoable }) => undoable.length)
  const suggestsReset = useLessonState((state) => mayNeedReset(state, moveCount))
  return { playing, suggestsReset, execute: (command) => getGoalPlayer(run)[command]() }
}
