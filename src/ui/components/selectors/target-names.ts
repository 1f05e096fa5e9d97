import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { LinkOrWall } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { findFlight } from './messages.ts'

/** Names a target, such as "S1". A message that is not in flight in `frame` is just "Message". */
export function formatTarget(frame: Frame, target: PictureTarget): string {
  if (target.kind === 'server') return formatNodeName(target.server)
  if (target.kind === 'link') return formatLinkName(target.link)
  const flight = findFlight(frame, target.message)
  return flight === undefined ? t('Message') : formatFlight(flight)
}

/** Names a link, such as "Link between S1 and S2". */
export const formatLinkName = (link: LinkOrWall): string =>
  link === 'wall'
    ? t('Network partition')
    : t('Link between {a} and {b}', { a: formatNodeName(link[0]), b: formatNodeName(link[1]) })

/** Names a message, such as "S1 → S2 RequestVote". */
export const formatFlight = (flight: InFlightMessage): string =>
  `${formatRoute(flight)} ${formatMessageTitle(flight.message.kind)}`

/** Names a message's sender and recipient, as in "S1 → S2". */
export const formatRoute = ({ message: { from, to } }: InFlightMessage): string =>
  `${formatNodeName(from)} → ${formatNodeName(to)}`

/** Says who has been picked to get the entry of a write during which the leader crashes. */
export const describeRecipients = (ids: readonly ServerId[]): string =>
  ids.length === 0
    ? t('No follower gets the entry. Select any that should.')
    : t('The entry will reach {servers}, uncommitted.', {
        servers: formatNodeList(ids),
      })
