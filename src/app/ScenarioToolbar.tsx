import { ChevronDown, PanelRight, Settings, Split, TriangleAlert, Unlink } from 'lucide-react'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { ClusterSizeMenu } from '#features/scenarios/ClusterSizeMenu.tsx'
import { countUnsafeSettings, describeActiveUnsafeVariants } from '#services/actions/settings.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { LeaderChip, SafetyChip } from '#ui/cluster/stage/ClusterStatusChips.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRunState } from '#ui/hooks/run-context.ts'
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
          aria-label={edited ? t('Scenarios: {name} · edited', { name }) : t('Scenarios: {name}', { name })}
          title={t('Open another scenario, or rename or save this one')}
        >
          <span>
            <span className="scenario-hint toolbar-label">{t('Scenarios:')} </span>
            {name}
            {edited && <span className="scenario-hint"> · {t('edited')}</span>}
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
        aria-label={t('What if…')}
        title={t('Try a change in a second cluster, side by side with this one')}
      >
        <Split aria-hidden="true" />
        <span className="toolbar-label">{t('What if…')}</span>
      </CommandButton>
      <BreakRuleButton />
      <CommandButton
        command="dialog.settings"
        variant="quiet"
        aria-label={t('Settings')}
        title={t('Settings')}
      >
        <Settings aria-hidden="true" />
        <span className="toolbar-label">{t('Settings')}</span>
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
  const summary = t('{count, plural, one {# rule broken} other {# rules broken}}', { count: names.length })
  return (
    <CommandButton
      command="dialog.rules"
      hideShortcut
      variant="quiet"
      className={isUnsafe ? 'rules-broken' : ''}
      aria-label={
        isUnsafe ? t('{summary}: {rules}', { summary, rules: formatList(names) }) : t('Break a rule…')
      }
      title={
        isUnsafe
          ? [t('{summary}:', { summary }), ...names].join('\n')
          : t('Break a rule to see why Raft needs it')
      }
    >
      {isUnsafe ? <TriangleAlert aria-hidden="true" /> : <Unlink aria-hidden="true" />}
      <span className="toolbar-label">{isUnsafe ? summary : t('Break a rule…')}</span>
    </CommandButton>
  )
}
