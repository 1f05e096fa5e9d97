import { createStore } from 'zustand/vanilla'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { Lesson, LessonSource, OmittableDetail } from '#content/lessons/lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import type { PlaybackTimePosition } from '#engine/client/run/edit-history.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Position } from '#engine/protocol/protocol.ts'
import { redoEdit, undoEdit } from '../actions/edit.ts'
import { pausePlayback, setPlaying } from '../actions/playback.ts'
import { isPresenting } from '../ui-state/ui-store.ts'

/** The state of a guided tour, which steps through one or more scenarios. */
export interface Tour {
  readonly scenes: readonly Scenario[]
  readonly entries: readonly TourEntry[]
  /**
   * The scenario that the tour last opened, with its index, or `null`. Comparing it with the run's scenario
   * reveals the user's edits.
   */
  readonly opened: { readonly scene: number; readonly scenario: Scenario } | null
  /** The index of the tour step that is shown or that playback is moving toward; −1 if no tour is active. */
  readonly index: number
  readonly isAnimating: boolean
  /** Whether the tour has jumped to a step whose frame is not displayed yet. */
  readonly isSeeking: boolean
  /** The user's answer at this step: server ids, an option index or a number. */
  readonly chosenAnswers: readonly number[]
  /** Whether the answer to the current step's question has been revealed. */
  readonly isAnswerRevealed: boolean
  /** Whether the user has reopened the question after a wrong answer. The first answer is the one that is scored. */
  readonly isRetry: boolean
  /** Each server's simulated election result for a "who can win?" question; `null` until revealed. */
  readonly electionForecasts: readonly ElectionForecast[] | null
  /** The user's attempt at the current step's goal, or `null` if the cluster is not live. */
  readonly attempt: GoalAttempt | null
  /** Whether the user has advanced past the tour's last step. */
  readonly isFinished: boolean
  /** The tour and step to return to, while one run of an experiment or a search result is being shown. */
  readonly detourFrom: (Pick<Tour, 'scenes' | 'entries' | 'index'> & { readonly answer?: StepAnswer }) | null
}

/** How far the user is with a goal. The step stays current meanwhile, wherever playback is. */
export interface GoalAttempt {
  /** The user has not started, is trying or has reached the goal, or else the solution is playing or has played. */
  readonly phase: 'ready' | 'trying' | 'reached' | 'showing' | 'shown'
  readonly hintCount: number
  /** Whether the attempt has run into the step's `deadEnd`. */
  readonly isAtDeadEnd: boolean
  /** Once the user has reached the goal, the time at which the scene's own solution does. */
  readonly resumeAt: Micros | null
}

/** Stands for the scene's index while the run holds an attempt at a goal. */
export const ATTEMPT_SCENE = -1

/** Whether the current step is a goal that can be attempted. Only a lesson has a run of its own for that. */
export const isLiveGoalStep = ({ entries, index }: Tour): boolean =>
  entries[index]?.step.question?.kind === 'goal' && entries[index].part.lesson !== undefined

type StepAnswer = Pick<Tour, 'chosenAnswers' | 'isAnswerRevealed' | 'isRetry' | 'electionForecasts'>

/** A tour step, together with the scenario and the tour part that it belongs to. */
interface TourEntry {
  readonly scene: number
  readonly part: TourPart
  readonly step: TourStep
  /** What the picture leaves out, if the step is shown apart from its lesson. */
  readonly omits?: readonly OmittableDetail[]
}

/** A titled section of a tour: one lesson, or the steps of one scenario. */
export interface TourPart {
  readonly title: string
  /** Speaker notes. */
  readonly notes: string
  /** The URL fragment that opens this part alone, or `null` if it has none. Append `/3` for its third step. */
  readonly fragment: string | null
  /** The reports that the part is modeled on. */
  readonly sources?: readonly LessonSource[]
  /** The lesson that the part plays, if it is one. */
  readonly lesson?: Lesson
  /** If set, an unfinished attempt at the part's only goal is kept under this name for as long as the tab is open. */
  readonly attemptName?: string
  /** The ID or encoding of an experiment that the part shows, in one step, in place of a cluster. */
  readonly experiment?: string
}

/** A part of a tour, with the scenarios that it plays in order. */
export interface TourPartWithScenarios extends TourPart {
  readonly scenes: readonly Scenario[]
}

