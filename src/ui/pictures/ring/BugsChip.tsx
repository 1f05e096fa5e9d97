import { TriangleAlert, Wrench } from 'lucide-react'
import { useShallow } from 'zustand/react/shallow'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { selectActiveBugs } from '#services/actions/active-bugs.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { useRunState } from '../../components/hooks/run-context.ts'
import { ChipWithDetails } from './ChipWithDetails.tsx'
import './status-chips.css'

/**
 * A badge in the corner of the ring that counts the bugs which were deliberately added to Raft, and opens their dialog.
 * A single bug is also named, if the pane is wide enough. The badge looks like an alarm only if one of the bugs can
 * violate safety.
 */
export function BugsChip() {
  const bugs = useRunState(useShallow(selectActiveBugs))
  const names = bugs.map(({ label }) => label)
  const isUnsafe = bugs.some(({ harm }) => harm === 'safety')
  const Icon = isUnsafe ? TriangleAlert : Wrench
  const summary = t('{count, plural, one {# bug added} other {# bugs added}}', { count: names.length })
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
