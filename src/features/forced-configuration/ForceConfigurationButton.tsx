import { t } from '#core/i18n/translate.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useIsCommandOffered } from '#ui/extensions/command-table.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'

/** Opens the dialog. Renders nothing unless the current view offers it and there is a running server to recover from. */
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
