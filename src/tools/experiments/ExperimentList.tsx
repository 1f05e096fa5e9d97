import { Download, FolderOpen } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { listExperimentDrafts } from '#services/compatibility/retired-storage.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { experimentUrlFragment } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { useFilePicker } from '#ui/components/hooks/use-file-picker.ts'
import { BUILT_IN_EXPERIMENTS } from './model/built-in.ts'
import type { ExperimentDefinition } from './model/definition.ts'
import { withOriginalSettings } from './state/edits.ts'
import { findUneditedBuiltIn } from './state/persistence.ts'
import './styles/experiments.css'

/**
 * The sidebar of the Experiments page: a link to each built-in experiment, and a button that opens an experiment file.
 * `definition` is the open experiment, whose link is marked as the current one.
 */
export function ExperimentList({ definition }: { definition: ExperimentDefinition }) {
  const openFile = useFilePicker()
  // Ignore changes made with the sliders, so that a built-in experiment stays marked while the user adjusts it.
  const current = findUneditedBuiltIn(withOriginalSettings(definition))
  return (
    <nav className="experiment-list" aria-label={t('Experiments')}>
      <h2>{t('Experiments')}</h2>
      <ul>
        {BUILT_IN_EXPERIMENTS.map(({ id, title }) => (
          <li key={id}>
            <a href={experimentUrlFragment(id)} aria-current={id === current?.id ? 'page' : undefined}>
              {translateStoredName(title)}
            </a>
          </li>
        ))}
      </ul>
      <h2>{t('Your own experiment')}</h2>
      <p>{t('Export an experiment to a file, edit its scenario, series or metric, and open it here.')}</p>
      <Button onClick={openFile}>
        <FolderOpen aria-hidden="true" /> {t('Open an experiment file…')}
      </Button>
      <Drafts />
    </nav>
  )
}

/** Offers for download any experiments that an earlier version of the app left in the browser's storage. */
function Drafts() {
  const [drafts] = useState(listExperimentDrafts)
  if (drafts.length === 0) return null
  return (
    <>
      <h2>{t('Saved drafts')}</h2>
      <p>{t('An earlier version saved these drafts. To run one, download it and open the file.')}</p>
      <ul>
        {drafts.map(({ fileName, text }) => (
          <li key={fileName}>
            <button type="button" onClick={() => downloadFile(fileName, text)}>
              <Download aria-hidden="true" /> {fileName}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
