import { ChevronDown, SlidersHorizontal } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import { CLUSTER_SIZES, formatClusterSize, startClusterOfSize } from '#services/persistence/cluster-size.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import './scenario-picker.css'

/**
 * The middle of the simulator's header: a button with the open scenario's name, which opens the list of scenarios,
 * and a menu of cluster options.
 */
export function ScenarioPicker() {
  const name = useRunState(({ scenario }) => formatScenarioTitle(scenario.name))
  const edited = useRunState(differsFromOriginal)
  return (
    <div className="scenario-picker">
      <h1>
        <CommandButton
          command="dialog.scenarios"
          className="scenario-name"
          aria-label={edited ? t('Scenarios: {name} · edited', { name }) : t('Scenarios: {name}', { name })}
          title={t('Open another scenario, or rename or save this one')}
        >
          <span>
            {name}
            {edited && <span className="scenario-hint"> · {t('edited')}</span>}
          </span>
          <ChevronDown aria-hidden="true" />
        </CommandButton>
      </h1>
      <ClusterOptionsMenu />
    </div>
  )
}

/** Offers to start a cluster of another size, change the settings, break a rule of Raft or compare two runs. */
function ClusterOptionsMenu() {
  const run = useRun()
  const serverCount = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  const trigger = (
    <Button label={t('Cluster options')}>
      <SlidersHorizontal aria-hidden="true" />
    </Button>
  )
  const sizeItems: MenuItems = CLUSTER_SIZES.map((size) => ({
    kind: 'action',
    label: formatClusterSize(size),
    onSelect: () => startClusterOfSize(run, size),
  }))
  const items: MenuItems = [
    {
      kind: 'submenu',
      label: formatClusterSize(serverCount),
      items: [{ kind: 'group', label: t('Start a new cluster'), items: sizeItems }],
    },
    { kind: 'command', command: 'dialog.settings', label: t('Settings') },
    { kind: 'separator' },
    {
      kind: 'command',
      command: 'dialog.rules',
      label: t('Break a rule…'),
      detail: t('Break a rule to see why Raft needs it'),
    },
    {
      kind: 'command',
      command: 'whatIf.start',
      label: t('What if…'),
      detail: t('Try a change in a second cluster, side by side with this one'),
    },
  ]
  return <DropdownMenu trigger={trigger} items={items} />
}
