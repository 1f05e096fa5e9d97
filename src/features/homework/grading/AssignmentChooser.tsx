import { FolderOpen } from 'lucide-react'
import { useState } from 'react'
import { readFileText } from '#core/base/file-text.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { navigate } from '#services/routing/navigation.ts'
import { parsePastedLink } from '#services/routing/pasted-link.ts'
import { gradingUrlFragment, parseRoute } from '#services/routing/routes.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { formatSavedAt } from '#ui/components/saved-at.ts'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { decodeAssignmentLink } from '../data/assignment.ts'
import { isArchive } from '../data/grading.ts'
import { RESULT_FILE_PROBLEM_TEXT } from '../data/report-text.ts'
import { rememberLink } from '../state/remember-link.ts'
import { isResultFile, openResultFiles } from '../state/result-files.ts'
import { listSavedAssignments } from '../state/saved-assignments.ts'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'

/**
 * Lets the teacher choose a saved assignment, paste its link or open its web page. Grading takes the questions from
 * there, never from a student's file.
 */
export function AssignmentChooser() {
  const [link, setLink] = useState('')
  const [saved] = useState(listSavedAssignments)
  const { input, openFileDialog } = useFileInput((file) => void openFiles(file))
  const submit = () => {
    const pasted = parsePastedLink(link)
    const route = parseRoute(pasted?.ok ? pasted.fragment : '')
    const source = route.kind === 'assignment' || route.kind === 'grading' ? route.source : null
    if (source === null)
      showToast(
        t(
          'This link does not hold an assignment. Paste the link that you sent to your students or, if you sent a web page, open its file here.',
        ),
        'bad',
      )
    else void gradeLink(source)
  }
  return (
    <PageLayout title={t('Grade homework')}>
      <FileDropZone text={t('Choose the assignment first')} onFile={(...files) => void openFiles(...files)} />
      <p className="page-about">
        {saved.length > 0
          ? t('Choose an assignment, or paste its link. You can then add your students’ result files.')
          : t(
              'Paste the link that you sent to your students, or open the web page that you sent. You can then add their result files.',
            )}
      </p>
      {saved.length > 0 && (
        <div className="homework homework-narrow">
          <ul className="homework-items" aria-label={t('Your assignments')}>
            {saved.map(({ title, link, summary, savedAt }) => (
              <li key={link}>
                <a className="card" href={gradingUrlFragment(link)}>
                  <b>{title}</b>
                  <span>
                    {summary} · {formatSavedAt(savedAt)}
                  </span>
                </a>
              </li>
            ))}
          </ul>
        </div>
      )}
      <form className="homework homework-narrow" action={submit}>
        <label className="homework-field">
          {t('Assignment link')}
          <input className="field" value={link} onChange={(event) => setLink(event.target.value)} />
        </label>
        <div className="button-row">
          <Button variant="primary" onClick={submit}>
            {t('Continue')}
          </Button>
          <Button onClick={openFileDialog}>
            <FolderOpen aria-hidden="true" /> {t('Open file…')}
          </Button>
          {input}
        </div>
      </form>
    </PageLayout>
  )
}

/** Opens result files, or an assignment's web page. */
async function openFiles(file: File, ...others: File[]): Promise<void> {
  const read = await readFileText(file)
  if (!read.ok) showToast(isArchive(file) ? RESULT_FILE_PROBLEM_TEXT.archive : read.sentence, 'bad')
  else if (isResultFile(read.text)) openResultFiles([file, ...others], read.text)
  else await gradeWebPage(file)
}

/** Opens the grading page for an assignment that was handed out as a saved web page, and so may have no link. */
async function gradeWebPage(file: File): Promise<void> {
  const page = await readWebPageFile(file)
  const route = typeof page === 'string' ? null : parseRoute(page.fragment)
  if (route?.kind === 'assignment') await gradeLink(route.source)
  else showToast(t('Choose the assignment first, then drop the files.'))
}

/** Opens the grading page for a link, and remembers it, so that its files are still recognized beside another link's. */
async function gradeLink(link: string): Promise<void> {
  const assignment = await trackWork(decodeAssignmentLink(link))
  const isSaved = listSavedAssignments().some((saved) => saved.link === link)
  if (typeof assignment !== 'string' && !isSaved) rememberLink(link, assignment)
  navigate(gradingUrlFragment(link))
}
