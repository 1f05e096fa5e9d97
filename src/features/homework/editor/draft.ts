// A draft holds a copy of the text of the teacher's own lessons, so editing such a lesson later does not change a link
// that was sent.

import type { Lesson } from '#content/lessons/lesson.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import {
  getCompletionPoint,
  type LessonPoint,
  listAssignablePoints,
  listGradedQuestions,
} from '#services/lessons/grading.ts'
import { peekLessonTitle } from '#services/lessons/saved-lessons.ts'
import type { AssignedLesson } from '../data/assigned-lesson.ts'
import { type AssignmentDefinition, MAX_NAME_LENGTH, resolveAssignment } from '../data/assignment.ts'

/**
 * Applies a change to a draft, and updates `counted`. A newly added lesson gets its default points.
 *
 * Challenges and questions that an app update has removed are dropped here rather than when the draft is loaded, so
 * that an untouched draft still gives the link that was sent.
 */
export function changeDraft(
  draft: AssignmentDefinition,
  change: Partial<AssignmentDefinition>,
): AssignmentDefinition {
  const before = resolveAssignment(draft)
  const challenges = draft.challenges.filter((id) => !before.removedChallengeIds.includes(id))
  const next = { ...draft, challenges, ...change }
  const hasChosenPoints = change.counted !== undefined
  if (hasChosenPoints) return next
  const counted = resolveAssignment(next).lessons.map((lesson) => {
    const earlier = before.lessons.find(({ source }) => source === lesson.source)
    const points = earlier === undefined ? listDefaultPoints(lesson) : carryOverPoints(earlier, lesson)
    return { lesson: lesson.id, ids: points.map(({ id }) => id) }
  })
  return { ...next, counted }
}

/**
 * Lists the points of `lesson` that counted in `earlier`, which is the same lesson before the change. They are matched
 * by index, because the IDs in a teacher's own lesson change when that lesson moves within the draft.
 */
function carryOverPoints(earlier: AssignedLesson, lesson: AssignedLesson): readonly LessonPoint[] {
  const wasCounted = listAssignablePoints(earlier).map(({ id }) => earlier.countedIds.includes(id))
  return listAssignablePoints(lesson).filter((_, i) => wasCounted[i])
}

/** Lists what counts in a lesson until the teacher chooses: its graded questions or, if it has none, finishing it. */
function listDefaultPoints(lesson: Lesson): readonly LessonPoint[] {
  const questions = listGradedQuestions(lesson)
  return questions.length > 0 ? questions : [getCompletionPoint(lesson)]
}

/**
 * Adds a lesson's Markdown to a draft, without its speaker notes. It replaces any earlier version of that lesson, which
 * is recognized by its title. A draft without a title takes the lesson's.
 */
export function addOwnLesson(draft: AssignmentDefinition, text: string): AssignmentDefinition {
  const title = peekLessonTitle(text)
  // All untitled lessons get the same placeholder as the empty text does, so that title identifies no lesson.
  const hasTitle = title !== peekLessonTitle('')
  const studentText = removeSpeakerNotes(text)
  const isSameLesson = (otherText: string) =>
    otherText === studentText || (hasTitle && peekLessonTitle(otherText) === title)
  const otherLessons = (draft.ownLessons ?? []).filter((otherText) => !isSameLesson(otherText))
  return changeDraft(draft, {
    title: draft.title || title.slice(0, MAX_NAME_LENGTH),
    ownLessons: [...otherLessons, studentText],
  })
}

/** Counts a draft's lessons, kinds of practice and challenges. Build Raft is one more, if assigned. */
export const countItems = ({
  lessons,
  ownLessons = [],
  practice,
  challenges,
  lastStage = 0,
}: AssignmentDefinition): number =>
  lessons.length + ownLessons.length + practice.length + challenges.length + (lastStage > 0 ? 1 : 0)
