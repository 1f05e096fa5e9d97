import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import {
  openSpeakerChannel,
  type PresentationStatus,
  type PresenterCommand,
  type SpeakerChannel,
} from './channel.ts'

/**
 * Has a run show what the hall shows. What is done to its cluster is done in the hall: both play the same steps, so both
 * have the same history.
 */
export function mirrorPresentation(
  run: Run,
  id: string,
  onStatus: (status: PresentationStatus) => void,
): SpeakerChannel<PresenterCommand> {
  const channel = openSpeakerChannel('hall', id, (status) => {
    if (status === 'who is there?') return channel.send({ kind: 'hello' })
    applyStatus(run, status)
    onStatus(status)
  })
  const stop = run.state.subscribe(({ steps }, before) => {
    const step = steps.at(-1)
    if (step !== undefined && steps.length > before.steps.length) channel.send({ kind: 'edit', step })
  })
  channel.send({ kind: 'hello' })
  return {
    send: channel.send,
    close() {
      stop()
      channel.close()
    },
  }
}

function applyStatus(run: Run, { scenario, position }: PresentationStatus): void {
  const isSame = scenario === null || historyKey(scenario) === historyKey(run.state.getState().scenario)
  if (isSame) return void run.player.seek(position)
  const { at, skip } = position
  void run.open({ ...scenario, view: { ...scenario.view, at, skip, selection: null } })
}

/** What decides a history: stops and the moment it opens at do not. */
const historyKey = ({ seed, servers, settings, initial, script }: Scenario): string =>
  JSON.stringify([seed, servers, settings, initial, script])
