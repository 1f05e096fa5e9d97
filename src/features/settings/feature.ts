import { t } from '#core/i18n/translate.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import { addIntervention, canEditRun } from '#services/actions/edit.ts'
import { createDialogCommand, type UiCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyComponent, lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

const SET_UP_LABELS: Readonly<Record<keyof typeof SITE_PRESETS, string>> = {
  twoDataCenters: t('Set up two data centers'),
  threeZones: t('Set up three availability zones'),
  threeRegions: t('Set up three regions'),
}

/** Registers the dialogs that edit the simulation settings and break Raft's rules. */
export const settingsFeatureModule: FeatureModule = {
  commands: [
    createDialogCommand('settings', t('Open the settings')),
    {
      ...createDialogCommand('sites', t('Edit sites and client locations')),
      keywords: [t('data center'), t('region'), t('availability zone'), t('topology')],
    },
    {
      ...createDialogCommand('links', t('Edit link latencies')),
      keywords: [t('link delays')],
    },
    ...(Object.keys(SITE_PRESETS) as (keyof typeof SITE_PRESETS)[]).map(
      (id): UiCommand => ({
        id: `sites.${id}`,
        label: SET_UP_LABELS[id],
        keywords: [t('sites')],
        enabled: canEditRun,
        run: (run) => addIntervention(run, { kind: 'SetSites', ...SITE_PRESETS[id].layout }),
      }),
    ),
    createDialogCommand('rules', t('Break a rule'), { key: 'r', order: 10 }),
  ],
  dialogs: {
    settings: lazyDialog(() => import('./SettingsDialog.tsx').then((module) => module.SettingsDialog)),
    sites: lazyDialog(() => import('./SettingsDialog.tsx').then((module) => module.SitesDialog)),
    links: lazyDialog(() => import('./SettingsDialog.tsx').then((module) => module.LinksDialog)),
    rules: lazyDialog(() => import('./BreakRuleDialog.tsx').then((module) => module.BreakRuleDialog)),
  },
  slots: {
    ruleBugs: lazyComponent(() => import('./RuleBugs.tsx').then((module) => module.RuleBugs)),
  },
}
