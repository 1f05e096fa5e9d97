import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import { findWalkthroughEnd } from '#services/sharing/link-state.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { CopiedLinkOverlay } from './CopiedLinkOverlay.tsx'

const ShareDialog = lazyDialog(() => import('./ShareDialog.tsx').then((module) => module.ShareDialog))
const ExportDialog = lazyDialog(() => import('./ShareDialog.tsx').then((module) => module.ExportDialog))

const SHARING_KEYWORDS = [t('send to a friend, give to students, copy the URL')]

/**
 * Registers the dialog that shares the scenario as a link, a file, embed code or an image. Also registers the command
 * that shares a lesson, and the one for a link's walkthrough.
 */
export const shareFeatureModule: FeatureModule = {
  commands: [
    { ...createDialogCommand('share', t('Share a link')), keywords: SHARING_KEYWORDS },
    {
      id: 'time.walkthrough',
      label: t('Play from the start to the shared moment'),
      enabled: (run) => findWalkthroughEnd(run) !== null,
      run: (run) =>
        void trackWork(import('#services/sharing/link-walkthrough.ts')).then(
          ({ playWalkthrough }) => playWalkthrough(run),
          notifyChunkLoadError,
        ),
    },
    // This command has no `run` here: each page that shows a lesson supplies the handler and the dialog.
    {
      id: 'dialog.shareLesson',
      label: t('Share this lesson'),
      keywords: ['PowerPoint', t('Print / PDF'), ...SHARING_KEYWORDS],
    },
  ],
  dialogs: { share: ShareDialog, export: ExportDialog },
  slots: { pageOverlay: CopiedLinkOverlay },
}
