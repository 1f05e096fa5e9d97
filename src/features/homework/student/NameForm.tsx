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
import '../styles/homework.css'

interface Props {
  readonly assignment: Assignment
  readonly onSubmit: (student: string) => void
}

/**
 * Asks for the student's name before they start on homework. The name determines their questions and where their
 * answers are saved, so a different spelling starts over. The form therefore offers the names already used in this
 * browser, and asks for confirmation if a new name resembles one of them.
 */
export function NameForm({ assignment, onSubmit }: Props) {
  const savedNames = useMemo(() => listSavedStudents(assignment), [assignment])
  const [name, setName] = useState('')
  /** The saved names that resemble the one that was just submitted. */
  const [similar, setSimilar] = useState<readonly string[]>([])
  const isConfirming = similar.length > 0
  const submit = () => {
    const normalized = normalizeStudentName(name)
    if (normalized === '') return showToast(t('Enter your name to start.'))
    const isKnown = savedNames.some((savedName) => normalizeStudentName(savedName) === normalized)
    // Submitting a second time confirms the new name.
    const matches = isKnown || isConfirming ? [] : createSimilarNameFinder(savedNames)(name)
    if (matches.length > 0) setSimilar(matches)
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
      {savedNames.length > 0 && (
        <section className="button-row homework-names" aria-label={t('Names used in this browser')}>
          {savedNames.map((student) => (
            <Button
              key={student}
              variant={student === similar[0] ? 'primary' : 'plain'}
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
      {isConfirming && (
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
        <Button variant={isConfirming ? 'plain' : 'primary'} singleClick onClick={submit}>
          {isConfirming ? t('Start as a new student') : t('Start')}
        </Button>
        <LoadResultButton assignment={assignment} onLoad={onSubmit} />
      </div>
    </form>
  )
}
