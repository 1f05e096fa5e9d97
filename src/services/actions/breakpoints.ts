import { getRuleSectionTitle } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { setToast, showToast, type ToastMessage, uiStore } from '../ui-state/ui-store.ts'
import { clearBreakpoints, enqueueMove, findEvent, formatWholeMillis, pausePlayback } from './playback.ts'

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
 * Pauses and seeks to the next (1) or previous (−1) event in which a rule takes effect or is broken. Shows a
 * toast if there is none. The search ahead is bounded, so the toast says how far it got.
 */
export function seekToRuleEffect(run: Run, rule: RuleId, direction: 1 | -1): Promise<void> {
  pausePlayback(run)
  return enqueueMove(run, async (from, isCancelled) => {
    const response = await findEvent(run, { target: rule, from, direction }, isCancelled)
    if (response === null) return
    const { eventCount, searchedTo } = response
    if (eventCount !== null) {
      void run.player.seek({ kind: 'events', eventCount })
      // Record which rule playback stopped for, and that a jump rather than a breakpoint stopped it.
      run.state.setState({ ruleStop: { rule, event: eventCount - 1, isBreakpoint: false } })
    } else if (direction === -1)
      showToast(t(/* id: ruleNotEarlier */ 'This rule did not take effect earlier in this run.'))
    else
      showToast(
        t('The search stopped at {time} ms without finding an event that triggers this rule.', {
          time: formatWholeMillis(searchedTo),
        }),
      )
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
