import { createStore } from 'zustand/vanilla'
import {
  type CourseChallenge,
  findAttemptedChallenge,
  hasChallengeSetup,
} from '#content/challenges/challenges.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { setPlaying } from '../actions/playback.ts'
import { saveHomeworkAnswer } from '../persistence/homework-answer.ts'
import { getChallengeAssignment, getOpenScenarioId, openScenario } from '../persistence/open-scenario.ts'
import { markCourseItemDone } from '../persistence/progress.ts'
import type { ChallengeAssignment } from '../persistence/scenario-repository.ts'
import { notifyChunkLoadError } from '../ui-state/ui-store.ts'
import type { ChallengeOutcome } from './replay.ts'

/** The challenge that the open scenario is an attempt at. `challenge` is `null` if there is none. */
interface ChallengeAttempt {
  readonly challenge: CourseChallenge | null
  /** The result at the displayed position. An attempt with `otherSetup` cannot count as a solution. */
  readonly result: ChallengeOutcome | { readonly kind: 'otherSetup' }
  /** How many hints have been shown. */
  readonly hints: number
}

const UNSOLVED = { kind: 'unsolved' } as const
const NO_ATTEMPT: ChallengeAttempt = { challenge: null, result: UNSOLVED, hints: 0 }

/** The scenarios, by ID, whose challenge the user has closed. */
const dismissedScenarioIds = new Set<string>()

/**
 * Returns the store for a run's challenge. Its contents follow from the scenario and the position, so a link or a
 * reload shows the same task and result.
 */
export const getChallengeStore = memoizePerRun((run) => {
  const attempt = createStore<ChallengeAttempt>()(() => NO_ATTEMPT)
  let replayed: Scenario | null = null
  let outcome: ChallengeOutcome = UNSOLVED

  function restart(scenario: Scenario): void {
    replayed = scenario
    outcome = UNSOLVED
    const challenge = findAttemptedChallenge(scenario)
    if (challenge === undefined || dismissedScenarioIds.has(getOpenScenarioId(run)))
      return attempt.setState(NO_ATTEMPT)
    if (challenge !== attempt.getState().challenge) attempt.setState({ challenge, hints: 0 })
    if (!hasChallengeSetup(challenge, scenario)) return attempt.setState({ result: { kind: 'otherSetup' } })
    attempt.setState({ result: UNSOLVED })
    // Loaded on demand, because the page otherwise runs the simulator only in workers.
    import('./replay.ts').then(({ replayChallenge }) => {
      if (replayed !== scenario) return
      outcome = replayChallenge(challenge, scenario.script)
      update()
    }, notifyChunkLoadError)
  }

  function update(): void {
    const { frame, scenario, edited } = run.state.getState()
    if (scenario !== replayed) restart(scenario)
    const { challenge, result: shown } = attempt.getState()
    if (challenge === null || outcome.kind === 'unsolved' || frame === null || !run.isCurrentFrame(frame))
      return
    const result = frame.events >= outcome.events ? outcome : UNSOLVED
    if (result === shown) return
    attempt.setState({ result })
    // Watching someone else's solution does not count.
    if (result.kind !== 'solved' || !edited) return
    markCourseItemDone(challenge.id)
    const assignment = getChallengeAssignment(run)
    if (assignment !== null) saveHomeworkAnswer(assignment.solutionKey, scenario.script)
  }

  run.state.subscribe(update)
  update()
  return attempt
})

/** Opens a challenge's scenario paused, so that there is time to read the task. Edits to the previous scenario stay saved. */
export function startChallenge(
  run: Run,
  challenge: CourseChallenge,
  assignment: ChallengeAssignment | null = null,
): void {
  // A copy, so that the store notices a restart even if nothing was edited.
  void openScenario(run, { ...challenge.scenario }, null, assignment)
  getChallengeStore(run).setState({ hints: 0 })
  setPlaying(run, false)
}

/** Reveals one more hint for the run's active challenge. */
export const showNextChallengeHint = (run: Run): void =>
  getChallengeStore(run).setState(({ hints }) => ({ hints: hints + 1 }))

/** Hides the run's active challenge. Its scenario stays open. */
export function leaveChallenge(run: Run): void {
  dismissedScenarioIds.add(getOpenScenarioId(run))
  getChallengeStore(run).setState(NO_ATTEMPT)
}
