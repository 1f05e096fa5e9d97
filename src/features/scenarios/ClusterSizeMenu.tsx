import { ChevronDown } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { CLUSTER_SIZES, formatClusterSize, startClusterOfSize } from '#services/persistence/cluster-size.ts'
import { Button } from '#ui/components/Button.tsx'
import { DropdownMenu, Menu } from '#ui/components/DropdownMenu.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'

/** Shows the number of servers, with a menu that starts a new cluster of another size. */
export function ClusterSizeMenu() {
  const run = useRun()
  const servers = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  const trigger = (
    <Button>
      {formatClusterSize(servers)} <ChevronDown aria-hidden="true" />
    </Button>
  )
  return (
    <DropdownMenu trigger={trigger}>
      <Menu.Group>
        <Menu.GroupLabel className="menu-heading">{t('Start a new cluster')}</Menu.GroupLabel>
        {CLUSTER_SIZES.map((size) => (
          <Menu.Item key={size} className="menu-item" onClick={() => startClusterOfSize(run, size)}>
            {formatClusterSize(size)}
          </Menu.Item>
        ))}
      </Menu.Group>
    </DropdownMenu>
  )
}
