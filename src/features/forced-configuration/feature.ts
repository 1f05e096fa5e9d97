import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { ForceConfigurationButton } from './ForceConfigurationButton.tsx'

/** Registers the dialog that forces a new configuration after the cluster has lost its quorum. */
export const forcedConfigurationFeatureModule: FeatureModule = {
  commands: [
    {
      ...createDialogCommand('forceConfiguration', t('Force a new configuration')),
      keywords: [
        t('forced reconfiguration'),
        t('quorum loss'),
        t('unsafe recovery'),
        // What etcd and Consul call this operation.
        'force-new-cluster',
        'peers.json',
      ],
    },
  ],
  dialogs: {
    forceConfiguration: lazyDialog(() =>
      import('./ForceConfigurationDialog.tsx').then((module) => module.ForceConfigurationDialog),
    ),
  },
  slots: { quorumLossActions: ForceConfigurationButton },
}