const INITIAL_STEP_STATE = {
  chosenAnswers: [],
  isAnswerRevealed: false,
  isRetry: false,
  electionForecasts: null,
  attempt: null,
  isFinished: false,
} as const
const EMPTY_PART: TourPart = { title: '', notes: '', fragment: null }
const NO_TOUR: Tour = {
  scenes: [],
  entries: [],
  opened: null,
  index: -1,
  isAnimating: false,
  isSeeking: false,
  detourFrom: null,
  ...INITIAL_STEP_STATE,
}

/** Returns the store with a run's tour state. It updates itself when a scenario is opened or edited. */
export const getTourStore = memoizePerRun((run) => {
  const tour = createStore<Tour>()(() => createScenarioTour(run.state.getState().scenario))
  run.state.subscribe((state, before) => {
    const { scenario, steps, positionAfterEdit } = state
    // The list of edit operations is replaced whenever a scenario is opened or edited.
    if (steps === before.steps) return
    const { entries, opened, index, isAnimating } = tour.getState()
    const isTourScene = scenario !== before.scenario && scenario === opened?.scenario
    if (isTourScene) return
    if (tour.getState().attempt !== null && isEdit(state, before))
      return tour.setState({ opened: { scene: ATTEMPT_SCENE, scenario } })
    if (opened !== null && isPresenterExperiment(state, before)) {
      // The audience has not seen the next step yet, so fall back to the previous one.
      if (isAnimating)
        tour.setState({ index: Math.max(0, index - 1), isAnimating: false, ...INITIAL_STEP_STATE })
      // The tour paused at its step, so the first edit plays on. Any later pause is the presenter's own.
      if (before.scenario === opened.scenario) setPlaying(run, true)
      return
    }
    const { stops } = before.scenario
    if (steps.length === 0 || scenario.stops.length === 0) tour.setState(createScenarioTour(scenario), true)
    else if (scenario.stops !== stops) {
      // Only the scenario's own tour follows the edit. Any other ends, and a closed one stays closed.
      const isOwn = entries[0]?.step === stops[0]
      tour.setState(isOwn ? createScenarioTour(scenario, index, positionAfterEdit) : NO_TOUR, true)
    } else if (entries.length > 0) {
      const part = { title: translateStoredName(scenario.name), notes: '', fragment: null }
      tour.setState({ ...singleScene(scenario), entries: entries.map((entry) => ({ ...entry, part })) })
    }
  })
  return tour
})

const singleScene = (scenario: Scenario) => ({ scenes: [scenario], opened: { scene: 0, scenario } })

/**
 * Creates the tour of one scenario. It starts at the last step that is at or before `position`.
 * @param minIndex If several steps are at that position, the first one from this index on is chosen.
 */
function createScenarioTour(
  scenario: Scenario,
  minIndex = 0,
  position: PlaybackTimePosition = scenario.view,
): Tour {
  const { name, stops } = scenario
  if (stops.length === 0) return NO_TOUR
  const part = { title: translateStoredName(name), notes: '', fragment: null }
  const entries = stops.map((step) => ({ scene: 0, part, step }))
  const isAtPosition = ({ step }: TourEntry) =>
    step.at === position.at && (step.skip ?? position.skip) === (position.skip ?? step.skip)
  const found = entries.findIndex((entry, i) => i >= minIndex && isAtPosition(entry))
  const first = found === -1 ? entries.findIndex(isAtPosition) : found
  const index = first === -1 ? Math.max(0, lastPassedIndex(entries, 0, position.at)) : first
  return { ...NO_TOUR, ...singleScene(scenario), entries, index }
}

/** The longest that a tour plays from one step to the next, in milliseconds. A longer way is sped up. */
const MAX_STEP_ANIMATION_MS = 30_000
/** How much of a new scene is played before a goal or a decision: enough for an election or a commit. */
const TASK_LEAD_IN_MICROS = 100_000

/**
 * Starts a tour through the given parts at step `index` (0-based across all parts, clamped). Resolves when
 * that step is displayed.
 */
export function startTour(run: Run, parts: readonly TourPartWithScenarios[], index = 0): Promise<void> {
  const partScenes = parts.flatMap((part) => part.scenes.map((scenario) => ({ part, scenario })))
  const scenes = partScenes.map(({ scenario }) => scenario)
  const entries = partScenes.flatMap(({ part, scenario }, scene) =>
    scenario.stops.map((step) => ({ scene, part, step })),
  )
  const { scenario } = run.state.getState()
  const scene = scenes.indexOf(scenario)
  const opened = scene === -1 ? null : { scene, scenario }
  getTourStore(run).setState({ ...NO_TOUR, scenes, entries, opened }, true)
  return jumpToTourStep(run, Math.max(0, Math.min(index, entries.length - 1)))
}

