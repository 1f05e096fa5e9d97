import { Check } from 'lucide-react'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { LOG_PUZZLES, puzzleProgressId } from '#content/practice/log-puzzles.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/question-text.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment, PRACTICE_URL_FRAGMENT, puzzleUrlFragment } from '#services/routing/routes.ts'
import { PRACTICE_TOPICS } from './practice-session.ts'
import './exercises.css'

/**
 * Lists every kind of exercise: practice questions, log puzzles and challenges.
 * @param done The IDs of what the user has solved.
 */
export function Exercises({ done }: { done: readonly string[] }) {
  return (
    <div className="exercises">
      <section aria-label={t('Practice questions')}>
        <h2>{t('Practice questions')}</h2>
        <p className="learn-about">{t('Apply one rule to a cluster. There is always a new question.')}</p>
        <ul className="exercise-links">
          {PRACTICE_TOPICS.map((topic) => (
            <li key={topic}>
              <a href={`${PRACTICE_URL_FRAGMENT}/${topic}`}>
                {topic === 'mix' ? t('All topics') : PRACTICE_KIND_LABELS[topic]}
              </a>
            </li>
          ))}
        </ul>
      </section>
      <Puzzles done={done} />
      <section className="exercise-challenges" aria-label={t('Challenges')}>
        <h2>{t('Challenges')}</h2>
        <p className="learn-about">
          {t('Act on a live cluster until it reaches the goal. Any way of getting there counts.')}
        </p>
        <div className="learn-cards">
          {COURSE_CHALLENGES.map(({ id, title, question }) => (
            <a key={id} className="learn-card" href={lessonUrlFragment(id)}>
              <b>{title}</b>
              <span>{question.text}</span>
              <span className="learn-footer">
                {done.includes(id) && <Check aria-hidden="true" />}{' '}
                {done.includes(id) ? t('Solved') : t('Start challenge')}
              </span>
            </a>
          ))}
        </div>
      </section>
    </div>
  )
}

function Puzzles({ done }: { done: readonly string[] }) {
  const solved = LOG_PUZZLES.filter((logs) => done.includes(puzzleProgressId(logs)))
  return (
    <section aria-label={t('Puzzles')}>
      <h2>
        {t('Puzzles')}{' '}
        {solved.length > 0 && (
          <span>{t('{count} of {total} solved', { count: solved.length, total: LOG_PUZZLES.length })}</span>
        )}
      </h2>
      <p className="learn-about">
        {t('What can you deduce from the logs? The puzzles get harder as you go.')}
      </p>
      <ol className="exercise-links">
        {LOG_PUZZLES.map((logs, i) => {
          const isSolved = solved.includes(logs)
          const number = i + 1
          return (
            <li key={logs}>
              <a
                href={puzzleUrlFragment(logs)}
                aria-label={
                  isSolved ? t('Puzzle {number}, solved', { number }) : t('Puzzle {number}', { number })
                }
                data-solved={isSolved || undefined}
              >
                {isSolved ? <Check aria-hidden="true" /> : number}
              </a>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
