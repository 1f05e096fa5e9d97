import { TriangleAlert } from 'lucide-react'
import { describeActiveUnsafeVariants } from '../../services/actions/unsafe.ts'
import { openDialog } from '../../services/ui-state/page.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'

/** Opens the Rules dialog at the first broken rule, or scrolls there if it is already open. */
function showBrokenRules(): void {
  openDialog('rules')
  document.querySelector('.breakable .setting.unsafe')?.scrollIntoView({ block: 'center' })
}

/** Lists the Raft rules that the settings break, and opens the Rules dialog on click. */
export function BrokenRulesBadge() {
  const names = useRunState(describeActiveUnsafeVariants).split('\n')
  const count = names.length === 1 ? '1 rule broken' : `${names.length} rules broken`
  const nameList = names.join(', ')
  return (
    <button
      type="button"
      className="header-unsafe"
      aria-label={`Unsafe, ${count}: ${nameList}`}
      title={['Raft’s promises may not hold:', ...names].join('\n')}
      onClick={showBrokenRules}
    >
      <TriangleAlert aria-hidden="true" />
      <span className="header-unsafe-wide">
        {count}: {nameList}
      </span>
      <span className="header-unsafe-narrow">{names.length}</span>
    </button>
  )
}
