import { useMemo, useState } from 'react'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { type Assignment, MAX_NAME_LENGTH } from '../data/assignment.ts'
import { createSimilarNameFinder } from '../data/similar-names.ts'
import { normalizeStudentName } from '../data/variant.ts'
import { listSavedStudents } from '../state/storage.ts'
import { LoadResultButton } from './LoadResultButton.tsx'

interface Props {
  readonly assignment: Assignment
  readonly onSubmit: (student: string) => void
}

/** Asks who is working. Offers the names used in this browser, and asks before starting over under a similar one. */
export function NameForm({ assignment, onSubmit }: Props) {
  const saved = useMemo(() => listSavedStudents(assignment), [assignment])
  const [name, setName] = useState('')
  /** The saved names that resemble the one that was just submitted. */
  const [similar, setSimilar] = useState<readonly string[]>([])
  const isAsking = similar.length > 0
  const submit = () => {
    const normalized = normalizeStudentName(name)
    if (normalized === '') return showToast(t('Enter your name to start.'))
    const isKnown = saved.some((other) => normalizeStudentName(other) === normalized)
    const found = isKnown || isAsking ? [] : createSimilarNameFinder(saved)(name)
    if (found.length > 0) setSimilar(found)
    else onSubmit(sanitizeDisplayName(name))
  }
  return (
    <form
      className="homework homework-narrow"
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      {saved.length > 0 && (
        <section className="button-row homework-names" aria-label={t('Names used in this browser')}>
          {saved.map((student) => (
            <Button
              key={student}
              variant={similar.includes(student) ? 'primary' : 'plain'}
              onClick={() => onSubmit(student)}
            >
              {t('Continue as {student}', { student })}
            </Button>
          ))}
        </section>
      )}
      <label className="homework-field">
        {t('Your full name')}
        <input
          className="field"
          autoComplete="name"
          maxLength={MAX_NAME_LENGTH}
          value={name}
          onChange={(event) => {
            setName(event.target.value)
            setSimilar([])
          }}
        />
      </label>
      {isAsking && (
        <p role="alert">
          <b>
            {t(
              'Did you mean {names}? A different spelling counts as a new student, with new questions and no saved answers.',
              { names: formatList(similar, 'disjunction') },
            )}
          </b>
        </p>
      )}
      <p>
        {t(
          'Your questions depend on your name, so enter the same name to continue later. If a classmate has the same name, add your student ID.',
        )}
      </p>
      <div className="button-row">
        <Button variant={isAsking ? 'plain' : 'primary'} singleClick onClick={submit}>
          {isAsking ? t('Start as a new student') : t('Start')}
        </Button>
        <LoadResultButton assignment={assignment} onLoad={onSubmit} />
      </div>
    </form>
  )
}
