import type { PropsWithChildren } from 'react'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { interventionCodec } from '#core/scenario/intervention-codec.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { type EditableValue, InlineEdit } from '../../components/InlineEdit.tsx'
import { applyParsed, useCanEditState } from './apply-edit.ts'
import { parseDuration } from './edit-text.ts'

const MICROS_PER_MS = 1000

/**
 * Shows `children`, the formatted arrival time, and makes it editable while the simulation is paused. A new time is
 * recorded as an intervention that delays the message, speeds it up or delivers it at once.
 */
export function EditableArrival({ flight, children }: PropsWithChildren<{ flight: InFlightMessage }>) {
  const run = useRun()
  if (!useCanEditState()) return children
  const value: EditableValue = {
    label: t(/* id: arrivalOfMessage */ 'the arrival time of the message, in ms'),
    isNumeric: true,
    getText: () => `${flight.arrivesAt / MICROS_PER_MS}`,
    commit: (text) => applyParsed(parseDuration(text), (at) => moveArrival(run, flight, at)),
  }
  return <InlineEdit value={value}>{children}</InlineEdit>
}

/** Makes a message arrive at `at` µs of simulated time. Returns `null` on success, or an error message. */
function moveArrival(run: Run, { id, arrivesAt }: InFlightMessage, at: number): string | null {
  const now = Math.floor(run.player.now)
  if (at < now)
    return t(/* id: arrivalInPast */ 'That time is in the past. Enter {now} ms or later, or rewind first.', {
      now: `${now / MICROS_PER_MS}`,
    })
  if (at === arrivesAt) return null
  const message = { from: id.from, to: id.to, n: id.n, copy: id.copy }
  const intervention: Intervention =
    at === now
      ? { kind: 'Deliver', message }
      : { kind: at > arrivesAt ? 'Delay' : 'Expedite', message, by: micros(Math.abs(at - arrivesAt)) }
  // A scenario can store only delays up to a limit, which the codec checks.
  if (interventionCodec.validate(intervention) !== null)
    return t(/* id: arrivalTooLate */ 'That time is too far in the future. Enter an earlier one.')
  addIntervention(run, intervention)
  return null
}
