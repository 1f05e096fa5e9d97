import { TriangleAlert, Wrench } from 'lucide-react'
import { useShallow } from 'zustand/react/shallow'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { listBrokenRules } from '#services/actions/broken-rules.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { useRunState } from '../../hooks/run-context.ts'
import { ChipWithDetails } from './ChipWithDetails.tsx'
import './status-chips.css'

/**
 * Counts the rules that are broken on purpose, and names a single one if the ring has room. It is an alarm only
 * if Raft's safety depends on one of them.
 */
export function BrokenRulesChip() {
  const variants = useRunState(useShallow(listBrokenRules))
  const names = variants.map(({ label }) => label)
  const isUnsafe = variants.some(({ harm }) => harm === 'safety')
  const Icon = isUnsafe ? TriangleAlert : Wrench
  const summary = t('{count, plural, one {# rule broken} other {# rules broken}}', { count: names.length })
  return (
    <ChipWithDetails
      className={`chip ${isUnsafe ? 'unsafe' : 'altered'}`}
      label={t('{summary}: {rules}', { summary, rules: formatList(names) })}
      onClick={() => openDialog('rules')}
    >
      <Icon size={13} aria-hidden="true" />
      <span>
        {summary}
        {names.length === 1 && <small>{names[0]}</small>}
      </span>
    </ChipWithDetails>
  )
}
