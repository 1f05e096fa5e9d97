// "Make a lesson from this run": turns what is in the simulator into lesson steps (slides). It keeps any steps that the
// scenario already has, and generates steps for the rest of the run from its important events.

import { dequal } from 'dequal'
import { BLANK_LESSON, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { FROZEN_LOG_WINDOW } from '#services/lesson-player/frozen-run.ts'
import { addLesson } from '#services/lessons/saved-lessons.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { toScene } from './moments.ts'
import { narrateRun, type Simulation } from './narrate-run.ts'

/** The lesson steps that describe a run. */
export interface RunSteps {
  readonly steps: readonly LessonStep[]
  /** A message for the user if steps were left out because the run is long. Otherwise, an empty string. */
  readonly notice: string
}

/**
 * Saves a lesson about the simulator's run, and opens it in the editor.
 * @throws If the simulation fails.
 */
export async function makeLessonFromRun(run: Run): Promise<void> {
  const { scenario } = run.state.getState()
  const { steps, notice } = await convertRunToSteps(run)
  const title = scenario.name === FRESH_SCENARIO.name ? '' : toLesson(scenario).title
  if (notice !== '') showToast(notice)
  closeDialog()
  navigate(lessonEditorUrlFragment(addLesson(formatLesson({ ...BLANK_LESSON, title, steps }))))
}

/**
 * Resolves to the steps of the simulator's scenario. If it has none, or the user has acted on the cluster since the
 * last of them, generated steps follow for the remaining events and the outcome. Rejects if the simulation fails.
 */
export async function convertRunToSteps(run: Run): Promise<RunSteps> {
  const { scenario } = run.state.getState()
  const scene = toScene(scenario)
  const existingSteps = toLesson(scenario).steps.map((step) => ({ ...step, scene }))
  const last = existingSteps.at(-1)
  if (last !== undefined && !hasUserIntervenedSince(run, last)) return { steps: existingSteps, notice: '' }
  const { steps, notice } = await narrateInWorker(scene, run.records.knownTo, last)
  return { steps: [...existingSteps, ...steps].map((step, i) => ({ ...step, id: `step-${i + 1}` })), notice }
}

/**
 * Whether the user has added an intervention, such as a crash or a command, at or after a position. Those that the
 * scenario was opened with do not count, even if no step explains them.
 */
function hasUserIntervenedSince(run: Run, { at }: StoredPosition): boolean {
  const { scenario, undoable } = run.state.getState()
  // The oldest entry of the undo stack has the scenario as it was before any edit.
  const opened = undoable[0]?.scenario ?? scenario
  return scenario.script.some((item) => item.at >= at && !opened.script.some((other) => dequal(other, item)))
}

/**
 * Generates steps with `narrateRun`, in a separate simulation so that the user's run stays where it is.
 * @param watchedTo How far the user has played the run, in µs.
 * @param from The position up to which existing steps explain the run, if any do.
 */
async function narrateInWorker(scene: Scenario, watchedTo: number, from?: StoredPosition): Promise<RunSteps> {
  const replay = new Run(scene)
  pausePlayback(replay)
  replay.start()
  const simulation: Simulation = {
    records: replay.records,
    async frameAt(position) {
      const frame = await replay.frameAt(position, FROZEN_LOG_WINDOW)
      if (frame === null) throw new Error('the simulation has failed')
      return frame
    },
  }
  try {
    const { steps, omittedCount } = await narrateRun(scene, simulation, watchedTo, from)
    const notice = t(
      'This run is long, so the lesson skips {count, plural, one {# step} other {# steps}} before the outcome.',
      { count: omittedCount },
    )
    return { steps: steps.map(({ step }) => step), notice: omittedCount > 0 ? notice : '' }
  } finally {
    replay.close()
  }
}
