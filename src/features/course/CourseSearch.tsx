import { Search } from 'lucide-react'
import { useState } from 'react'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { searchCourse, searchScenarioLibrary } from '#content/search/search.ts'
import { t } from '#core/i18n/translate.ts'
import { getHistoryEntryQuery, setHistoryEntryQuery } from '#services/routing/navigation.ts'
import { lessonUrlFragment, scenarioUrlFragment } from '#services/routing/routes.ts'
import { useQueryLanguage } from '#ui/components/hooks/use-query-language.ts'
import { MarkedText } from '#ui/components/MarkedText.tsx'
import { getContinueUrlFragment } from './read-steps.ts'
import './course.css'
import '#ui/workspace/page-layout.css'

/** A search field for the lessons, with results that link to the matching steps, and to related library scenarios. */
export function CourseSearch() {
  // Following a result records the query in the browser's history entry, so that Back returns to the results. Typing
  // clears that record.
  const [query, setQuery] = useState(getHistoryEntryQuery)
  // A query in another language needs that translation of the course. Until it has loaded, a notice says so.
  const languageNotice = useQueryLanguage(query)
  const canSearch = query.trim() !== '' && languageNotice === null
  const lessons = canSearch ? searchCourse(query) : []
  const scenarios = canSearch ? searchScenarioLibrary(query) : []
  const hasNoMatchingLesson = canSearch && lessons.length === 0
  const results = [
    // `step` is the 1-based number of the matching step, or `null` if the lesson matches as a whole.
    ...lessons.map(({ lesson, step, title, excerpt }) => ({
      title,
      excerpt,
      href:
        step === null
          ? getContinueUrlFragment(lesson)
          : lessonUrlFragment(lesson.id, getStepAddress(lesson, step - 1)),
      source: step === null ? null : t('Step {step} of “{title}”', { step, title: lesson.title }),
    })),
    ...scenarios.map(({ entry, title, excerpt }) => ({
      title,
      excerpt,
      href: scenarioUrlFragment(entry.id),
      source: t('Scenario in the library'),
    })),
  ]
  // The status line is visible only if it explains why no lesson is listed. The count of matches is for screen readers.
  const isStatusVisible = languageNotice !== null || hasNoMatchingLesson
  return (
    <>
      <label className="learn-search">
        <Search aria-hidden="true" />
        <span className="visually-hidden">{t('Search the course')}</span>
        <input
          type="search"
          placeholder={t('Search terms, figures and questions')}
          value={query}
          onChange={(event) => {
            setQuery(event.target.value)
            setHistoryEntryQuery('')
          }}
        />
      </label>
      <p className={isStatusVisible ? 'page-about' : 'visually-hidden'} role="status">
        {languageNotice}
        {hasNoMatchingLesson &&
          (scenarios.length === 0
            ? t('Nothing in the course matches your search.')
            : t('No lesson matches your search, but the library has related scenarios.'))}
        {lessons.length > 0 && t('Matching lessons: {count}', { count: lessons.length })}
      </p>
      {results.length > 0 && (
        <ul className="learn-answers" aria-label={t('Search results')}>
          {results.map(({ href, title, source, excerpt }) => (
            <li key={href}>
              <a href={href} onClick={() => setHistoryEntryQuery(query)}>
                <b>
                  <MarkedText parts={title} />
                </b>{' '}
                {source !== null && <small>{source}</small>}{' '}
                <p>
                  <MarkedText parts={excerpt} />
                </p>
              </a>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
