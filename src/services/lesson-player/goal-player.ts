// Runs the steps of a lesson that set a goal. The user acts on a copy of the step's scene, and each move is an ordinary
// edit of that copy.
//
// The simulation is deterministic, so after each move `GoalPlayer` computes whether waiting would reach the goal. If
// so, it plays straight to the goal. Otherwise it plays to the next point at which the user may want to act.

import {
  findAttemptStart,
  findGoalOutcome,
  findNextPause,
  findSolutionEnd,
  type GoalOutcome,
  withGoalMoves,
} from '#analysis/goals/attempt.ts'
import { isMoveAllowed } from '#analysis/goals/controls.ts'
import { hashForKey } from '#core/base/hash.ts'
import { micros } from '#core/base/ids.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { listOwnMoves } from '#core/scenario/goal-moves.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { afterEventsAt, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { pausePlayback, setPlaying } from '../actions/playback.ts'
import { resetRingTool, setSelection } from '../selection/selection.ts'
import {
  acceptAsAttempt,
  type GoalAttempt,
  getCurrentStep,
  getLessonStore,
  isAtStep,
  isLessonSuspended,
  isLiveGoalStep,
} from './lesson-state.ts'
import { savedAttempts } from './saved-attempts.ts'

/** The longest that playback takes to get to the goal or to the next pause, in milliseconds. */
const MAX_PLAY_MS = 12_000
/** The longest that a whole solution takes to play, in milliseconds. */
const MAX_SOLUTION_PLAY_MS = 2 * MAX_PLAY_MS

/** Returns a run's `GoalPlayer`. From the first call on, it takes over whenever the lesson reaches a goal. */
export const getGoalPlayer = memoizePerRun((run) => new GoalPlayer(run))

interface GoalStep {
  readonly scene: Scenario
  readonly step: ScenarioStep
  readonly question: GoalQuestion
}

/**
 * Watches the lesson and its run during a goal step, and updates the lesson's `attempt`. It tells `run.player` how far
 * to play.
 */
class GoalPlayer {
  private readonly run: Run
  /** The scenario that the two forecasts below are for. `null` until the first attempt begins. */
  private scenario: Scenario | null = null
  /** Whether and when `scenario` will reach the goal if the user makes no further move. */
  private goalForecast: GoalOutcome = { kind: 'missed' }
  /** The same for the step's dead end: `reached` means that it will be hit. `null` until it is first needed. */
  private deadEndForecast: GoalOutcome | null = null
  /** The playback that this object has started and that has not ended. */
  private playback: Promise<void> | null = null
  /** Whether the user has pressed Pause, after which their moves do not start the clock. */
  private isPausedByUser = false
  /** Whether playback is paused only while the user chooses an action. */
  private isPausedForChoice = false

  constructor(run: Run) {
    this.run = run
    // Update in a microtask, because the lesson and the run notify subscribers in the middle of a change.
    const schedule = () => queueMicrotask(() => this.update())
    getLessonStore(run).subscribe(schedule)
    run.state.subscribe(schedule)
    schedule()
  }

  /** Lets time pass until the goal or the next pause. */
  play(): void {
    this.isPausedByUser = false
    this.playToGoalOrPause('play')
  }

  pause(): void {
    this.isPausedByUser = true
    pausePlayback(this.run)
  }

  /** Returns to the step, or to the attempt with `script`. Discards the user's moves if they are on screen. Hints stay revealed. */
  reset(script: readonly ScriptItem[] = []): void {
    const current = this.getGoalStep()
    if (current === null) return
    if (this.getAttempt()?.phase === 'trying' && this.hasMoves(current)) this.saveScript(current, null)
    getLessonStore(this.run).setState({ isAnswerRevealed: false, isFinished: false })
    this.openAttempt(current, script)
  }

  /**
   * Returns the script of the user's latest attempt at the current goal, which the solution, a fresh start or a reload
   * may have replaced. It is empty if there is none or it is damaged.
   */
  getOwnScript(): readonly ScriptItem[] {
    const current = this.getGoalStep()
    if (current === null) return []
    const script = savedAttempts.get(this.getAttemptId(current))
    const checked = validateScenario({ ...current.scene, script, steps: [] })
    return checked.ok ? checked.scenario.script : []
  }

  showHint(): void {
    this.setAttempt({ hintCount: (this.getAttempt()?.hintCount ?? 0) + 1 })
  }

  /** Reacts to any change of the lesson or the run. */
  private update(): void {
    const current = this.getGoalStep()
    if (current === null) return
    const state = getLessonStore(this.run).getState()
    const { attempt, isSeeking } = state
    if (attempt === null && isAtStep(this.run, state) && !isSeeking) this.beginAttempt(current)
    else if (attempt?.phase === 'ready' || attempt?.phase === 'trying') this.continueAttempt(current)
  }

