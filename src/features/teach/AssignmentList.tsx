import { Link, Plus } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import {
  assignmentUrlFragment,
  GRADING_URL_FRAGMENT,
  gradingUrlFragment,
  HOMEWORK_URL_FRAGMENT,
} from '#services/routing/routes.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatSavedAt } from '#ui/components/saved-at.ts'
import {
  listSavedAssignments,
  removeSavedAssignment,
  type SavedAssignment,
  saveAssignment,
} from '../homework/index.ts'
import { SavedRow } from './SavedRow.tsx'

/** Lists the assignments that were handed out from this browser, with buttons to write or grade another. */
export function AssignmentList() {
  const [assignments] = useState(listSavedAssignments)
  return (
    <section aria-label={t('Your assignments')}>
      <header>
        <h2>{t('Your assignments')}</h2>
        <div className="button-row">
          <Button variant="quiet" onClick={() => navigate(GRADING_URL_FRAGMENT)}>
            {t('Grade homework')}
          </Button>
          <Button onClick={() => navigate(HOMEWORK_URL_FRAGMENT)}>
            <Plus aria-hidden="true" /> {t('New assignment')}
          </Button>
        </div>
      </header>
      {assignments.length === 0 ? (
        <p className="teach-empty">
          <b>{t('No assignments yet')}</b>
          {t('Send your students an assignment link, then grade the result files that they hand in.')}
        </p>
      ) : (
        <ul className="card">
          {assignments.map((assignment) => (
            <AssignmentRow key={assignment.id} assignment={assignment} />
          ))}
        </ul>
      )}
    </section>
  )
}

function AssignmentRow({ assignment }: { readonly assignment: SavedAssignment }) {
  const { title, link, summary, savedAt } = assignment
  const [isDeleted, setDeleted] = useState(false)
  const remove = () => {
    removeSavedAssignment(assignment)
    setDeleted(true)
  }
  const restore = () => {
    saveAssignment(assignment)
    setDeleted(false)
  }
  return (
    <SavedRow
      title={title}
      fragment={assignmentUrlFragment(link)}
      details={`${summary} · ${formatSavedAt(savedAt)}`}
      isDeleted={isDeleted}
      onDelete={remove}
      onRestore={restore}
    >
      <Button variant="quiet" onClick={() => void copyLink(link)}>
        <Link aria-hidden="true" /> {t('Copy link')}
      </Button>
      <Button onClick={() => navigate(gradingUrlFragment(link))}>{t('Grade')}</Button>
    </SavedRow>
  )
}

async function copyLink(link: string): Promise<void> {
  const url = buildPublicUrl(assignmentUrlFragment(link))
  if (await copyTextToClipboard(Promise.resolve(url))) showToast(t('Link copied'))
  else
    showToast(
      t('The browser blocked access to the clipboard. Open the assignment and copy its address.'),
      'bad',
    )
}
