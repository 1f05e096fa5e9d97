// Returning to a slide undoes what the presenter has done to its cluster. That run is saved as a scenario of its own,
// which the Scenarios dialog lists.

import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { ENGINE_VERSION, MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { getOriginalScenario } from '#engine/client/run/edit-history.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getScenarioViewStateAtTime, getViewStateToSave } from '#engine/client/run/view-state.ts'
import { getCurrentStep, getLessonStore, isLessonSuspended } from '#services/lesson-player/lesson-state.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import { sanitizeNameInput } from '#services/persistence/names.ts'
import { createRandomId } from '#services/persistence/random.ts'
import {
  type SavedScenario,
  scenarioRepository,
  serializeEditJournal,
  serializeScenarioCompact,
} from '#services/persistence/scenario-repository.ts'

/** Saves every run that is improvised on a slide from now on. Later calls do nothing. */
export const keepImprovisedRuns = memoizePerRun((run): object => {
  /** The run since the presenter has left the slide. */
  let improvised: SavedScenario | null = null
  let isChanging = false
  const save = (record: SavedScenario, isUpdate: boolean) =>
    void trackWork(scenarioRepository.save(record, `${record.id}-copy`, { isUpdate }))
  run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations || isChanging) return
    isChanging = true
    const view = encodeBookmark(getScenarioViewStateAtTime(run.player.now, before))
    // The way back to the slide may take several undos, and a goal may yet accept the edit as a move.
    queueMicrotask(() => {
      isChanging = false
      const state = getLessonStore(run).getState()
      // The simulator itself saves its own scenario, for as long as that has the edits.
      const isSavedAtOnce = !explainsScenario(state.lesson)
      if (isLessonSuspended(run, state)) {
        improvised = toRecord(run, improvised)
        if (isSavedAtOnce) save(improvised, false)
      } else if (improvised !== null) {
        const hasReturned = run.state.getState().operations.at(-1) === 'undo'
        if (hasReturned) save({ ...improvised, view, savedAt: improvised.savedAt + 1 }, isSavedAtOnce)
        improvised = null
      }
    })
  })
  return {}
})

function toRecord(run: Run, earlier: SavedScenario | null): SavedScenario {
  const edits = run.state.getState()
  const name = earlier?.name ?? nameAfterSlide(run)
  const original = serializeScenarioCompact({ ...getOriginalScenario(edits), name })
  return {
    id: earlier?.id ?? createRandomId(),
    name,
    servers: edits.scenario.servers,
    acts: edits.scenario.script.length,
    savedAt: Date.now(),
    link: null,
    // The next visit is not to open with it.
    left: true,
    view: encodeBookmark(getViewStateToSave(run)),
    journal: serializeEditJournal(original, edits.operations),
    engine: ENGINE_VERSION,
  }
}

/** The lecture's title gets at most half of the name, unless the slide's leaves it more. */
function nameAfterSlide(run: Run): string {
  const state = getLessonStore(run).getState()
  const step = getCurrentStep(state)
  const slide = step === undefined ? '' : getStepLabel(step)
  const room = Math.max(MAX_SCENARIO_NAME_LENGTH / 2, MAX_SCENARIO_NAME_LENGTH - slide.length - 3)
  return sanitizeNameInput([state.lesson.title.slice(0, room), slide].filter(Boolean).join(' · '))
}
