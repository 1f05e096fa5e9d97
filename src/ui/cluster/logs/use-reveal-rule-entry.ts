import { useEffect, useEffectEvent } from 'react'
import { listRuleEntries } from '#content/algorithm/rule-highlights.ts'
import { useRunState } from '../../hooks/run-context.ts'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import type { LogScrollState } from './use-log-scroll.ts'

/**
 * While playback rests at a rule, after a breakpoint or a jump, scrolls back to the first entry that the rule
 * used. Follows new entries again afterward. Leaves logs that the user has scrolled alone.
 */
export function useRevealRuleEntry(scroll: LogScrollState, columnWidth: number): void {
  const isAtRule = useRunState(
    ({ ruleStop, frame }) => ruleStop !== null && ruleStop.event === frame?.lastEvent?.event,
  )
  const deciding = useDecidingRule()
  const [first] = isAtRule && deciding !== null ? listRuleEntries(deciding) : []
  const start = first?.kind === 'entry' ? (first.index - 1) * columnWidth : null
  const reveal = useEffectEvent((left: number) => {
    if (!scroll.isAtHead || left >= scroll.left) return
    scroll.scrollTo(left)
    return () => scroll.scrollTo(Infinity)
  })
  useEffect(() => (start === null ? undefined : reveal(start)), [start])
}
