import { useMemo } from 'react'
import { type DecidingRule, findDecidingRule } from '#content/algorithm/deciding-rule.ts'
import { useRunState } from '../../hooks/run-context.ts'

/** Returns the rule that decided the event at which playback is paused. `null` during playback. */
export function useDecidingRule(): DecidingRule | null {
  const inputs = useRunState(({ frame, playing }) => (playing ? undefined : frame?.lastEvent?.inputs))
  const preferred = useRunState(({ ruleStop }) => ruleStop?.rule)
  return useMemo(
    () => (inputs === undefined ? null : findDecidingRule(inputs, preferred)),
    [inputs, preferred],
  )
}
