import { sort } from 'd3-array'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './sentence.ts'

/** Directed links without repeats, each as `[from, to]`. */
type Links = readonly (readonly [ServerId, ServerId])[]

/** The most links that a caption names. A longer list is replaced by a count. */
const MAX_LISTED_LINKS = 6

/**
 * Summarizes directed links in a phrase such as `S1 ↔ S2 and S3 → S4`. The two directions between a pair count as one
 * link.
 */
export function formatLinkList(links: Links): string {
  const names = links.flatMap(([from, to]) => {
    const isTwoWay = hasLink(links, to, from)
    // A two-way link is named only once, with the lower ID first.
    if (isTwoWay && from > to) return []
    return `${formatNodeName(from)} ${isTwoWay ? '↔' : '→'} ${formatNodeName(to)}`
  })
  return names.length <= MAX_LISTED_LINKS
    ? formatList(names)
    : t('{count} links among {servers}', {
        count: names.length,
        servers: formatNodeList(sort(new Set(links.flat()))),
      })
}

/** Two groups of servers, with a link from each of `servers` to each of `peers`. */
interface LinkedGroups {
  readonly servers: ServerId[]
  readonly peers: ServerId[]
  /** Whether there is also a link back from each of `peers` to each of `servers`. */
  readonly isTwoWay: boolean
}

/**
 * Returns the two groups that `links` connect, if they are exactly the links between two groups, or else `null`.
 * For example, S1 → S3, S1 → S4, S2 → S3 and S2 → S4 connect the servers S1 and S2 to the peers S3 and S4.
 */
export function findLinkedGroups(links: Links): LinkedGroups | null {
  const [first] = links
  if (first === undefined) return null

  // If there are two such groups, any one link reveals them: its sender is in one, and its recipient in the other.
  const [sender, recipient] = first
  const servers = links.flatMap(([from, to]) => (to === recipient ? from : []))
  const peers = links.flatMap(([from, to]) => (from === sender ? to : []))
  const isTwoWay = hasLink(links, recipient, sender)

  // Check that every pair is linked in the same directions as the first, and that there are no other links.
  const isLinked = (server: ServerId, peer: ServerId) =>
    hasLink(links, server, peer) && hasLink(links, peer, server) === isTwoWay
  const expectedLinkCount = servers.length * peers.length * (isTwoWay ? 2 : 1)
  if (links.length !== expectedLinkCount) return null
  const isEveryPairLinked = servers.every((server) => peers.every((peer) => isLinked(server, peer)))
  return isEveryPairLinked ? { servers, peers, isTwoWay } : null
}

const hasLink = (links: Links, from: ServerId, to: ServerId): boolean =>
  links.some(([sender, recipient]) => sender === from && recipient === to)
