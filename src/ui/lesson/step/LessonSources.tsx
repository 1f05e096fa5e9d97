import type { LessonSource } from '#content/lessons/lesson.ts'
import { activeCatalog, t, tInContext } from '#core/i18n/translate.ts'
import { tRich } from '../../components/rich-message.ts'
import './lesson-sources.css'

interface Props {
  readonly sources: readonly LessonSource[] | undefined
  /** Leaves out the titles, to fit on a slide. */
  readonly isBrief?: boolean
}

const KIND_LABELS: Readonly<Record<LessonSource['kind'], string>> = {
  Postmortem: t('Postmortem'),
  Analysis: tInContext('kind of report', 'Analysis'),
  'Bug report': t('Bug report'),
  'Pull request': t('Pull request'),
  'Test report': t('Test report'),
  'Design document': t('Design document'),
}

/** Cites the reports that a lesson is modeled on, as links that open in a new tab. Renders nothing without any. */
export function LessonSources({ sources = [], isBrief = false }: Props) {
  if (sources.length === 0) return null
  return (
    // Keep screen readers from announcing the list again on every step of the lesson.
    <ul className="lesson-sources" aria-label={t('Sources')} aria-live="off">
      {sources.map(({ kind, title, publisher, date, url }) => {
        const link = (
          <a href={url} target="_blank" rel="noreferrer" lang="en" translate="no">
            {isBrief ? publisher : title}
          </a>
        )
        const publisherName = <span translate="no">{publisher}</span>
        const values = { kind: KIND_LABELS[kind], link, publisher: publisherName, date: formatDate(date) }
        return (
          <li key={url}>
            {isBrief
              ? tRich('{kind}: {link}, {date}', values)
              : tRich('{kind}: {link}, {publisher}, {date}', values)}
          </li>
        )
      })}
    </ul>
  )
}

/** Formats a date such as `2020-11-27`, or a month such as `2019-10`, in the active language. */
const formatDate = (date: string): string =>
  new Date(date).toLocaleDateString(activeCatalog().locale, {
    year: 'numeric',
    month: 'long',
    day: date.length > 'YYYY-MM'.length ? 'numeric' : undefined,
    timeZone: 'UTC',
  })
