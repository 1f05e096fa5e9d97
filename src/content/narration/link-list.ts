import { sort } from 'd3-array'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './node-list.ts'

/** Directed links without repeats, each as `[from, to]`. */
export type Links = readonly (readonly [ServerId, ServerId])[]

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

/**
 * Names some links in a noun phrase, such as `the link from S1 to S2`, `S3’s links with S1 and S2`, or else
 * `several links (S1 ↔ S2 and S3 → S4)`. There must be at least one.
 */
export function describeLinks(links: Links): string {
  const groups = findLinkedGroups(links)
  const [few = [], many = []] = sort([groups?.servers ?? [], groups?.peers ?? []], (ids) => ids.length)
  if (groups === null || few.length > 1) return t('several links ({links})', { links: formatLinkList(links) })
  const ends = { senders: formatNodeList(groups.servers), recipients: formatNodeList(groups.peers) }
  if (!groups.isTwoWay)
    return t('the {count, plural, one {link} other {links}} from {senders} to {recipients}', {
      ...ends,
      count: many.length,
    })
  return many.length === 1
    ? t('the link between {servers}', { servers: formatNodeList(sort([...few, ...many])) })
    : t('{server}’s links with {peers}', { server: formatNodeList(few), peers: formatNodeList(many) })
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
