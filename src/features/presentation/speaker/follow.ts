import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import {
  openSpeakerChannel,
  type PresentationStatus,
  type PresenterCommand,
  type SpeakerChannel,
} from './channel.ts'

/**
 * Keeps `run` in sync with the audience window of presentation `id`, and forwards local edits to that window.
 * Returns the channel; closing it stops the mirroring.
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

/** Serializes the fields that determine a run's history, which excludes the tour and the view. */
const historyKey = ({ seed, servers, settings, initial, script }: Scenario): string =>
  JSON.stringify([seed, servers, settings, initial, script])
