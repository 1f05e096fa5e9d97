import { ChevronDown, PanelRight, Settings, Split, TriangleAlert, Unlink } from 'lucide-react'
import { ClusterSizeMenu } from '../features/scenarios/ClusterSizeMenu.tsx'
import { countUnsafeSettings, describeActiveUnsafeVariants } from '../services/actions/settings.ts'
import { formatScenarioTitle } from '../services/persistence/names.ts'
import { LeaderChip, SafetyChip } from '../ui/cluster/stage/ClusterStatusChips.tsx'
import { CommandButton } from '../ui/components/CommandButton.tsx'
import { useRunState } from '../ui/hooks/run-context.ts'
import './scenario-toolbar.css'

/** The bar above the stage: the open scenario, its size and status, and the ways to change it. */
export function ScenarioToolbar() {
  const name = useRunState(({ scenario }) => formatScenarioTitle(scenario.name))
  const edited = useRunState((state) => state.edited)
  return (
    <>
      <h1>
        <CommandButton
          command="dialog.scenarios"
          className="scenario-name"
          aria-label={`Scenarios: ${name}${edited ? ' · edited' : ''}`}
          title="Open another scenario, or rename or save this one"
        >
          <span>
            <span className="scenario-hint toolbar-label">Scenarios: </span>
            {name}
            {edited && <span className="scenario-hint"> · edited</span>}
          </span>
          <ChevronDown aria-hidden="true" />
        </CommandButton>
      </h1>
      <ClusterSizeMenu />
      <div className="workbench-status">
        <LeaderChip />
        <SafetyChip />
      </div>
      <CommandButton
        command="whatIf.start"
        variant="quiet"
        aria-label="What if…"
        title="Try a change in a second cluster, beside this one"
      >
        <Split aria-hidden="true" />
        <span className="toolbar-label">What if…</span>
      </CommandButton>
      <BreakRuleButton />
      <CommandButton command="dialog.settings" variant="quiet" aria-label="Settings" title="Settings">
        <Settings aria-hidden="true" />
        <span className="toolbar-label">Settings</span>
      </CommandButton>
      <CommandButton command="pane.side" variant="quiet" className="side-panel-toggle" iconOnly>
        <PanelRight aria-hidden="true" />
      </CommandButton>
    </>
  )
}

/** Opens the list of rules that can be broken. While any are, it turns into a warning that counts them. */
function BreakRuleButton() {
  const isUnsafe = useRunState((state) => countUnsafeSettings(state) > 0)
  const names = useRunState(describeActiveUnsafeVariants).split('\n')
  const count = names.length === 1 ? '1 rule broken' : `${names.length} rules broken`
  return (
    <CommandButton
      command="dialog.rules"
      hideShortcut
      variant="quiet"
      className={isUnsafe ? 'rules-broken' : ''}
      aria-label={isUnsafe ? `${count}: ${names.join(', ')}` : 'Break a rule…'}
      title={isUnsafe ? [`${count}:`, ...names].join('\n') : 'Break a rule to see why Raft needs it'}
    >
      {isUnsafe ? <TriangleAlert aria-hidden="true" /> : <Unlink aria-hidden="true" />}
      <span className="toolbar-label">{isUnsafe ? count : 'Break a rule…'}</span>
    </CommandButton>
  )
}
