import { createStore } from 'zustand/vanilla'
import type { Challenge } from '../../../content/lessons/challenges.ts'
import { memoizePerRun, type Run } from '../../../engine/client/run/run.ts'
import { setPlaying } from '../../../services/actions/navigate.ts'
import { openScenario } from '../../../services/persistence/current.ts'
import { markCourseItemDone } from '../../../services/persistence/progress.ts'
import { CHALLENGE_GOALS } from './goals.ts'

/** The user's progress on the active challenge. `challenge` is `null` if there is none. */
export interface ChallengeAttempt {
  readonly challenge: Challenge | null
  readonly isSolved: boolean
  /** How many hints have been shown. */
  readonly hints: number
}

const NO_ATTEMPT: ChallengeAttempt = { challenge: null, isSolved: false, hints: 0 }

/**
 * Returns a run's challenge store, which checks the goal after every state change and records a solved
 * challenge.
 */
export const getChallengeStore = memoizePerRun((run) => {
  const attempt = createStore<ChallengeAttempt>()(() => NO_ATTEMPT)
  run.state.subscribe(({ frame, scenario }) => {
    const { challenge, isSolved } = attempt.getState()
    if (challenge === null) return
    // Opening another scenario ends the challenge.
    if (scenario.name !== challenge.scenario.name) return attempt.setState(NO_ATTEMPT)
    if (isSolved || frame === null || !run.isCurrentFrame(frame)) return
    const isReached = CHALLENGE_GOALS[challenge.id]?.({
      frame,
      facts: run.records.facts,
      script: scenario.script,
    })
    if (isReached !== true) return
    attempt.setState({ isSolved: true })
    markCourseItemDone(challenge.id)
  })
  return attempt
})

/** Opens a challenge's scenario and starts playback. Edits to the previous scenario stay saved. */
export function startChallenge(run: Run, challenge: Challenge): void {
  void openScenario(run, challenge.scenario)
  getChallengeStore(run).setState({ challenge, isSolved: false, hints: 0 })
  setPlaying(run, true)
}

export const showNextChallengeHint = (run: Run): void =>
  getChallengeStore(run).setState(({ hints }) => ({ hints: hints + 1 }))

export const leaveChallenge = (run: Run): void => getChallengeStore(run).setState(NO_ATTEMPT)
