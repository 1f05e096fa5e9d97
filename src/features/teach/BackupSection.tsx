import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { backUp } from '#services/backup/offer-backup.ts'
import { savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { offerNewerVersionForFile } from '#services/offline/outdated-page.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { useNeedsFile } from '#ui/components/hooks/use-needs-file.ts'
import { Warning } from './SavedRow.tsx'
import './teach.css'
import { listWorkTexts, readLocalEntries } from '#services/backup/local-entries.ts'

/** Saves and restores a backup, and says why work that was saved elsewhere, even on another port, is not listed. */
export function BackupSection() {
  const { input, openFileDialog } = useFileInput((file) => void trackWork(restore(file)))
  const lessons = useStore(savedLessonStore).all ?? []
  const needsBackup = useNeedsFile([
    ...lessons.map(({ text }) => text),
    ...listWorkTexts(readLocalEntries([])),
  ])
  return (
    <section className="teach-backup" aria-label={t('Backup')}>
      <p>
        {t(
          'Your work is saved in this browser, for the address {address}. A backup file keeps it safe, and takes it to another browser or address. Students’ answers go into result files instead.',
          { address: location.host || location.pathname },
        )}
      </p>
      <div className="button-row">
        <Button variant="quiet" onClick={openFileDialog}>
          {t('Restore…')}
        </Button>
        <Button singleClick onClick={backUp}>
          {t('Back up')}
        </Button>
        {input}
      </div>
      {needsBackup && <Warning>{t('Some of your work may not be in any file yet.')}</Warning>}
    </section>
  )
}

async function restore(file: File): Promise<void> {
  const backups = await import('#services/backup/backup.ts').catch(notifyChunkLoadError)
  const isRestored = await backups?.restoreBackup(file)
  if (!isRestored) void offerNewerVersionForFile()
}
