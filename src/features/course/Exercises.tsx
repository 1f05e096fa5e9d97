import { Check } from 'lucide-react'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { LOG_PUZZLES, puzzleProgressId } from '#content/practice/log-puzzles.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment, PRACTICE_URL_FRAGMENT, puzzleUrlFragment } from '#services/routing/routes.ts'
import { PRACTICE_TOPICS, type PracticeTopic } from './practice-session.ts'
import './exercises.css'
import './course.css'
import '#ui/workspace/page-layout.css'

const TOPIC_DESCRIPTIONS: Readonly<Record<PracticeTopic, string>> = {
  mix: t('A mix of the other four.'),
  vote: t('Grant or refuse a vote.'),
  append: t('Accept or reject new entries.'),
  commit: t('Decide how far to commit.'),
  winners: t('Find out who can win.'),
}

/**
 * Lists every exercise: generated questions, log puzzles and challenges.
 * @param props.doneIds The IDs of what the user has solved.
 */
export function Exercises({ doneIds }: { doneIds: readonly string[] }) {
  return (
    <div className="exercises">
      <section aria-label={t('Apply a rule')}>
        <h2>{t('Apply a rule')}</h2>
        <p className="page-about">{t('Decide in a server’s place. There is always a new question.')}</p>
        <div className="learn-cards exercise-topics">
          {PRACTICE_TOPICS.map((topic) => (
            <a key={topic} className="card learn-card" href={`${PRACTICE_URL_FRAGMENT}/${topic}`}>
              <b>{topic === 'mix' ? t('All topics') : PRACTICE_KIND_LABELS[topic]}</b>
              <span>{TOPIC_DESCRIPTIONS[topic]}</span>
            </a>
          ))}
        </div>
      </section>
      <Puzzles doneIds={doneIds} />
      <section aria-label={t('Steer a cluster')}>
        <h2>{t('Steer a cluster')}</h2>
        <p className="page-about">
          {t('Act on a live cluster until it reaches the goal. Any way of getting there counts.')}
        </p>
        <div className="learn-cards">
          {COURSE_CHALLENGES.map(({ id, title, question }) => (
            <a key={id} className="card learn-card" href={lessonUrlFragment(id)}>
              <b>{title}</b>
              <span>{question.text}</span>
              <span className="learn-footer">
                {doneIds.includes(id) && <Check aria-hidden="true" />}{' '}
                {doneIds.includes(id) ? t('Solved') : t('Start exercise')}
              </span>
            </a>
          ))}
        </div>
      </section>
    </div>
  )
}

/** A numbered link to each log puzzle. A puzzle is identified by `logs`, the notation of the logs that it shows. */
function Puzzles({ doneIds }: { doneIds: readonly string[] }) {
  const solved = LOG_PUZZLES.filter((logs) => doneIds.includes(puzzleProgressId(logs)))
  return (
    <section aria-label={t('Read the logs')}>
      <h2>
        {t('Read the logs')}{' '}
        {solved.length > 0 && (
          <span className="learn-count">
            {t('{count} of {total} solved', { count: solved.length, total: LOG_PUZZLES.length })}
          </span>
        )}
      </h2>
      <p className="page-about">
        {t('What can you deduce from the logs? The exercises get harder as you go.')}
      </p>
      <ol className="exercise-links">
        {LOG_PUZZLES.map((logs, i) => {
          const isSolved = solved.includes(logs)
          const number = i + 1
          return (
            <li key={logs}>
              <a
                className="card"
                href={puzzleUrlFragment(logs)}
                aria-label={
                  isSolved ? t('Exercise {number}, solved', { number }) : t('Exercise {number}', { number })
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
