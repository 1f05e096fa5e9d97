import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { navigate } from '#services/routing/navigation.ts'
import { experimentUrlFragment } from '#services/routing/routes.ts'
import { declareStored } from '#services/storage/stored-value.ts'

/** The file of the experiment that is open in this tab, unless that is built in. The URL has a size limit. */
export const openExperiment = declareStored({ key: 'whitewater:experiment', isPerTab: true })

/** The file of the experiment that was last edited. */
export const lastExperiment = declareStored<string | null>({
  key: 'whitewater.experiment',
  backup: {
    name: t('an experiment'),
    offer: {
      notice: t(/* id: backupExperimentDiffers */ 'Its experiment does not replace yours.'),
      label: t('Open its experiment'),
      open: (file) => void trackWork(openAsLink(file ?? '')),
    },
  },
})

/** Opening a link replaces nothing. A file that cannot become one is downloaded. */
async function openAsLink(file: string): Promise<void> {
  const source = await import('../model/experiment-file.ts')
    .then(({ encodeExperimentLink, parseExperimentFile }) => encodeExperimentLink(parseExperimentFile(file)))
    .catch(() => null)
  if (source === null) downloadFile('backup.experiment.json', file)
  else navigate(experimentUrlFragment(source))
}