  private continueAttempt(current: GoalStep): void {
    const { run } = this
    const state = getLessonStore(run).getState()
    const { scenario, frame } = run.state.getState()
    if (isLessonSuspended(run, state)) {
      // A presenter's edit suspends the lesson. If the goal allows the edit, it counts as a move and the
      // lesson resumes. Otherwise the lesson stays suspended.
      if (!hasOnlyAllowedMoves(scenario, current)) return
      acceptAsAttempt(run, scenario)
    }
    if (state.isAnswerRevealed) void this.showSolution(current)
    else if (scenario !== this.scenario) this.onMove(current)
    else if (frame !== null && run.isCurrentFrame(frame)) this.followPlayback(current, frame.eventCount)
  }

  /** Stops the clock while the user chooses an action, and checks the attempt whenever playback is paused. */
  private followPlayback(current: GoalStep, eventCount: number): void {
    const { playing, selection, selectedLink, tool } = this.run.state.getState()
    const isChoosing = selection !== null || selectedLink !== null || tool !== 'select'
    if (playing && isChoosing) return this.pauseForChoice()
    if (this.isPausedForChoice && !isChoosing) return this.resumeAfterChoice()
    if (!playing) return this.checkGoalAndDeadEnd(current, eventCount)
    // A presenter can also start playback with a key. Take that over, so that it stops at the goal or next
    // pause.
    if (this.playback === null) this.play()
  }

  private pauseForChoice(): void {
    this.isPausedForChoice = true
    pausePlayback(this.run)
  }

  private resumeAfterChoice(): void {
    this.isPausedForChoice = false
    setPlaying(this.run, true)
  }

  private checkGoalAndDeadEnd(current: GoalStep, eventCount: number): void {
    if (isReachedWithin(this.goalForecast, eventCount)) this.onGoalReached(current)
    else this.checkDeadEnd(current, eventCount)
  }

  private onGoalReached(current: GoalStep): void {
    const { scene, step, question } = current
    this.setAttempt({
      phase: 'reached',
      goalAhead: null,
      resumeAt: findSolutionEnd(scene, step, question).at,
    })
    this.saveScript(current, null)
    getLessonStore(this.run).setState({ isAnswerRevealed: true })
  }

  /** Marks an attempt that has run into its dead end within `eventCount` events, and reveals the first hint. */
  private checkDeadEnd({ scene, step }: GoalStep, eventCount: number): void {
    const state = getLessonStore(this.run).getState()
    const { attempt } = state
    if (attempt?.phase !== 'trying' || attempt.isAtDeadEnd || this.goalForecast.kind === 'reached') return
    const deadEnd = getCurrentStep(state)?.deadEnd
    if (deadEnd === undefined || this.scenario === null) return
    this.deadEndForecast ??= findGoalOutcome(this.scenario, deadEnd, findAttemptStart(scene, step))
    if (isReachedWithin(this.deadEndForecast, eventCount))
      this.setAttempt({ isAtDeadEnd: true, hintCount: Math.max(1, attempt.hintCount) })
  }

  /**
   * Begins an attempt. If the answer is already revealed, it shows the end of the solution instead. The
   * run's first attempt at a challenge continues one that was saved before a reload, if there is one.
   */
  private beginAttempt(current: GoalStep): void {
    const { scene, step, question } = current
    if (getLessonStore(this.run).getState().isAnswerRevealed && question.solution.length > 0) {
      const solved = withGoalMoves(scene, step, question.solution)
      return void this.openCopyAt(solved, findSolutionEnd(scene, step, question), 'shown')
    }
    const { attemptName } = getLessonStore(this.run).getState().lesson
    const continues = this.scenario === null && attemptName !== undefined
    this.openAttempt(current, continues ? this.getOwnScript() : [])
  }

  /** Gives the user their turn: after the last move of an earlier attempt's `script`, or at the step if it is empty. */
  private openAttempt(current: GoalStep, script: readonly ScriptItem[]): void {
    const { scene, step } = current
    const lastMove = script.at(-1)
    if (lastMove === undefined) return void this.openCopyAt(withGoalMoves(scene, step, []), step, 'ready')
    this.openCopyAt({ ...scene, script }, afterEventsAt(lastMove.at), 'trying')
    // Only the moves are kept, so play the last one's effects again.
    this.onMove(current)
  }

  private onMove(current: GoalStep): void {
    const { scene, step, question } = current
    const { scenario } = this.run.state.getState()
    this.scenario = scenario
    this.deadEndForecast = null
    this.goalForecast = findGoalOutcome(scenario, question.goal, findAttemptStart(scene, step))
    this.saveScript(current, this.hasMoves(current) ? scenario.script : null)
    this.playToGoalOrPause('move')
  }

