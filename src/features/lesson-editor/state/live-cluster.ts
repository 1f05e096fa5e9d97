import { dequal } from 'dequal'
import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { FROZEN_LOG_WINDOW } from '#services/lesson-player/frozen-run.ts'
import { attachStep } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool, setSelection } from '#services/selection/selection.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { changeRun, getSelected } from '../model/edits.ts'
import type { EditorSession, EditorState } from './editor-session.ts'
import { toScene } from './moments.ts'

/**
 * Makes `run` show the selected step, and turns what the user does to the cluster into edits of the lesson. Returns a
 * function that stops.
 */
export function connectLiveCluster(session: EditorSession, run: Run): () => void {
  // Acting early in a run must not discard what later steps show.
  run.keepsLaterInterventions = true
  let openScene: Scenario | null = null
  let isActing = false
  let shown: { readonly visit: number; readonly place: unknown } | null = null

  function goTo(step: LessonStep): void {
    const { scene, at, skip } = step
    pausePlayback(run)
    resetRingTool(run)
    setSelection(run, null)
    if (scene === null) return
    if (scene === openScene) return void run.player.seek(toRunPosition(step))
    openScene = scene
    void run.open({ ...scene, view: { at, skip, selection: null } }).then(simulateAhead)
  }

  /** Gives the seek bar the episodes up to the run's last step or intervention, wherever the playhead is. */
  function simulateAhead(): void {
    const steps =
      session.state.getState().draft?.lesson.steps.filter(({ scene }) => scene === openScene) ?? []
    const at = micros(Math.max(0, ...[...steps, ...(openScene?.script ?? [])].map(({ at }) => at)))
    if (at > run.records.knownTo) void run.frameAt({ kind: 'time', at }, FROZEN_LOG_WINDOW)
  }

  function show({ draft, visit }: EditorState): void {
    if (draft === null) return
    const step = getSelected(draft) ?? BLANK_STEP
    const next = { visit, place: [step.id, step.at, step.skip] }
    const hasOtherScene = step.scene !== null && step.scene !== openScene
    if (hasOtherScene || (!isActing && !dequal(next, shown))) goTo(step)
    shown = next
    // Without an ID, a lesson has no live goals, and shows options in the order in which they were written.
    attachStep(run, { lesson: { ...draft.lesson, id: '' }, index: draft.index })
  }

  show(session.state.getState())
  const stopShowing = session.state.subscribe((state, before) => {
    if (state.draft !== before.draft) show(state)
  })
  const stopRecording = run.state.subscribe(({ operations, scenario }, before) => {
    const edit = operations.at(-1)
    if (operations === before.operations || typeof edit !== 'object') return
    const scene = toScene(scenario)
    openScene = scene
    isActing = true
    const marked = countMarkedSteps(session)
    session.edit((draft) => changeRun(draft, scene, edit.before))
    if (countMarkedSteps(session) > marked)
      showToast(
        t('This changes the run for the later steps too. They are marked for you to check.'),
        'plain',
        {
          label: t('Undo'),
          run: () => session.undoOrRedo('undo'),
        },
      )
    isActing = false
    // If the edit was refused, this brings back the former run.
    show(session.state.getState())
    run.withSettledFrame(simulateAhead)
  })
  return () => {
    stopShowing()
    stopRecording()
  }
}

const countMarkedSteps = ({ state }: EditorSession): number =>
  state.getState().draft?.lesson.steps.filter(({ needsReview }) => needsReview).length ?? 0
