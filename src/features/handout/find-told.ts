import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { findLecture } from '../../services/lectures/find-lecture.ts'
import { titleOf } from '../../services/persistence/names.ts'
import { isLink } from '../../services/routing/opens-fresh.ts'
import { placeIn } from '../../services/routing/routes.ts'
import { meetAt } from '../../services/sharing/join.ts'
import { readAddress } from '../../services/sharing/library-address.ts'
import type { ActWithScenes } from '../../ui/tour/use-tour-run.ts'

/** What is told at an address. */
export interface Told {
  readonly acts: readonly ActWithScenes[]
  /** Where it can be seen on a screen. */
  readonly address: string
}

/** What to print; or a sentence about why there is nothing. `own` is the viewer's cluster, which has no address. */
export async function findTold(address: string, own: Run): Promise<Told | string> {
  const place = placeIn(address)
  if (place.kind === 'cluster' && !isLink(address)) return ofOwn(own)
  const acts =
    place.kind === 'lesson'
      ? await ofLesson(place.id)
      : place.kind === 'talk'
        ? await ofLecture(place.of)
        : await ofLink(address)
  return typeof acts === 'string' ? acts : { acts, address }
}

async function ofOwn(own: Run): Promise<Told | string> {
  const { frame } = own.state.getState()
  // After a reload, it has yet to be opened.
  if (frame === null || !own.isPresent(frame))
    await new Promise<void>((resolve) => own.afterLastEdit(resolve))
  const acts = ofScenario(own.state.getState().scenario)
  return typeof acts === 'string' ? acts : { acts, address: (await meetAt(own)).to }
}

async function ofLink(address: string): Promise<readonly ActWithScenes[] | string> {
  if (!isLink(address)) return 'The address is not complete.'
  const read = await readAddress(address)
  return read.ok ? ofScenario(read.scenario) : read.sentence
}

const ofScenario = (scenario: Scenario): readonly ActWithScenes[] | string =>
  scenario.stops.length === 0
    ? 'This scenario has no stops. Add stops to it, then print it.'
    : [{ title: titleOf(scenario.name), notes: '', address: null, scenes: [scenario] }]

async function ofLesson(id: string): Promise<readonly ActWithScenes[] | string> {
  const [{ COURSE }, { lessonAct }] = await Promise.all([
    import('../../content/lessons/course/course.ts'),
    import('../course/LessonPage.tsx'),
  ])
  const lesson = COURSE.find((one) => one.id === id)
  return lesson === undefined ? 'There is no lesson at this address.' : [lessonAct(lesson)]
}

async function ofLecture(of: string): Promise<readonly ActWithScenes[] | string> {
  const lecture = await findLecture(of)
  if (typeof lecture === 'string') return lecture
  const { programmeOf, stopsIn } = await import('../../services/lectures/programme.ts')
  const acts = programmeOf(lecture).filter((act) => stopsIn(act) > 0)
  return acts.length === 0 ? 'There is nothing in this lecture yet.' : acts
}
