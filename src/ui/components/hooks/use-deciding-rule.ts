import { useMemo } from 'react'
import { type DecidingRule, findDecidingRule } from '#content/algorithm/deciding-rule.ts'
import { useRunState } from './run-context.ts'

/**
 * Returns the rule that decided the event at which playback is paused. If playback stopped for a particular rule, as at
 * a breakpoint, that rule is preferred. Returns `null` while playing, and if no rule decided the event.
 */
export function useDecidingRule(): DecidingRule | null {
  const inputs = useRunState(({ frame, playing }) => (playing ? undefined : frame?.lastEvent?.inputs))
  const preferred = useRunState(({ ruleStop }) => ruleStop?.rule)
  return useMemo(
    () => (inputs === undefined ? null : findDecidingRule(inputs, preferred)),
    [inputs, preferred],
  )
}