/** Shows a scenario's own tour. Stepping past either of its ends returns to the current step. */
export function startTourDetour(run: Run, scenario: Scenario): void {
  const tour = getTourStore(run)
  const { scenes, entries, index, chosenAnswers, isAnswerRevealed, isRetry, electionForecasts } =
    tour.getState()
  const answer = { chosenAnswers, isAnswerRevealed, isRetry, electionForecasts }
  const detour = createScenarioTour(scenario)
  tour.setState({ ...detour, opened: null, detourFrom: { scenes, entries, index, answer } }, true)
  void jumpToTourStep(run, 0)
}

/** Returns to the step at which `startTourDetour` was called, with its answer. Returns false if there is no detour. */
export function endTourDetour(run: Run): boolean {
  const { detourFrom } = getTourStore(run).getState()
  if (detourFrom === null) return false
  const { answer, ...left } = detourFrom
  getTourStore(run).setState({ ...NO_TOUR, ...left }, true)
  void jumpToTourStep(run, left.index, answer)
  return true
}

/** Starts a tour of the open scenario with other steps than its own. Resolves when the first one is shown. */
export function startTourWithSteps(
  run: Run,
  { name, stops }: Pick<Scenario, 'name' | 'stops'>,
): Promise<void> {
  const { scenario } = run.state.getState()
  const tour = createScenarioTour({ ...scenario, name, stops })
  getTourStore(run).setState({ ...tour, ...singleScene(scenario) }, true)
  return jumpToTourStep(run, 0)
}

/** Starts the open scenario's own tour at step `index`, so that its author sees it as the audience will. */
export function previewTourFromStep(run: Run, index: number): void {
  getTourStore(run).setState(createScenarioTour(run.state.getState().scenario), true)
  void jumpToTourStep(run, index)
}

/** Closes the tour, keeping the scenario and the playback position. */
export const leaveTour = (run: Run): void => getTourStore(run).setState(NO_TOUR, true)

/** Whether the tour is on hold because the presenter has edited its scenario to try something out. */
export const isTourSuspended = ({ state }: Run, { opened }: Tour): boolean =>
  opened !== null && state.getState().scenario !== opened.scenario

/**
 * Returns to the current tour step and undoes the presenter's edits. Keeps any answer to the step's question.
 */
export function returnToTourStep(run: Run): Promise<void> {
  run.state.setState({ tool: 'select' })
  const { entries, index, attempt } = getTourStore(run).getState()
  if (attempt !== null) return jumpToTourStep(run, index)
  const entry = entries[index]
  return entry === undefined ? Promise.resolve() : showStep(run, entry)
}

/** Whether playback is paused exactly at the current tour step. */
export function isAtTourStep(run: Run, tour: Tour): boolean {
  const { state, player } = run
  const { entries, index, isAnimating } = tour
  const { frame, playing } = state.getState()
  const step = entries[index]?.step
  if (isTourSuspended(run, tour)) return false
  if (tour.attempt !== null) return true
  if (frame === null || isAnimating || step === undefined) return false
  const { at, skip, question } = step
  // The server's own decision plays as part of the answer.
  if (question?.kind === 'decide' && tour.isAnswerRevealed)
    return player.now >= at && player.now <= question.until.at
  if (playing) return false
  // A step past the end of the run counts as reached at the end.
  if (frame.end !== null && at > frame.end.at) return true
  return player.now === at && (skip === null || (frame.at === at ? frame.eventsNow : 0) === skip)
}

/** Whether playback is paused at the current tour step, or seeking to it. */
export function isAtOrSeekingTourStep(run: Run, tour: Tour): boolean {
  const { seekTarget } = run.player
  const step = tour.entries[tour.index]?.step
  const isSeekingStep =
    seekTarget?.kind === 'time' && seekTarget.at === step?.at && seekTarget.skip === step.skip
  return isSeekingStep || isAtTourStep(run, tour)
}

/**
 * Returns the index of the current tour step. If the user has moved the playhead elsewhere, returns the last
 * step before the playhead, or −1 if there is none.
 */
