import { createStore } from 'zustand/vanilla'
import type { Challenge } from '../../../content/lessons/challenges.ts'
import { memoizePerRun, type Run } from '../../../engine/client/run/run.ts'
import { setPlaying } from '../../../services/actions/navigate.ts'
import { openScenario } from '../../../services/persistence/current.ts'
import { markCourseItemDone } from '../../../services/persistence/progress.ts'
import { GOALS } from './goals.ts'

/** The user's progress on the active challenge. `challenge` is `null` if there is none. */
export interface Attempt {
  readonly challenge: Challenge | null
  readonly isSolved: boolean
  /** How many hints have been shown. */
  readonly hints: number
}

const NONE: Attempt = { challenge: null, isSolved: false, hints: 0 }

/**
 * Returns a run's challenge store, which checks the goal after every state change and records a solved
 * challenge.
 */
export const attemptOf = memoizePerRun((run) => {
  const attempt = createStore<Attempt>()(() => NONE)
  run.state.subscribe(({ frame, scenario }) => {
    const { challenge, isSolved } = attempt.getState()
    if (challenge === null) return
    // Opening another scenario ends the challenge.
    if (scenario.name !== challenge.scenario.name) return attempt.setState(NONE)
    if (isSolved || frame === null || !run.isCurrentFrame(frame)) return
    const isReached = GOALS[challenge.id]?.({ frame, facts: run.records.facts, script: scenario.script })
    if (isReached !== true) return
    attempt.setState({ isSolved: true })
    markCourseItemDone(challenge.id)
  })
  return attempt
})

/** Opens a challenge's scenario and starts playback. Edits to the previous scenario stay saved. */
export function tryChallenge(run: Run, challenge: Challenge): void {
  void openScenario(run, challenge.scenario)
  attemptOf(run).setState({ challenge, isSolved: false, hints: 0 })
  setPlaying(run, true)
}

export const showHint = (run: Run): void => attemptOf(run).setState(({ hints }) => ({ hints: hints + 1 }))

export const leaveChallenge = (run: Run): void => attemptOf(run).setState(NONE)
