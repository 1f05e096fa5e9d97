import { type CaptionedEvent, captionCausalEvents } from '#content/counterexample/captions.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'

/**
 * Asks the simulation worker why something happened, and returns the causes as events with a caption each.
 * Resolves to `null` if the worker fails.
 * @param event The index of the event to explain.
 * @param topic What to explain about that event. The causes of the `event` itself or of a missing `quorum`
 * are listed newest first. The events that led to a safety `violation` are listed oldest first.
 */
export async function requestCauses(
  run: Run,
  event: number,
  topic: CauseTopic,
): Promise<CaptionedEvent[] | null> {
  const response = await run.request({ kind: 'causes', event, topic })
  return response && captionCausalEvents(response.links)
}