export function getCurrentTourStepIndex(run: Run, tour: Tour): number {
  const { entries, index, isAnimating } = tour
  return isAnimating || isTourSuspended(run, tour) || isAtOrSeekingTourStep(run, tour)
    ? index
    : lastPassedIndex(entries, entries[index]?.scene ?? 0, run.player.now)
}

const lastPassedIndex = (entries: readonly TourEntry[], scene: number, now: number): number =>
  entries.findLastIndex((entry) => entry.scene < scene || (entry.scene === scene && entry.step.at <= now))

/** Plays to the next tour step (1) or jumps to the previous one (−1). Returns false if there is none. */
export function goToAdjacentTourStep(run: Run, by: 1 | -1): boolean {
  const tour = getTourStore(run).getState()
  // A clicker has only these two keys, so both return from what the presenter tried out.
  if (isTourSuspended(run, tour)) {
    void returnToTourStep(run)
    return true
  }
  // Pressing Next during a transition skips to its end.
  const skipsAnimation = tour.isAnimating && by === 1
  const isElsewhere = !tour.isAnimating && !isAtOrSeekingTourStep(run, tour)
  const current = getCurrentTourStepIndex(run, tour)
  const next = skipsAnimation || ((isElsewhere || tour.isFinished) && by === -1) ? current : current + by
  if (tour.entries[next] === undefined) return endTourDetour(run)
  // Parts are unrelated, so there is no transition between them.
  const isNewPart = tour.entries[next]?.part !== tour.entries[current]?.part
  void (by === 1 && !skipsAnimation && !isNewPart ? animateToStep(run, next) : jumpToTourStep(run, next))
  return true
}

/** Seeks to tour step `index` without animation and resets its question, or gives it `answer`. Resolves when it is displayed. */
export async function jumpToTourStep(run: Run, index: number, answer?: Partial<StepAnswer>): Promise<void> {
  const tour = getTourStore(run)
  const { entries } = tour.getState()
  const entry = entries[index]
  if (entry === undefined) return
  const isShown =
    isSceneOpen(run, entry) &&
    isAtTourStep(run, { ...tour.getState(), index, isAnimating: false, isAnswerRevealed: false })
  tour.setState({ index, isAnimating: false, isSeeking: !isShown, ...INITIAL_STEP_STATE, ...answer })
  await showStep(run, entry)
  if (isStillAt(tour.getState(), entries, index)) tour.setState({ isSeeking: false })
}

async function showStep(run: Run, entry: TourEntry): Promise<void> {
  const { opened, isAnswerRevealed } = getTourStore(run).getState()
  if (opened !== null) revertToScenario(run, opened.scenario)
  pausePlayback(run)
  const { question } = entry.step
  const { at, skip } = isAnswerRevealed && question?.kind === 'decide' ? question.until : entry.step
  await (isSceneOpen(run, entry)
    ? run.player.seek({ kind: 'time', at, skip })
    : openScene(run, entry, { at, skip }))
}

async function animateToStep(run: Run, index: number): Promise<void> {
  const tour = getTourStore(run)
  const { entries } = tour.getState()
  const entry = entries[index]
  if (entry === undefined) return
  // Having reached a goal, the user need not watch the scene's solution get there too.
  const resumeAt = entries[index - 1]?.scene === entry.scene ? tour.getState().attempt?.resumeAt : null
  tour.setState({ index, isAnimating: true, isSeeking: false, ...INITIAL_STEP_STATE })
  if (resumeAt != null)
    await openScene(run, entry, resumeAt < entry.step.at ? { at: resumeAt, skip: null } : entry.step)
  else if (!isSceneOpen(run, entry)) await transitionToScene(run, entry)
  await run.player.playTo(getTourStepPosition(entry.step), { maxMs: MAX_STEP_ANIMATION_MS })
  if (isStillAt(tour.getState(), entries, index)) tour.setState({ isAnimating: false })
}

const isStillAt = (tour: Tour, entries: Tour['entries'], index: number): boolean =>
  tour.entries === entries && tour.index === index

function isSceneOpen(run: Run, { scene }: TourEntry): boolean {
  const { opened } = getTourStore(run).getState()
  return opened?.scene === scene && opened.scenario === run.state.getState().scenario
}

