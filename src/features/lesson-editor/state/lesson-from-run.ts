import { dequal } from 'dequal'
import { type Cursor, cursorAt } from '#analysis/story/cursor.ts'
import { BLANK_LESSON, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { addLesson } from '#services/lessons/saved-lessons.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { isUnnamed } from '#services/sharing/shared-name.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { findPoint } from './deck-point.ts'
import { getLastRest, type RunPart } from './episode-rests.ts'
import { toScene } from './moments.ts'
import { addSpeakerNotes } from './rest-slides.ts'
import {
  listSlides,
  MAX_RESTS,
  makeRunSlides,
  type RunExtent,
  type RunSlides,
  suggestParts,
} from './run-slides.ts'

/** What a run offers for a lesson, and what the user has chosen of it. */
export interface RunChoice {
  /** The steps that came with the scenario. */
  readonly ownSteps: readonly LessonStep[]
  readonly slides: RunSlides
  readonly keepsOwnSteps: boolean
  readonly chosenParts: readonly RunPart[]
  /** The parts that get a slide for every rest, if they are chosen. */
  readonly fullParts: readonly RunPart[]
}

/**
 * Makes a run's slides in a separate simulation, so that the run stays where it is, and suggests a choice. For a
 * scenario with steps, that is those steps, and the later episodes only if the user has intervened since.
 * @throws If the simulation fails, or `signal` aborts.
 */
export async function prepareRunChoice(
  run: Run,
  { signal, onProgress }: Pick<RunExtent, 'signal' | 'onProgress'> = {},
): Promise<RunChoice> {
  const { scenario } = run.state.getState()
  const scene = toScene(scenario)
  const copy = new Run(scene)
  pausePlayback(copy)
  copy.start()
  const extent = { from: findExcerptStart(run), watchedTo: run.records.simulatedTo, signal, onProgress }
  const slides = await makeRunSlides(copy, extent).finally(() => copy.close())

  const ownSteps = toLesson(scenario).steps.map((step) => ({ ...step, scene }))
  const last = ownSteps.at(-1)
  const isUnexplained = (part: RunPart) =>
    last === undefined ||
    (hasUserIntervenedSince(run, last) && (slides.rests[getLastRest(part)]?.step.at ?? 0) >= last.at)
  const chosenParts = suggestParts(slides).filter(isUnexplained)
  return { ownSteps, slides, keepsOwnSteps: true, chosenParts, fullParts: [] }
}

/** Of a run with too many rests, the stretch around the playhead is offered. Two thirds of it lie in the past. */
function findExcerptStart({ player }: Run): Cursor | undefined {
  const schedule = player.steppingSchedule
  if (schedule.beats.length < MAX_RESTS) return undefined
  const skippedCount = schedule.countBeatsUpTo(cursorAt(player.now)) - Math.floor((2 / 3) * MAX_RESTS)
  return schedule.beats[skippedCount - 1]?.rest
}

/**
 * Whether the user has added an intervention at or after a position. Those that the scenario was opened with do not
 * count, even if no step explains them.
 */
function hasUserIntervenedSince(run: Run, { at }: StoredPosition): boolean {
  const { scenario, undoable } = run.state.getState()
  // The oldest entry of the undo stack has the scenario as it was before any edit.
  const opened = undoable[0]?.scenario ?? scenario
  return scenario.script.some((item) => item.at >= at && !opened.script.some((other) => dequal(other, item)))
}

/** Lists the chosen steps, with IDs. The scenario's own come first. */
export function listChosenSteps(choice: RunChoice): LessonStep[] {
  const { ownSteps, keepsOwnSteps, slides, chosenParts, fullParts } = choice
  const generated = addSpeakerNotes(listSlides(slides, chosenParts, fullParts))
  return [...(keepsOwnSteps ? ownSteps : []), ...generated].map((step, i) => ({
    ...step,
    id: `step-${i + 1}`,
  }))
}

/** Returns the words of the title slide: the point of the chosen slides, and what was done. The user's own name comes first. */
export function chooseCover(
  scenario: Scenario,
  { slides, chosenParts }: Pick<RunChoice, 'slides' | 'chosenParts'>,
): Pick<Lesson, 'title' | 'description'> {
  const point = findPoint(listSlides(slides, chosenParts, []))
  const lines = isUnnamed(scenario)
    ? [point, translateStoredName(slides.topic ?? '')]
    : [toLesson(scenario).title, point]
  const [title = '', description = ''] = lines.filter(Boolean)
  return { title, description }
}

/** Saves the chosen steps about a run as a new lesson, and opens it in the editor. */
export function makeLessonFromRun(run: Run, choice: RunChoice): void {
  const cover = chooseCover(run.state.getState().scenario, choice)
  const lesson = { ...BLANK_LESSON, ...cover, steps: listChosenSteps(choice) }
  closeDialog()
  navigate(lessonEditorUrlFragment(addLesson(formatLesson(lesson))))
}
