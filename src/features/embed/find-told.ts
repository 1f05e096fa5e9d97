import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { isLink } from '../../services/routing/opens-fresh.ts'
import { placeIn } from '../../services/routing/routes.ts'
import { readAddress } from '../../services/sharing/library-address.ts'
import { AND } from '../../services/sharing/share.ts'
import type { Comparison } from '../../services/ui-state/page.ts'
import type { ActWithScenes } from '../../ui/tour/use-tour-run.ts'
import type { EmbedOptions } from './options.ts'

/** What a frame shows. */
export interface Told {
  readonly scenario: Scenario
  /** A lesson, and where in it to begin, from 0 on; `null` for a scenario, whose story comes with it. */
  readonly lesson: { readonly act: ActWithScenes; readonly stop: number } | null
  /** Shown beside the scenario. */
  readonly other: Comparison | null
}

/** What the fragment of an address leads to, or a sentence about what is wrong with it. */
export async function findTold(fragment: string, { from }: EmbedOptions): Promise<Told | string> {
  const place = placeIn(fragment)
  if (place.kind === 'lesson') return findLesson(place.id, place.stop - 1)
  if (!isLink(fragment)) return 'This frame has no scenario. Copy its code again from the Share dialog.'
  const [first = '', second] = fragment.split(AND)
  const read = await readAddress(first)
  if (!read.ok) return read.sentence
  const other = second === undefined ? null : await readAddress(`#${second}`)
  const { scenario } = read
  const view = from === null ? scenario.view : { ...scenario.view, at: millis(from), skip: null }
  return {
    scenario: { ...scenario, view },
    lesson: null,
    other: other?.ok === true ? { scenario: other.scenario } : null,
  }
}

async function findLesson(id: string, stop: number): Promise<Told | string> {
  const [{ COURSE }, { lessonAct }] = await Promise.all([
    import('../../content/lessons/course/course.ts'),
    import('../course/LessonPage.tsx'),
  ])
  const lesson = COURSE.find((one) => one.id === id)
  const scenario = lesson?.scenes[0]?.scenario
  if (lesson === undefined || scenario === undefined) return 'There is no lesson at this address.'
  return { scenario, lesson: { act: lessonAct(lesson), stop }, other: null }
}
