// Plays a lesson in a run: keeps track of the current step, and moves between steps.
//
// Going forward plays the simulation up to the next step, and going back jumps. Three things can interrupt that:
// - At a step with a goal, the user makes an attempt, by editing a copy of the scene.
// - Any other edit by a presenter suspends the lesson. Returning to the step undoes the edit.
// - A detour (see detour.ts) shows another lesson, and then returns to the step that it left.

import { dequal } from 'dequal'
import { createStore } from 'zustand/vanilla'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import {
  BLANK_LESSON,
  findMomentInsertionIndex,
  isSameScene,
  type Lesson,
  type LessonStep,
} from '#content/lessons/lesson.ts'
import { explainsScenario, toLesson } from '#content/lessons/scenario-lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import { type Bookmark, pickBookmark } from '#core/scenario/bookmark.ts'
import { moveView, type Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { redoEdit, undoEdit } from '../actions/edit.ts'
import { type PlaybackStatus, pausePlayback, setPausedStatusSource, setPlaying } from '../actions/playback.ts'
import { isPresenting } from '../ui-state/ui-store.ts'
import { findTransitionStart, getTransitionLimits } from './scene-transition.ts'

/** Which lesson a run plays, and the user's progress through it. */
export interface LessonState {
  /** A blank lesson without steps if the run plays no lesson. */
  readonly lesson: Lesson
  /** What the lesson last opened in the run, or `null` if it has not opened anything yet. */
  readonly opened: {
    /** The step's scene, or `null` if the run holds an attempt at a goal instead. */
    readonly scene: Scenario | null
    /** The copy that the run got. If the run now holds another scenario, the user has edited it. */
    readonly scenario: Scenario
  } | null
  /** The index of the step that is shown or that playback is moving toward; −1 without a lesson. */
  readonly index: number
  /** Whether playback is still moving toward the current step. */
  readonly isPlayingToStep: boolean
  /** Whether the lesson has jumped to a step whose frame is not displayed yet. */
  readonly isSeeking: boolean
  /** Whether the step idles: its cluster keeps playing, with only heartbeats, while the step stays current. */
  readonly isIdling: boolean
  /** The user's answer at this step: server ids, an option index or a number. */
  readonly chosenAnswers: readonly number[]
  /** Whether the answer to the current step's question has been revealed. */
  readonly isAnswerRevealed: boolean
  /** Whether the user has reopened the question after a wrong answer. The first answer is the one that is scored. */
  readonly isRetry: boolean
  /** Each server's simulated election result for a "who can win?" question; `null` until revealed. */
  readonly electionForecasts: readonly ElectionForecast[] | null
  /** The user's attempt at the current step's goal, or `null` if none has begun. */
  readonly attempt: GoalAttempt | null
  /** Whether present mode shows the lesson's title in place of its first step. */
  readonly isAtTitle: boolean
  /** Whether the user has advanced past the last step. */
  readonly isFinished: boolean
  /** `null` unless this lesson is a detour. */
  readonly detourFrom: DetourOrigin | null
}

/** The step that a detour returns to, and how far the user was with it. */
interface DetourOrigin extends LessonPosition {
  readonly answer: StepAnswer
  /** The index of the detour's own step at which it began. Going back from there ends it. */
  readonly entryIndex: number
  readonly style: DetourStyle
}

/**
 * A detour that `teaches` opens at a step and asks its questions. One that `answers` a question from the audience plays
 * the run up to that step, and asks nothing back.
 */
export type DetourStyle = 'teaches' | 'answers'

/** A lesson and the index of one of its steps. */
export type LessonPosition = Pick<LessonState, 'lesson' | 'index'>

/** How far the user is with a goal. The step stays current meanwhile, wherever playback is. */
export interface GoalAttempt {
  /**
   * `ready` before the first move, then `trying`, and `reached` on success. If the user asks for the solution
   * instead, it is `showing` while the solution plays and `shown` afterward.
   */
  readonly phase: 'ready' | 'trying' | 'reached' | 'showing' | 'shown'
  /** How many hints have been revealed. */
  readonly hintCount: number
  /** Whether the attempt has run into the step's `deadEnd`, from which the goal cannot be reached. */
  readonly isAtDeadEnd: boolean
  /** Where the goal will be reached if the user just waits. `null` if it takes another move. */
  readonly goalAhead: StoredPosition | null
  /**
   * Once the user has reached the goal, the time at which the author's solution reaches it. The lesson
   * continues from there.
   */
  readonly resumeAt: Micros | null
}

type StepAnswer = Pick<LessonState, 'chosenAnswers' | 'isAnswerRevealed' | 'isRetry' | 'electionForecasts'>

/** Returns the step that is shown or that playback is moving toward, if there is one. */
export const getCurrentStep = ({ lesson, index }: LessonPosition): LessonStep | undefined =>
  lesson.steps[index]

/**
 * Whether the current step is a goal that can be attempted. An attempt replaces the run's scenario, so it is
 * not possible in a lesson that only explains the user's open scenario.
 */
export const isLiveGoalStep = (state: LessonState): boolean =>
  getCurrentStep(state)?.question?.kind === 'goal' && !explainsScenario(state.lesson)

/**
 * Whether playback is moving toward a scenario's only step. That step says how the run turns out, so it waits while the
 * ordinary captions tell the way there.
 */
export const isPlayingWithCaptions = ({ lesson, isPlayingToStep }: LessonState): boolean =>
  isPlayingToStep && explainsScenario(lesson) && lesson.steps.length === 1

/** The part of the state that is reset at each step. */
const INITIAL_STEP_STATE = {
  isIdling: false,
  chosenAnswers: [],
  isAnswerRevealed: false,
  isRetry: false,
  electionForecasts: null,
  attempt: null,
  isAtTitle: false,
  isFinished: false,
} as const

const NO_LESSON: LessonState = {
  lesson: BLANK_LESSON,
  opened: null,
  index: -1,
  isPlayingToStep: false,
  isSeeking: false,
  detourFrom: null,
  ...INITIAL_STEP_STATE,
}

/** Returns the store with the state of a run's lesson. It updates itself when a scenario is opened or edited. */
export const getLessonStore = memoizePerRun((run) => {
  run.state.subscribe((state, before) => {
    // The list of edit operations is replaced whenever a scenario is opened or edited.
    if (state.operations !== before.operations) onScenarioChange(run, state, before)
  })
  setPausedStatusSource(run, (): PlaybackStatus => {
    if (!isPausedByLesson(run, run.state.getState().scenario)) return 'pausedByUser'
    return getLessonStore(run).getState().attempt === null ? 'pausedBySlide' : 'pausedByGoal'
  })
  // Playback normally explains some events in stages. Skip those while the lesson's text does the explaining.
  run.player.paceByLesson((at) => isPacedByLesson(run, at))
  return createStore<LessonState>()(() => createScenarioState(run.state.getState().scenario))
})

/** Whether a step's text explains the run at the time `at` (µs), on the way to that step or at it. */
function isPacedByLesson(run: Run, at: number): boolean {
  const state = getLessonStore(run).getState()
  if (state.isPlayingToStep) return !isPlayingWithCaptions(state)
  if (isLessonSuspended(run, state)) return false
  return lastsThrough(state, at) || (!run.state.getState().playing && at === getCurrentStep(state)?.at)
}

/** Whether the current step is not tied to one position, and still applies at the time `at` (µs). */
function lastsThrough(state: LessonState, at: number): boolean {
  const step = getCurrentStep(state)
  if (state.attempt !== null || state.isIdling || step?.scene === null) return true
  // Revealing a `decide` question's answer plays the run up to `until`, where the server has handled the message.
  return (
    step?.question?.kind === 'decide' &&
    state.isAnswerRevealed &&
    at >= step.at &&
    at <= step.question.until.at
  )
}

/** Decides what becomes of the lesson when its run's scenario is edited or replaced. */
function onScenarioChange(run: Run, state: RunState, before: RunState): void {
  const store = getLessonStore(run)
  const { opened, attempt } = store.getState()
  const { scenario } = state
  const wasOpenedByLesson = scenario !== before.scenario && scenario === opened?.scenario
  if (wasOpenedByLesson) return
  if (isEdit(state, before)) {
    // A learner's edit during an attempt is part of that attempt.
    if (attempt !== null && !isPresenting()) return acceptAsAttempt(run, scenario)
    // A presenter's edit suspends the lesson. If it is a move that the goal allows, goal-player.ts resumes it.
    if (opened !== null && isPresenting()) return onPresenterEdit(run, before.scenario)
  }
  store.setState(createStateAfterChange(store.getState(), state, before.scenario), true)
}

/** Whether a run state change was an edit, undo or redo, rather than the opening of another scenario. */
function isEdit({ undoable, redoable }: RunState, before: RunState): boolean {
  // An edit or a redo pushes the previous scenario onto the undo stack, and an undo pushes it onto the redo
  // stack.
  return [undoable, redoable].some((stack) => stack.at(-1)?.scenario === before.scenario)
}

/** Treats an edited scenario as the user's attempt at the current goal, so that it does not suspend the lesson. */
export const acceptAsAttempt = (run: Run, scenario: Scenario): void =>
  getLessonStore(run).setState({ opened: { scene: null, scenario } })

/** Handles an edit that suspends the lesson. If the lesson had paused the run, it plays to show the edit's effect. */
function onPresenterEdit(run: Run, scenarioBefore: Scenario): void {
  const store = getLessonStore(run)
  if (isPausedByLesson(run, scenarioBefore)) setPlaying(run, true)
  // A step's title shows from the start of its transition, so an edit on the way there stays on that step.
  store.setState({ isPlayingToStep: false })
}

/** Whether a paused run of `scenario` is at a goal, or where its slide stopped. Any other pause is the user's own. */
function isPausedByLesson(run: Run, scenario: Scenario): boolean {
  const state = getLessonStore(run).getState()
  const step = getCurrentStep(state)
  if (step === undefined || scenario !== state.opened?.scenario) return false
  const { now } = run.player
  const isAfterDecision = step.question?.kind === 'decide' && now === step.question.until.at
  return state.attempt !== null || (isPresenting() && (now === step.at || isAfterDecision))
}

/**
 * Returns the lesson state after the run's scenario has changed. A scenario can carry steps of its own, as a
 * counterexample does. Opening the scenario starts those steps, and they stay active through an edit. An edit
 * ends any other lesson, and does not reopen steps that the user has closed.
 */
function createStateAfterChange(
  { lesson, index }: LessonPosition,
  { scenario, operations, positionAfterEdit }: RunState,
  { steps: stepsBefore }: Scenario,
): LessonState {
  const isNewlyOpened = operations.length === 0
  if (isNewlyOpened) return createScenarioState(scenario)
  // If the scenario had no steps before, an undo may just have brought them back.
  const hadNoSteps = stepsBefore.length === 0
  // A lesson that was made from a scenario's own steps has that scenario as its scene.
  const wasPlayingOwnSteps = lesson.steps[0]?.scene?.steps === stepsBefore
  return hadNoSteps || wasPlayingOwnSteps
    ? createScenarioState(scenario, index, positionAfterEdit)
    : NO_LESSON
}

/**
 * Returns the state that plays a scenario's own steps. It starts at the last one that is at or before
 * `position`.
 * @param minIndex If several steps are at that position, the first one from this index on is chosen.
 */
function createScenarioState(
  scenario: Scenario,
  minIndex = 0,
  position: StoredPosition = scenario.view,
): LessonState {
  const { steps } = scenario
  if (steps.length === 0) return NO_LESSON
  const lesson = toLesson(scenario)
  const index = findStepIndexAt(lesson, position, minIndex)
  return { ...NO_LESSON, lesson, opened: { scene: scenario, scenario }, index }
}

function findStepIndexAt(lesson: Lesson, position: StoredPosition, minIndex: number): number {
  const isAtPosition = ({ at, skip }: StoredPosition) => {
    // Without `skip`, the time alone decides.
    const isSameEvent = skip === null || position.skip === null || skip === position.skip
    return at === position.at && isSameEvent
  }
  const preferredMatch = lesson.steps.findIndex((step, i) => i >= minIndex && isAtPosition(step))
  if (preferredMatch !== -1) return preferredMatch
  const firstMatch = lesson.steps.findIndex(isAtPosition)
  if (firstMatch !== -1) return firstMatch
  const lastPassed = findLastPassedIndex({ lesson, index: 0 }, ({ at }) => at <= position.at)
  return Math.max(0, lastPassed)
}

/** Starts a lesson at step `index` (0-based, clamped). Resolves when that step is displayed. */
export function startLesson(
  run: Run,
  lesson: Lesson,
  index = 0,
  detourFrom: DetourOrigin | null = null,
): Promise<void> {
  const { scenario } = run.state.getState()
  const isOpen = lesson.steps.some(({ scene }) => scene === scenario)
  getLessonStore(run).setState(
    { ...NO_LESSON, lesson, detourFrom, opened: isOpen ? { scene: scenario, scenario } : null },
    true,
  )
  const lastIndex = lesson.steps.length - 1
  const clampedIndex = Math.max(0, Math.min(index, lastIndex))
  return detourFrom?.style === 'answers' ? animateToStep(run, clampedIndex) : jumpToStep(run, clampedIndex)
}

/** Makes a step the current one without seeking or opening anything. The run must hold the step's scene already. */
export function attachStep(run: Run, { lesson, index }: LessonPosition): void {
  const opened = { scene: lesson.steps[index]?.scene ?? null, scenario: run.state.getState().scenario }
  getLessonStore(run).setState({ ...NO_LESSON, lesson, index, opened }, true)
}

/** Returns to the step at which a detour began, with its answer. Returns false if there is no detour. */
export function endDetour(run: Run): boolean {
  const { detourFrom } = getLessonStore(run).getState()
  if (detourFrom === null) return false
  const { lesson, index, answer } = detourFrom
  getLessonStore(run).setState({ ...NO_LESSON, lesson, index }, true)
  void jumpToStep(run, index, answer)
  return true
}

/** Explains the open scenario with the given steps instead of its own. Resolves when the first one is shown. */
export function explainWithSteps(run: Run, { name, steps }: Pick<Scenario, 'name' | 'steps'>): Promise<void> {
  attachStep(run, { lesson: toLesson({ ...run.state.getState().scenario, name, steps }), index: 0 })
  return jumpToStep(run, 0)
}

/** Closes the lesson, keeping the scenario and the playback position. */
export const leaveLesson = (run: Run): void => getLessonStore(run).setState(NO_LESSON, true)

/** Whether the lesson is suspended because the presenter has edited its scenario to try something out. */
export const isLessonSuspended = ({ state }: Run, { opened }: LessonState): boolean =>
  opened !== null && state.getState().scenario !== opened.scenario

/** Returns to the current step and undoes the presenter's edits. Keeps any answer to the step's question. */
export function returnToStep(run: Run): Promise<void> {
  run.state.setState({ tool: 'select' })
  const state = getLessonStore(run).getState()
  if (state.attempt !== null && !state.isAnswerRevealed) return jumpToStep(run, state.index)
  const step = getCurrentStep(state)
  return step === undefined ? Promise.resolve() : showStep(run, step)
}

/**
 * Whether playback is paused exactly at the current step. Unless the lesson is suspended, that is always true
 * during an attempt at a goal, while the step idles, and for a step without a scene.
 */
export function isAtStep(run: Run, state: LessonState): boolean {
  const { player } = run
  const { playing, stepping } = run.state.getState()
  const step = getCurrentStep(state)
  if (isLessonSuspended(run, state)) return false
  // Other servers may decide in the same microsecond, after the one that the question is about.
  if (step?.question?.kind === 'decide' && player.compareTo(step.question.until) > 0) return state.isIdling
  if (lastsThrough(state, player.now)) return true
  if (playing || state.isPlayingToStep || step === undefined) return false
  // At one position, stepping and a step without a stage have different captions.
  return player.compareTo(step) === 0 && player.hasStage(step) === (stepping !== null)
}

/** Whether playback is paused at the current step, or seeking to it. */
export function isAtOrSeekingStep(run: Run, state: LessonState): boolean {
  const step = getCurrentStep(state)
  return (step !== undefined && dequal(run.player.seekTarget, toRunPosition(step))) || isAtStep(run, state)
}

/**
 * Returns the index of the current step. If the user has moved the playhead elsewhere, returns that of the
 * last step before the playhead, or −1 if there is none.
 */
export function getReachedStepIndex(run: Run, state: LessonState): number {
  if (!getCurrentStep(state)?.scene || state.isPlayingToStep) return state.index
  if (isLessonSuspended(run, state) || isAtOrSeekingStep(run, state)) return state.index
  return findLastPassedIndex(state, (step) => run.player.compareTo(step) >= 0)
}

/**
 * Returns the index of the last step that `isReached` in the current step's scene. A lesson
 * can come back to a scene later, so only the steps around the current one are searched.
 */
function findLastPassedIndex(
  { lesson: { steps }, index }: LessonPosition,
  isReached: (step: LessonStep) => boolean,
): number {
  const isThisRun = (scene: Scenario) => isSameScene(scene, steps[index]?.scene)
  return findMomentInsertionIndex(steps, index, isReached, isThisRun) - 1
}

/** Plays to the next step (1) or jumps to the previous one (−1). Returns false if there is none. */
export function goToAdjacentStep(run: Run, by: 1 | -1): boolean {
  const state = getLessonStore(run).getState()
  // While the lesson is suspended, both directions return to the current step, because a presenter's remote
  // has no other keys for that.
  if (isLessonSuspended(run, state)) {
    void returnToStep(run)
    return true
  }
  return by === 1 ? goForward(run, state) : goBack(run, state)
}

function goForward(run: Run, state: LessonState): boolean {
  const { lesson, isPlayingToStep } = state
  const current = getReachedStepIndex(run, state)
  // Pressing Next during a transition skips to its end.
  const index = isPlayingToStep ? current : current + 1
  const step = lesson.steps[index]
  if (step === undefined) return endDetour(run)
  if (!isPlayingToStep && canPlayTo(run, step)) void animateToStep(run, index)
  else void jumpToStep(run, index)
  return true
}

function goBack(run: Run, state: LessonState): boolean {
  const current = getReachedStepIndex(run, state)
  const isBetweenSteps = !state.isPlayingToStep && !isAtOrSeekingStep(run, state)
  // If the user is past the current step, between two steps or after the last, going back returns to it.
  const isPastCurrentStep = isBetweenSteps || state.isFinished
  const index = isPastCurrentStep ? current : current - 1
  if (index < (state.detourFrom?.entryIndex ?? 0)) return endDetour(run)
  void jumpToStep(run, index)
  return true
}

/** Whether to play the simulation up to a step, rather than jump there. */
function canPlayTo(run: Run, step: LessonStep): boolean {
  if (step.scene === null) return false
  // Within the open scene, playback can only go forward.
  if (isSceneOpen(run, step)) return step.at >= Math.floor(run.player.now)
  const startsIncludedLesson = step.origin?.stepNumber === 1
  return !startsIncludedLesson
}

/**
 * Seeks to step `index` without animation and resets its question, or gives it `answer`. Resolves when it is
 * displayed.
 */
export async function jumpToStep(run: Run, index: number, answer?: Partial<StepAnswer>): Promise<void> {
  const store = getLessonStore(run)
  const { lesson } = store.getState()
  const step = lesson.steps[index]
  if (step === undefined) return
  // This state is never stored. It only serves to ask whether the run already shows the step.
  const stateAfterJump = {
    ...store.getState(),
    index,
    isPlayingToStep: false,
    isIdling: false,
    isAnswerRevealed: false,
  }
  const isAlreadyShown = step.scene === null || (isSceneOpen(run, step) && isAtStep(run, stateAfterJump))
  store.setState({
    index,
    isPlayingToStep: false,
    isSeeking: !isAlreadyShown,
    ...INITIAL_STEP_STATE,
    ...answer,
  })
  await showStep(run, step)
  if (isStillAt(store.getState(), { lesson, index })) store.setState({ isSeeking: false })
}

/** Undoes any edits that suspend the lesson, and pauses at a step's position, opening its scene if necessary. */
async function showStep(run: Run, step: LessonStep): Promise<void> {
  const { opened, isAnswerRevealed, isIdling, attempt } = getLessonStore(run).getState()
  if (isIdling) getLessonStore(run).setState({ isIdling: false })
  if (opened !== null) revertToScenario(run, opened.scenario)
  pausePlayback(run)
  // After an attempt at a goal, keep showing the attempt instead of seeking back to the step.
  if (attempt !== null) return
  const { question } = step
  const position: Bookmark = isAnswerRevealed && question?.kind === 'decide' ? question.until : step
  await (isSceneOpen(run, step) ? run.player.seek(pickBookmark(position)) : openScene(run, step, position))
}

/** Makes step `index` the current one, and plays the simulation up to it. */
async function animateToStep(run: Run, index: number): Promise<void> {
  const store = getLessonStore(run)
  const { lesson, attempt } = store.getState()
  const step = lesson.steps[index]
  if (step === undefined) return
  // If the user has just reached a goal in this scene, skip the author's solution and continue from its end.
  const resumeAt = isSameScene(lesson.steps[index - 1]?.scene, step.scene) ? attempt?.resumeAt : null
  store.setState({ index, isPlayingToStep: true, isSeeking: false, ...INITIAL_STEP_STATE })
  if (resumeAt != null) await openScene(run, step, resumeAt < step.at ? afterEventsAt(resumeAt) : step)
  else if (!isSceneOpen(run, step)) await transitionToScene(run, step)
  // Slides have tighter limits on playback.
  const isSlide = isPresenting() || lesson.isDeck === true || step.origin?.isDeck === true
  // A step may lie beyond the end of a link's walkthrough.
  run.player.setLimit(null)
  // Speeding up would leave no time to read the captions.
  const limits = isPlayingWithCaptions(store.getState()) ? {} : getTransitionLimits(step, isSlide)
  await run.player.playTo(pickBookmark(step), limits)
  if (isStillAt(store.getState(), { lesson, index })) store.setState({ isPlayingToStep: false })
}

const isStillAt = (state: LessonState, { lesson, index }: LessonPosition): boolean =>
  state.lesson === lesson && state.index === index

function isSceneOpen(run: Run, { scene }: LessonStep): boolean {
  const { opened } = getLessonStore(run).getState()
  return isSameScene(opened?.scene, scene) && opened?.scenario === run.state.getState().scenario
}

/** Opens a step's scene at a position. A step without one leaves the run as it is. */
function openScene(run: Run, { scene }: LessonStep, position: Bookmark): Promise<void> {
  if (scene === null) return Promise.resolve()
  const scenario = { ...scene, view: moveView(scene.view, position) }
  getLessonStore(run).setState({ opened: { scene, scenario } })
  return run.open(scenario)
}

/** Opens a step's scene at the time from which playback leads to the step. */
function transitionToScene(run: Run, step: LessonStep): Promise<void> {
  const at = findTransitionStart(run.state.getState().scenario, run.player.now, step)
  const wouldPassStage = at === step.at && step.stage !== undefined
  return openScene(run, step, wouldPassStage ? step : afterEventsAt(at))
}

/** Marks the lesson as completed, when the user advances past its last step. */
export const finishLesson = (run: Run): void => getLessonStore(run).setState({ isFinished: true })

/** Undoes or redoes edits until the run holds `scenario`. Does nothing if it is not in the edit history. */
function revertToScenario(run: Run, scenario: Scenario): void {
  const isIn = (edits: readonly { readonly scenario: Scenario }[]) =>
    edits.some((edit) => edit.scenario === scenario)
  const { undoable, redoable } = run.state.getState()
  const isInPast = isIn(undoable)
  if (!isInPast && !isIn(redoable)) return
  const undoOrRedo = isInPast ? undoEdit : redoEdit
  // Drop the edits that still wait for a seek. They would be undone anyway, and each undo would queue behind them.
  run.dropQueuedActions()
  while (run.state.getState().scenario !== scenario) undoOrRedo(run)
}