function openScene(
  run: Run,
  { scene }: TourEntry,
  { at, skip }: Pick<TourStep, 'at' | 'skip'>,
): Promise<void> {
  const tour = getTourStore(run)
  const source = tour.getState().scenes[scene]
  if (source === undefined) return Promise.resolve()
  const scenario = { ...source, view: { ...source.view, at, skip } }
  tour.setState({ opened: { scene, scenario } })
  return run.open(scenario)
}

/**
 * Opens the scenario of a tour step at the current playback time. If the old and new scenarios diverge before
 * that time, opens it just before they diverge. A task describes one moment, so only its lead-in is played.
 */
function transitionToScene(run: Run, entry: TourEntry): Promise<void> {
  const { scenario } = run.state.getState()
  const next = getTourStore(run).getState().scenes[entry.scene] ?? scenario
  const kind = entry.step.question?.kind
  const leadIn = kind === 'goal' && isIdleUntil(next, entry.step.at) ? 0 : TASK_LEAD_IN_MICROS
  const earliest = kind === 'goal' || kind === 'decide' ? entry.step.at - leadIn : 0
  const commonTime = Math.min(Math.floor(run.player.now), lastCommonTime(scenario, next))
  const at = Math.max(commonTime, earliest) as Micros
  return openScene(run, entry, { at, skip: null })
}

/** Whether a scene starts with a leader and empty logs, and nobody intervenes before `at`, so there is nothing to watch. */
function isIdleUntil({ initial, script }: Scenario, at: Micros): boolean {
  if (initial === null || script.some((item) => item.at <= at)) return false
  return initial.some(({ isLeader }) => isLeader) && initial.every(({ log }) => log.length === 0)
}

/**
 * Returns the last time (µs) at which two scenarios have the same history; 0 if their initial states differ.
 */
function lastCommonTime(a: Scenario, b: Scenario): number {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  if (start(a) !== start(b)) return 0
  const i = a.script.findIndex((item, i) => JSON.stringify(item) !== JSON.stringify(b.script[i]))
  const next = (i === -1 ? [b.script[a.script.length]] : [a.script[i], b.script[i]]).map((item) => item?.at)
  return Math.max(0, Math.min(...next.map((at) => at ?? Infinity)) - 1)
}

/** Returns the playback position that a tour step shows. */
export const getTourStepPosition = ({ at, skip }: TourStep): Position & { kind: 'time' } => ({
  kind: 'time',
  at,
  skip,
})

/** Returns the tour part that contains the current step, or an empty part if no tour is active. */
export const getCurrentTourPart = ({ entries, index }: Tour): TourPart => entries[index]?.part ?? EMPTY_PART

/**
 * Returns the title of the tour part that begins at the current step, or an empty string if none begins
 * there.
 */
export const getTitleIfTourPartBegins = ({ entries, index }: Tour): string =>
  entries[index - 1]?.part === entries[index]?.part ? '' : (entries[index]?.part.title ?? '')

/** Marks the tour as completed, when the user advances past its last step. */
export const finishTour = (run: Run): void => getTourStore(run).setState({ isFinished: true })

/**
 * Whether a state change is a scenario edit made while presenting. Such an edit suspends the tour, and is
 * undone when the tour resumes.
 */
const isPresenterExperiment = (state: RunState, before: RunState): boolean =>
  isPresenting() && isEdit(state, before)

/** Whether a run state change was an edit, undo or redo, rather than the opening of another scenario. */
const isEdit = ({ undoable, redoable }: RunState, before: RunState): boolean =>
  [undoable, redoable].some((edits) => edits.at(-1)?.scenario === before.scenario)

/** Undoes or redoes edits until the run holds `scenario`. Does nothing if it is not in the edit history. */
function revertToScenario(run: Run, scenario: Scenario): void {
  const isIn = (edits: readonly { readonly scenario: Scenario }[]) =>
    edits.some((edit) => edit.scenario === scenario)
  const { undoable, redoable } = run.state.getState()
  const step = isIn(undoable) ? undoEdit : isIn(redoable) ? redoEdit : null
  if (step === null) return
  // Waiting edits would be undone too, and would make each undo wait behind them.
  run.dropQueuedActions()
  while (run.state.getState().scenario !== scenario) step(run)
}

/** Counts the steps in all scenarios of a tour part. */
export const countTourSteps = ({ scenes }: Pick<TourPartWithScenarios, 'scenes'>): number =>
  scenes.reduce((sum, { stops }) => sum + stops.length, 0)
