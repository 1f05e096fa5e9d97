import { Split } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { isPlayingOn, pausePlayback } from '#services/actions/playback.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { activeComparison, isPresenting, startComparison } from '#services/ui-state/ui-store.ts'
import type { FeatureMessageAction, ServerAction } from '#ui/components/extensions/registry.ts'

/** Starts a what-if comparison. If an intervention is given, it is applied to the what-if run. */
export function tryWhatIf(run: Run, intervention?: Intervention): void {
  const autoplay = isPlayingOn(run) || isPresenting()
  // Stay at the current time until the second run has started.
  pausePlayback(run)
  const pageAtStart = currentRoute().kind
  // The second run starts from the displayed state of the cluster, so wait until any seek has reached its target.
  run.withSettledFrame(() => {
    // The user may have gone to another page in the meantime.
    if (currentRoute().kind !== pageAtStart) return
    startComparison(intervention === undefined ? {} : { intervention, autoplay })
  })
}

/** Only one comparison can be open at a time, and the window with a presenter's notes cannot show one. */
const canStartComparison = (): boolean => activeComparison() === null && currentRoute().kind !== 'speaker'

/** Returns the action that compares the run with a copy in which a message is dropped, if a comparison can start. */
export function listWhatIfActionsForMessage(
  run: Run,
  { id }: InFlightMessage,
): readonly FeatureMessageAction[] {
  if (!canStartComparison()) return []
  const onSelect = () => tryWhatIf(run, { kind: 'Drop', message: id })
  return [{ label: t('What if it is lost?'), Icon: Split, onSelect }]
}

/** Returns the "What if it …" submenu of faults to try on `server`, or an empty list if no comparison can start. */
export function listWhatIfActionsForServer(run: Run, server: ServerViewModel): readonly ServerAction[] {
  if (!canStartComparison()) return []
  const submenu = listPossibleServerInterventions(server).map(([label, intervention]) => ({
    label,
    checked: null,
    onSelect: () => tryWhatIf(run, intervention),
  }))
  return [{ kind: 'what if', label: t('What if it …'), disabledReason: null, onSelect: submenu }]
}

/**
 * Lists the interventions that apply to a server in its current state, for the "What if" menu. Each is paired with a
 * verb phrase such as "crashes".
 */
function listPossibleServerInterventions({
  id: server,
  state,
  role,
}: ServerViewModel): readonly (readonly [phrase: string, intervention: Intervention])[] {
  const possible: [string, Intervention][] = []
  if (state !== 'down') possible.push([t('crashes'), { kind: 'Crash', server }])
  if (state === 'down') possible.push([t('restarts'), { kind: 'Restart', server }])
  if (state === 'up') possible.push([t('is paused'), { kind: 'Pause', server }])
  if (state === 'up' && role !== 'leader') possible.push([t('times out'), { kind: 'TimeOut', server }])
  possible.push([t('is isolated'), { kind: 'Isolate', server }])
  return possible
}
