import { COURSE } from '../../content/lessons/course/course.ts'
import type { Lesson } from '../../content/lessons/lesson.ts'
import type { Lecture, LecturePart } from '../../core/scenario/lecture.ts'
import { libraryEntry } from '../persistence/library.ts'
import { titleOf } from '../persistence/names.ts'
import { lessonAddress, scenarioAddress } from '../routing/routes.ts'
import type { ActWithScenes } from '../tour/tour.ts'

/** One part of a lecture as it is told. */
export interface PlannedAct extends ActWithScenes {
  /** About how long it takes, questions included. */
  readonly minutes: number
}

/** An audience asks, and is asked: it takes longer than somebody alone with the page. */
const IN_A_HALL = 1.5
const MINUTES_PER_STOP = 0.8

/** `null` for a part that this version of the program does not have. */
export function actOf(part: LecturePart): PlannedAct | null {
  const { notes } = part
  if (part.kind === 'lesson') {
    const lesson = findLesson(part.id)
    if (lesson === undefined) return null
    const { title, scenes } = lesson
    const minutes = Math.round(lesson.minutes * IN_A_HALL)
    const address = lessonAddress(part.id)
    return { title, scenes: scenes.map(({ scenario }) => scenario), notes, address, minutes }
  }
  const scenario = part.kind === 'library' ? libraryEntry(part.id)?.scenario : part.scenario
  if (scenario === undefined) return null
  const minutes = Math.max(1, Math.round(scenario.stops.length * MINUTES_PER_STOP))
  const address = part.kind === 'library' ? scenarioAddress(part.id) : null
  return { title: titleOf(scenario.name), scenes: [scenario], notes, address, minutes }
}

/** Returns a lesson as a tour, titled with its number in the course. The introduction has no number. */
export function lessonAct(lesson: Lesson): ActWithScenes {
  const number = COURSE.indexOf(lesson)
  const title = number > 0 ? `${number} · ${lesson.title}` : lesson.title
  const scenes = lesson.scenes.map(({ scenario }) => scenario)
  return { title, notes: '', address: lessonAddress(lesson.id), scenes }
}

/** Returns the lesson with this id, if the course has one. */
export const findLesson = (id: string): Lesson | undefined => COURSE.find((lesson) => lesson.id === id)

/** All that there is to tell. */
export const programmeOf = ({ parts }: Lecture): readonly PlannedAct[] =>
  parts.map(actOf).filter((act) => act !== null)

export const stopsIn = ({ scenes }: Pick<PlannedAct, 'scenes'>): number =>
  scenes.reduce((sum, { stops }) => sum + stops.length, 0)

/** `6 parts, 34 stops, about 40 minutes` */
export function sizeOf(lecture: Lecture): string {
  const acts = programmeOf(lecture)
  const sum = (of: (act: PlannedAct) => number) => acts.reduce((total, act) => total + of(act), 0)
  const parts = `${lecture.parts.length} ${lecture.parts.length === 1 ? 'part' : 'parts'}`
  return lecture.parts.length === 0
    ? 'Nothing in it yet'
    : `${parts}, ${sum(stopsIn)} stops, about ${sum(({ minutes }) => minutes)} minutes`
}
