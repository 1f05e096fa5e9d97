import { dequal } from 'dequal'
import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { pickBookmark } from '#core/scenario/bookmark.ts'
import { moveView, type Scenario } from '#core/scenario/scenario.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { FROZEN_LOG_WINDOW } from '#services/lesson-player/frozen-run.ts'
import { attachStep } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool, setSelection } from '#services/selection/selection.ts'
import { changeRun, type Draft, getShownStep } from '../model/edits.ts'
import type { EditorSession, EditorState } from './editor-session.ts'
import { toScene } from './moments.ts'
import { MOVED_TO_DECISION_MESSAGE } from './problems.ts'

/**
 * Makes `run` show the selected step, and turns what the user does to the cluster into edits of that step's scene.
 * Returns a function that stops.
 */
export function connectLiveCluster(session: EditorSession, run: Run): () => void {
  // By default, a new action discards the later ones in the run's script. Keep them, because later steps show them.
  run.keepsLaterInterventions = true
  let openScene: Scenario | null = null
  /** Set while the user's action is being written to the lesson. That change must not move the playhead. */
  let isRecordingAction = false
  /**
   * What was shown last. The run seeks to the step again whenever any part of this changes. Because of
   * `selectCallCount`, selecting the shown step again rewinds the run to it.
   */
  let lastShown:
    | (Pick<LessonStep, 'id' | 'at' | 'skip' | 'stage'> & Pick<EditorState, 'selectCallCount'>)
    | null = null

  function goTo(step: LessonStep): void {
    const { scene } = step
    pausePlayback(run)
    // Go back from a tool such as Crash to plain selecting.
    resetRingTool(run)
    setSelection(run, null)
    if (scene === null) return
    if (scene === openScene) return void run.player.seek(pickBookmark(step))
    openScene = scene
    void run.open({ ...scene, view: moveView({ selection: null }, step) }).then(simulateAhead)
  }

  /** Simulates up to the scene's last step or scripted action, so that the seek bar can mark the events until then. */
  function simulateAhead(): void {
    const steps =
      session.state.getState().draft?.lesson.steps.filter(({ scene }) => scene === openScene) ?? []
    const times = [...steps, ...(openScene?.script ?? [])].map(({ at }) => at)
    const at = micros(Math.max(0, ...times))
    const simulatedTo = run.records.simulatedTo
    // Asking for the cluster's state at `at` simulates up to there. The state is unused, so any log window will do.
    if (at > simulatedTo) void run.frameAt({ kind: 'time', at }, FROZEN_LOG_WINDOW)
  }

  function show({ draft, selectCallCount }: EditorState): void {
    if (draft === null) return
    const step = getShownStep(draft) ?? BLANK_STEP
    const nowShown = { selectCallCount, id: step.id, at: step.at, skip: step.skip, stage: step.stage }
    const hasOtherScene = step.scene !== null && step.scene !== openScene
    if (hasOtherScene || (!isRecordingAction && !dequal(nowShown, lastShown))) goTo(step)
    lastShown = nowShown
    // Make this the run's current step, without seeking.
    // Clear the lesson's ID, so that the slide shows a question's options in written order instead of shuffling them.
    attachStep(run, { lesson: { ...draft.lesson, id: '' }, index: draft.index })
  }

  /** Writes the scenario that the user's action has produced into the lesson. The action happened at `position`. */
  function recordAction(scenario: Scenario, position: StoredPosition): void {
    const scene = toScene(scenario)
    openScene = scene
    isRecordingAction = true
    const before = session.state.getState().draft
    const isChanged = session.edit((draft) => changeRun(draft, scene, position))
    if (isChanged) reportSideEffects(session, before, scene)
    isRecordingAction = false
    // The session refuses an edit that makes the lesson too long or unreadable. The step then still has its former
    // scene, which `show` opens again.
    show(session.state.getState())
    run.withSettledFrame(simulateAhead)
  }

  show(session.state.getState())
  const stopShowing = session.state.subscribe((state, previous) => {
    if (state.draft !== previous.draft) show(state)
  })
  const stopRecording = run.state.subscribe(({ operations, scenario }, previous) => {
    // An operation is either an object that describes a change, or the string 'undo' or 'redo'.
    const latest = operations.at(-1)
    if (operations === previous.operations || typeof latest !== 'object') return
    const positionBeforeAction = latest.before
    recordAction(scenario, positionBeforeAction)
  })
  return () => {
    stopShowing()
    stopRecording()
  }
}

/** Tells the author what changing the run to `scene` has done besides, or failed to do. */
function reportSideEffects(session: EditorSession, before: Draft | null, scene: Scenario): void {
  const after = session.state.getState().draft
  if (before === null || after === null) return
  const step = getShownStep(after)
  if (step?.scene !== scene)
    session.showToastUntilEdit(
      t('This slide keeps its run, because the change would prevent the decision that it asks about.'),
    )
  else if (step.at !== getShownStep(before)?.at) session.offerUndo(MOVED_TO_DECISION_MESSAGE)
  else if (countStepsToReview(after) > countStepsToReview(before))
    session.offerUndo(t('This changes the run for the later slides too. They are marked for you to check.'))
}

const countStepsToReview = ({ lesson }: Draft): number =>
  lesson.steps.filter(({ needsReview }) => needsReview).length
