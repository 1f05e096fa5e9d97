import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { hasLostPoints } from '../data/assigned-lesson.ts'
import type { Assignment } from '../data/assignment.ts'
import '../styles/homework.css'

const formatTitles = (titles: readonly string[]) =>
  formatList(titles.map((title) => t('“{title}”', { title })))

/**
 * A notice on the homework pages that says how updates to the app have changed an assignment since its link was made,
 * and what that means for scores. Renders nothing if the assignment is unaffected.
 */
export function UpdateNotice({ assignment }: { assignment: Assignment }) {
  const { lessons, unreadableTitles, removedChallengeIds, isRevised } = assignment
  const changedTitles = lessons.filter(hasLostPoints).map(({ title }) => title)
  const sentences = [
    unreadableTitles.length > 0 &&
      t(
        /* id: assignedLessonUnreadable */ 'This version of Whitewater cannot read {titles}. Scores and totals count only the other items.',
        {
          titles: formatTitles(unreadableTitles),
        },
      ),
    changedTitles.length > 0 &&
      t(
        /* id: assignedQuestionsChanged */ 'An update has changed or removed questions in {titles}. Scores and totals count only the unchanged questions.',
        { titles: formatTitles(changedTitles) },
      ),
    isRevised &&
      t(
        /* id: assignmentRevised */ 'The lessons have been revised since this assignment was made. Answers to unchanged questions still count, but new and changed questions need a new answer.',
      ),
    removedChallengeIds.length > 0 &&
      t(
        /* id: challengesRemoved */ '{count, plural, one {# exercise in this assignment has} other {# exercises in this assignment have}} been removed from Whitewater. Scores and totals count only the remaining items. Result files still include any saved solutions.',
        { count: removedChallengeIds.length },
      ),
  ].filter((sentence) => typeof sentence === 'string')
  if (sentences.length === 0) return null
  return (
    <p className="notice homework-notice" role="note">
      {joinSentences(...sentences)}
    </p>
  )
}
