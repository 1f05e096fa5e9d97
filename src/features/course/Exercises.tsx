import { Check, ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { PRACTICE_KINDS, type PracticeKind } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { LOG_PUZZLES, puzzleProgressId } from '#content/practice/log-puzzles.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { lessonUrlFragment, PRACTICE_URL_FRAGMENT, puzzleUrlFragment } from '#services/routing/routes.ts'
import { termColor } from '#ui/components/format.ts'
import { ClusterThumbnail } from '#ui/pictures/ClusterThumbnail.tsx'
import './exercises.css'
import '#ui/pictures/cluster-thumbnail.css'

const TOPIC_DESCRIPTIONS: Readonly<Record<PracticeKind, string>> = {
  vote: t('Grant or refuse'),
  append: t('Accept or reject'),
  commit: t('Decide how far'),
  winners: t('Find who can win'),
}

/** The log puzzles are sorted by difficulty, and divided evenly among these levels. */
const LEVELS = [t('Easy'), t('Medium'), t('Hard'), t('Expert')]
const PUZZLES_PER_LEVEL = LOG_PUZZLES.length / LEVELS.length

interface Exercise {
  readonly href: string
  readonly isSolved: boolean
}

/** Where a series continues: at its first unsolved exercise, or else at its start. */
const findNext = (series: readonly Exercise[]) =>
  (series.find(({ isSolved }) => !isSolved) ?? series[0])?.href

const countSolved = (series: readonly Exercise[]) => series.filter(({ isSolved }) => isSolved).length

const isInProgress = (series: readonly Exercise[]) =>
  countSolved(series) > 0 && countSolved(series) < series.length

/**
 * Shows a card for each kind of exercise: generated questions, log puzzles and challenges.
 * @param props.doneIds The IDs of what the user has solved.
 */
export function Exercises({ doneIds }: { doneIds: readonly string[] }) {
  const puzzles = LOG_PUZZLES.map((logs) => ({
    href: puzzleUrlFragment(logs),
    isSolved: doneIds.includes(puzzleProgressId(logs)),
  }))
  const challenges = COURSE_CHALLENGES.map(({ id, title }) => ({
    title,
    href: lessonUrlFragment(id),
    isSolved: doneIds.includes(id),
  }))
  const practice = [{ href: `${PRACTICE_URL_FRAGMENT}/mix`, isSolved: false }]
  const suggested = [puzzles, challenges].find(isInProgress) ?? practice
  return (
    <div className="exercises">
      <Kind
        title={t('Apply a rule')}
        about={t('Decide in a server’s place. There is always a new question.')}
        picture={<ClusterThumbnail notation="c2 f1 f1" />}
        series={practice}
        isSuggested={suggested === practice}
      >
        {PRACTICE_KINDS.map((kind) => (
          <Row key={kind} href={`${PRACTICE_URL_FRAGMENT}/${kind}`} label={PRACTICE_KIND_LABELS[kind]}>
            {TOPIC_DESCRIPTIONS[kind]}
          </Row>
        ))}
      </Kind>
      <Kind
        title={t('Read the logs')}
        about={t('Work out whether some logs can occur, who can win, and what is committed.')}
        picture={<LogsThumbnail />}
        series={puzzles}
        isSuggested={suggested === puzzles}
      >
        {LEVELS.map((label, i) => {
          const level = puzzles.slice(i * PUZZLES_PER_LEVEL, (i + 1) * PUZZLES_PER_LEVEL)
          const count = countSolved(level)
          return (
            <Row key={label} href={findNext(level)} label={label}>
              {count === level.length ? (
                <Solved />
              ) : (
                t('{count} of {total} solved', { count, total: level.length })
              )}
            </Row>
          )
        })}
      </Kind>
      <Kind
        title={t('Steer a cluster')}
        about={t('Act on a live cluster until it reaches the goal. Any way of getting there counts.')}
        picture={<ClusterThumbnail notation="L3 f3 x f2 f3 | 4" />}
        series={challenges}
        isSuggested={suggested === challenges}
      >
        {challenges.map(({ title, href, isSolved }) => (
          <Row key={href} href={href} label={title}>
            {isSolved && <Solved />}
          </Row>
        ))}
      </Kind>
    </div>
  )
}

interface KindProps {
  readonly title: string
  readonly about: string
  readonly picture: ReactNode
  /** The exercises that the card's button leads through. */
  readonly series: readonly Exercise[]
  /** Whether its button is the page's main one. */
  readonly isSuggested: boolean
  readonly children: ReactNode
}

/** One kind of exercise, with its parts and a button that opens the next one. */
function Kind({ title, about, picture, series, isSuggested, children }: KindProps) {
  const restartLabel = countSolved(series) === 0 ? t('Start') : tInContext('a finished lesson', 'Review')
  return (
    <section className="card exercise-kind" aria-label={title}>
      {picture}
      <h2>{title}</h2>
      <p>{about}</p>
      <ul>{children}</ul>
      <a className={isSuggested ? 'button primary' : 'button'} href={findNext(series)}>
        {isInProgress(series) ? t('Continue') : restartLabel}
      </a>
    </section>
  )
}

const Row = ({ href, label, children }: { href: string | undefined; label: string; children: ReactNode }) => (
  <li>
    <a href={href}>
      {label} <span>{children}</span> <ChevronRight aria-hidden="true" />
    </a>
  </li>
)

const Solved = () => (
  <>
    <Check aria-hidden="true" /> {t('Solved')}
  </>
)

const THUMBNAIL_LOGS = [
  [1, 1, 2, 4],
  [1, 1, 2],
  [1, 1, 3, 3],
]

/** Three decorative logs, in a picture of the same size as a `ClusterThumbnail`. */
const LogsThumbnail = () => (
  <svg className="thumbnail" viewBox="0 0 220 110" aria-hidden="true">
    {THUMBNAIL_LOGS.map((log, row) =>
      log.map((term, column) => (
        <rect
          key={`${row} ${column}`}
          x={54 + 29 * column}
          y={16 + 29 * row}
          width={24}
          height={24}
          rx={5}
          color={termColor(term)}
        />
      )),
    )}
  </svg>
)
