import { t } from '#core/i18n/translate.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { openRuleCounterexampleDialog } from './violation-search.ts'

/** Link under a rule that finds and opens a run in which the given unsafe variant breaks that rule. */
export function RuleCounterexampleButton({ variant }: { variant: string }) {
  const run = useRun()
  // A lesson, lecture or embed plays its own scenarios, which a counterexample must not replace.
  if (currentRoute().kind !== 'cluster' || 'embedded' in document.documentElement.dataset) return null
  return (
    <button
      type="button"
      className="rule-counterexample"
      onClick={() => openRuleCounterexampleDialog(run, variant)}
    >
      {t('What breaks without this rule?')}
    </button>
  )
}
