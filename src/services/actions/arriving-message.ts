// An action applies to what is on screen. Playback draws the request that begins a repair on its way for a while, although
// the simulation has already delivered it. An action that concerns that message goes into the script before its arrival.

import type { InnerStage } from '#core/scenario/stages.ts'
import { type Intervention, isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import { findArrivingMessage } from '#engine/client/playback/partial-frame.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** The last event of a frame, if new interventions must come before it. */
interface DisplacedArrival {
  /** Whether that event is the user's own `Deliver`, which is in the script. */
  readonly isByHand: boolean
  /** That `Deliver`, which now follows the new interventions, unless one of them acts on the message instead. */
  readonly postponed: readonly Intervention[]
}

/** Returns the arrival that some new interventions come before, or `null` if they follow the frame's last event. */
export function findDisplacedArrival(
  frame: Frame,
  stage: InnerStage | undefined,
  interventions: readonly Intervention[],
): DisplacedArrival | null {
  const message = findArrivingMessage(frame, stage)?.id
  if (message === undefined || !interventions.some((act) => concerns(act, message, frame))) return null
  const isByHand = frame.lastEvent?.trigger?.kind === 'Act'
  const isOverruled = interventions.some(
    (act) => ['Drop', 'Delay', 'Deliver'].includes(act.kind) && concerns(act, message, frame),
  )
  return { isByHand, postponed: isByHand && !isOverruled ? [{ kind: 'Deliver', message }] : [] }
}

/** Whether an intervention acts on a message, on its link or on its receiver. */
function concerns(act: Intervention, message: MessageId, { topology }: Frame): boolean {
  const { from, to } = message
  const includes = (ids: readonly number[], id: number) => ids.includes(id)
  const listServersAt = (site: string) => topology.sites.find(({ name }) => name === site)?.servers ?? []
  if ('message' in act) return isSameMessageId(act.message, message)
  switch (act.kind) {
    case 'Cut':
    case 'Mend':
    case 'SetLink':
      return act.from === from && act.to === to
    case 'Isolate':
      return act.server === from || act.server === to
    case 'Partition':
      return act.groups.some((group) => includes(group, from) !== includes(group, to))
    case 'DisconnectSite':
      return includes(listServersAt(act.site), from) !== includes(listServersAt(act.site), to)
    case 'CrashSite':
      return includes(listServersAt(act.site), to)
    case 'ForceConfiguration':
      return includes(act.survivors, to)
    default:
      return 'server' in act && act.server === to
  }
}
