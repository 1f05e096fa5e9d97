import { t } from '#core/i18n/translate.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useIsCommandOffered } from '#ui/components/extensions/command-table.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'

/**
 * The "Force recovery…" button of a cluster that has lost its majority. It opens the dialog that makes the surviving
 * servers the only members. Renders nothing if the view does not offer that dialog, the run has ended, or no server
 * is up.
 */
export function ForceConfigurationButton() {
  const run = useRun()
  const isPossible = useRunState(
    ({ frame }) => frame?.end === null && frame.servers.some(({ state }) => state === 'up'),
  )
  const isOffered = useIsCommandOffered(run, 'dialog.forceConfiguration')
  if (!isPossible || !isOffered) return null
  return (
    <CommandButton
      command="dialog.forceConfiguration"
      title={t('Make the surviving servers the whole cluster (unsafe)')}
    >
      {t('Force recovery…')}
    </CommandButton>
  )
}
