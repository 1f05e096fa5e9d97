import { getRuleSectionTitle } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { setToast, type ToastMessage, uiStore } from '../ui-state/ui-store.ts'
import { clearBreakpoints } from './playback.ts'

/** Sets or removes the breakpoint that pauses playback when a rule takes effect. */
export function toggleBreakpoint(run: Run, rule: RuleId): void {
  announceBreakpointHits(run)
  const { breakpoints } = run.state.getState()
  run.state.setState({
    breakpoints: breakpoints.includes(rule)
      ? breakpoints.filter((other) => other !== rule)
      : [...breakpoints, rule],
  })
}

/**
 * Starts showing a toast whenever playback is stopped at a breakpoint, because the Algorithm panel may not be
 * on screen. The toast is removed when playback moves on. Only the first call for a run subscribes.
 */
const announceBreakpointHits = memoizePerRun((run) => {
  let toast: ToastMessage | null = null
  run.state.subscribe(({ ruleStop }, before) => {
    if (ruleStop === before.ruleStop) return
    if (ruleStop?.isBreakpoint) {
      const action = { label: t('Clear breakpoints'), run: () => clearBreakpoints(run) }
      toast = {
        text: t('Paused at a breakpoint ({rule}).', { rule: getRuleSectionTitle(ruleStop.rule) }),
        tone: 'plain',
        action,
      }
      setToast(toast)
    } else if (uiStore.getState().toast === toast) {
      setToast(null)
    }
  })
})
