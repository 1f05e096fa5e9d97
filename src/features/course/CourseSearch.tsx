import { Search } from 'lucide-react'
import { useState } from 'react'
import { searchCourse } from '../../content/lessons/course/search.ts'
import { t } from '../../core/i18n/translate.ts'
import { lessonUrlFragment } from '../../services/routing/routes.ts'

/** A search field for the lessons, with results that link to the matching steps. */
export function CourseSearch() {
  const [query, setQuery] = useState('')
  const results = query.trim() === '' ? null : searchCourse(query)
  return (
    <>
      <label className="learn-search">
        <Search aria-hidden="true" />
        <span className="visually-hidden">{t('Search the lessons')}</span>
        <input
          type="search"
          placeholder={t('Search for a term, a figure or a question')}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
      </label>
      <p className={results?.length === 0 ? 'learn-about' : 'visually-hidden'} role="status">
        {results?.length === 0 && t('No lesson matches your search. Try fewer words.')}
        {results !== null && results.length > 0 && t('Matching lessons: {count}', { count: results.length })}
      </p>
      {results !== null && results.length > 0 && (
        <ul className="learn-answers" aria-label={t('Search results')}>
          {results.map(({ lesson, step, text }) => (
            <li key={lesson.id}>
              <a href={lessonUrlFragment(lesson.id, step)}>
                {lesson.title} <span>{text}</span>
              </a>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
