import { type CaptionedEvent, captionCausalEvents } from '#content/counterexample/captions.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'

/**
 * Returns captions for the causes of the event with index `event` or of a missing quorum there, newest first, or for
 * the events that led to the violation there, oldest first. Resolves to `null` if the worker fails.
 */
export async function requestCauses(
  run: Run,
  event: number,
  of: CauseTopic,
): Promise<CaptionedEvent[] | null> {
  const response = await run.request({ kind: 'causes', event, of })
  return response && captionCausalEvents(response.links)
}
