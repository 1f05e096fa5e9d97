// Returning to a slide undoes what the presenter has done to its cluster, and closing a detour or a comparison ends its
// run. Such runs are saved as scenarios of their own, which the Scenarios dialog lists.

import { encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { ENGINE_VERSION, MAX_SCENARIO_NAME_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { getOriginalScenario } from '#engine/client/run/edit-history.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getScenarioViewStateAtTime, getViewStateToSave } from '#engine/client/run/view-state.ts'
import { sanitizeNameInput } from '../persistence/names.ts'
import { warnIfSaveFails } from '../persistence/open-scenario.ts'
import { createRandomId } from '../persistence/random.ts'
import {
  type SavedScenario,
  scenarioRepository,
  serializeEditJournal,
  serializeScenarioCompact,
} from '../persistence/scenario-repository.ts'
import { getCurrentStep, getLessonStore, isLessonSuspended } from './lesson-state.ts'
import { getStepLabel } from './outline.ts'
import { hasUnrevealedAnswer } from './questions.ts'

/** Saves every run that is improvised on a slide from now on. Later calls do nothing. */
export const keepImprovisedRuns = memoizePerRun((run): object => {
  const isImprovised = () => isLessonSuspended(run, getLessonStore(run).getState())
  keepEdits(run, isImprovised, () => nameAfterSlide(run))
  return {}
})

/** Saves a run after each edit that leaves it `isImprovised`, under the name that it has at the first. */
export function keepEdits(run: Run, isImprovised: () => boolean, getName: () => string): void {
  let latest: SavedScenario | null = null
  let isAway = false
  let isChanging = false
  const save = (record: SavedScenario, isUpdate = false) => {
    latest = record
    saveRecord(record, isUpdate)
  }
  run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations || isChanging) return
    isChanging = true
    const view = encodeBookmark(getScenarioViewStateAtTime(run.player.now, before))
    // The way back to the slide may take several undos, and a goal may yet accept the edit as a move.
    queueMicrotask(() => {
      const wasAway = isAway
      const lastOperation = run.state.getState().operations.at(-1)
      isChanging = false
      isAway = isImprovised()
      const continued = wasAway || lastOperation === 'redo' ? latest : null
      if (isAway) save(toEditedRecord(run, continued ?? { id: createRandomId(), name: getName() }))
      // Reopening is to show the moment at which the presenter went back.
      else if (continued !== null && lastOperation === 'undo')
        save({ ...continued, view, savedAt: continued.savedAt + 1 }, true)
    })
  })
}

/** Saves a scenario that is shown only as a detour, such as a counterexample. */
export function keepScenario(scenario: Scenario): void {
  const journal = serializeEditJournal(serializeScenarioCompact(scenario), [])
  saveRecord(toRecord(createRandomId(), scenario, journal), false)
}

function saveRecord(record: SavedScenario, isUpdate: boolean): void {
  const saving = scenarioRepository.save(record, `${record.id}-copy`, { isUpdate })
  void trackWork(warnIfSaveFails(record.id, saving))
}

function toEditedRecord(run: Run, { id, name }: Pick<SavedScenario, 'id' | 'name'>): SavedScenario {
  const edits = run.state.getState()
  const original = serializeScenarioCompact({ ...getOriginalScenario(edits), name })
  const journal = serializeEditJournal(original, edits.operations)
  return toRecord(id, { ...edits.scenario, name, view: getViewStateToSave(run) }, journal)
}

const toRecord = (id: string, { name, servers, script, view }: Scenario, journal: string): SavedScenario => ({
  id,
  name,
  servers,
  acts: script.length,
  savedAt: Date.now(),
  link: null,
  // The next visit is not to open with it.
  left: true,
  view: encodeBookmark(view),
  journal,
  engine: ENGINE_VERSION,
})

/** Names a run after its lecture and slide. The lecture gets at most half of the name, unless the slide leaves it more. */
export function nameAfterSlide(run: Run): string {
  const state = getLessonStore(run).getState()
  const step = getCurrentStep(state)
  // The name is shown with the run's QR code, and a title may give away the answer.
  const openQuestion = hasUnrevealedAnswer(state) ? step?.question?.text : ''
  const slide = step === undefined ? '' : getStepLabel(openQuestion ? { ...step, title: openQuestion } : step)
  const room = Math.max(MAX_SCENARIO_NAME_LENGTH / 2, MAX_SCENARIO_NAME_LENGTH - slide.length - 3)
  const lecture = shorten(state.lesson.title || translateStoredName(run.state.getState().scenario.name), room)
  return sanitizeNameInput(shorten([lecture, slide].filter(Boolean).join(' · '), MAX_SCENARIO_NAME_LENGTH))
}

/** Does not cut a surrogate pair in two. */
const shorten = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 1).replace(/[\s\ud800-\udbff]$/, '')}…` : text