  /**
   * Plays to the goal if waiting reaches it, and otherwise to the next point at which the user may want to
   * act.
   * @param cause Whether the user has just made a move or has pressed Play.
   */
  private playToGoalOrPause(cause: 'move' | 'play'): void {
    const { run, goalForecast } = this
    const question = this.getGoalStep()?.question
    if (question === undefined) return
    this.isPausedForChoice = false
    setSelection(run, null)
    resetRingTool(run)
    const goalAhead =
      goalForecast.kind === 'reached' ? { at: goalForecast.at, skip: goalForecast.skip } : null
    this.setAttempt({ phase: 'trying', isAtDeadEnd: false, goalAhead })
    const { scenario, positionAfterEdit } = run.state.getState()
    const now = cause === 'move' ? positionAfterEdit.at : micros(Math.floor(run.player.now))
    // Once the user has pressed Pause, every goal waits for Play, as a `manual` one does.
    const pauseRules = this.isPausedByUser ? ({ ...question, time: 'manual' } as const) : question
    const playback = run.player.playTo(
      goalForecast.kind === 'reached'
        ? { kind: 'events', eventCount: goalForecast.eventCount }
        : { kind: 'time', at: findNextPause(scenario, now, pauseRules, cause) },
      { maxMs: MAX_PLAY_MS },
    )
    this.playback = playback
    void playback.then(() => {
      if (this.playback === playback) this.playback = null
    })
  }

  private async showSolution(current: GoalStep): Promise<void> {
    const { scene, step, question } = current
    // If there is no solution to play, leave the user's own attempt on screen.
    if (question.solution.length === 0) {
      pausePlayback(this.run)
      return this.setAttempt({ phase: 'shown' })
    }
    const scenario = this.openCopyAt(withGoalMoves(scene, step, question.solution), step, 'showing')
    const end = findSolutionEnd(scene, step, question)
    await this.run.player.playTo(toRunPosition(end), { maxMs: MAX_SOLUTION_PLAY_MS })
    if (this.scenario === scenario) this.setAttempt({ phase: 'shown' })
  }

  /** Opens a copy of `scene`, paused at a position, and starts a new attempt in `phase`. Returns the copy. */
  private openCopyAt(scene: Scenario, { at, skip }: StoredPosition, phase: GoalAttempt['phase']): Scenario {
    const scenario = { ...scene, steps: [], view: { at, skip, selection: null } }
    this.scenario = scenario
    this.deadEndForecast = null
    this.goalForecast = { kind: 'missed' }
    this.isPausedByUser = false
    this.isPausedForChoice = false
    getLessonStore(this.run).setState({
      // `scene: null` tells the lesson that the run holds an attempt, and not the step's own scene.
      opened: { scene: null, scenario },
      attempt: {
        phase,
        hintCount: this.getAttempt()?.hintCount ?? 0,
        isAtDeadEnd: false,
        goalAhead: null,
        resumeAt: null,
      },
    })
    pausePlayback(this.run)
    void this.run.open(scenario)
    return scenario
  }

  private hasMoves({ scene, step }: GoalStep): boolean {
    return listOwnMoves(this.run.state.getState().scenario, scene, step).length > 0
  }

  /** Keeps the attempt while the tab is open, or forgets it if `script` is `null`. */
  private saveScript(current: GoalStep, script: readonly ScriptItem[] | null): void {
    if (script === null) savedAttempts.remove(this.getAttemptId(current))
    else savedAttempts.set(script, this.getAttemptId(current))
  }

  /** A goal without a name goes by its content, so that moves are not offered for a goal that its author has changed. */
  private getAttemptId({ scene, step, question }: GoalStep): string {
    const { attemptName } = getLessonStore(this.run).getState().lesson
    const { seed, servers, settings, initial, script } = withGoalMoves(scene, step, [])
    const content = [seed, servers, settings, initial, script, step.at, question.goal, question.allow]
    return attemptName ?? hashForKey(content)
  }

  /** Returns the current step if it is a goal that can be attempted and playback has arrived there, or else `null`. */
  private getGoalStep(): GoalStep | null {
    const state = getLessonStore(this.run).getState()
    const step = getCurrentStep(state)
    if (!step?.scene || step.question?.kind !== 'goal') return null
    return isLiveGoalStep(state) && !state.isPlayingToStep
      ? { scene: step.scene, step, question: step.question }
      : null
  }

  private getAttempt(): GoalAttempt | null {
    return getLessonStore(this.run).getState().attempt
  }

  private setAttempt(change: Partial<GoalAttempt>): void {
    const attempt = this.getAttempt()
    if (attempt !== null) getLessonStore(this.run).setState({ attempt: { ...attempt, ...change } })
  }
}

/** Whether the goal allows everything that `scenario` adds to the step's scene. */
function hasOnlyAllowedMoves(scenario: Scenario, { scene, step, question }: GoalStep): boolean {
  return listOwnMoves(scenario, scene, step).every(({ act }) => isMoveAllowed(question, act))
}

const isReachedWithin = (outcome: GoalOutcome, eventCount: number): boolean =>
  outcome.kind === 'reached' && eventCount >= outcome.eventCount
