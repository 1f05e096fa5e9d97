import { ChevronDown, ChevronRight, SlidersHorizontal } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { CLUSTER_SIZES, formatClusterSize, startClusterOfSize } from '#services/persistence/cluster-size.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { CommandMenuItem, DropdownMenu, Menu } from '#ui/components/DropdownMenu.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import './scenario-picker.css'

/** The middle of the simulator's header: the open scenario, which leads to the others, and the ways to vary it. */
export function ScenarioPicker() {
  const name = useRunState(({ scenario }) => formatScenarioTitle(scenario.name))
  const edited = useRunState((state) => state.edited)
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
      <DropdownMenu
        trigger={
          <Button label={t('Cluster options')}>
            <SlidersHorizontal aria-hidden="true" />
          </Button>
        }
      >
        <ClusterSizeSubmenu />
        <CommandMenuItem command="dialog.settings" label={t('Settings')} />
        <Menu.Separator className="menu-separator" />
        <CommandMenuItem
          command="dialog.rules"
          label={t('Break a rule…')}
          detail={t('Break a rule to see why Raft needs it')}
        />
        <CommandMenuItem
          command="whatIf.start"
          label={t('What if…')}
          detail={t('Try a change in a second cluster, side by side with this one')}
        />
      </DropdownMenu>
    </div>
  )
}

/** Shows the number of servers, with a submenu that starts a new cluster of another size. */
function ClusterSizeSubmenu() {
  const run = useRun()
  const servers = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-item">
        {formatClusterSize(servers)} <ChevronRight aria-hidden="true" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" sideOffset={4}>
          <Menu.Popup className="menu">
            <Menu.Group>
              <Menu.GroupLabel className="menu-heading">{t('Start a new cluster')}</Menu.GroupLabel>
              {CLUSTER_SIZES.map((size) => (
                <Menu.Item key={size} className="menu-item" onClick={() => startClusterOfSize(run, size)}>
                  {formatClusterSize(size)}
                </Menu.Item>
              ))}
            </Menu.Group>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  )
}
