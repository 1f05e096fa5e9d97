import { TriangleAlert } from 'lucide-react'
import { describeActiveUnsafeVariants } from '../../../services/actions/unsafe.ts'
import { useRunState } from '../../hooks/run-context.ts'

const MAX_RULE_NAMES = 2

/** Lists the deliberately broken rules in presentation mode, where the header is hidden. */
export function BrokenRulesChip() {
  const names = useRunState(describeActiveUnsafeVariants).split('\n')
  const isMany = names.length > MAX_RULE_NAMES
  return (
    <span className="chip unsafe" title={names.join('\n')}>
      <TriangleAlert size={13} aria-hidden="true" />
      <span>
        {names.length === 1 ? 'Rule broken' : `${names.length} rules broken`}
        <b>
          : {names.slice(0, isMany ? 1 : MAX_RULE_NAMES).join(', ')}
          {isMany && ', …'}
        </b>
      </span>
    </span>
  )
}
