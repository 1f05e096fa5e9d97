// Puts a set of directed links into few words.

import { sort } from 'd3-array'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from './sentence.ts'

/** Directed links without repeats, each as `[from, to]`. */
type Links = readonly (readonly [ServerId, ServerId])[]

/** A caption has room for this many links. More are only counted. */
const MAX_LISTED_LINKS = 6

/** Returns a phrase such as `S1 ↔ S2 and S3 → S4`. The two directions between a pair count as one link. */
export function formatLinkList(links: Links): string {
  const names = links.flatMap(([from, to]) => {
    const isTwoWay = hasLink(links, to, from)
    return isTwoWay && from > to
      ? []
      : `${formatNodeName(from)} ${isTwoWay ? '↔' : '→'} ${formatNodeName(to)}`
  })
  return names.length <= MAX_LISTED_LINKS
    ? formatList(names)
    : t('{count} links among {servers}', {
        count: names.length,
        servers: formatNodeList(sort(new Set(links.flat()))),
      })
}

/**
 * Returns two groups such that `links` lead from each of `servers` to each of `peers`, back as well if `isTwoWay`, and
 * nowhere else. Returns `null` if there are no such groups.
 */
export function findLinkedGroups(links: Links) {
  const [first] = links
  if (first === undefined) return null
  const [sender, recipient] = first
  const servers = links.flatMap(([from, to]) => (to === recipient ? from : []))
  const peers = links.flatMap(([from, to]) => (from === sender ? to : []))
  const isTwoWay = hasLink(links, recipient, sender)
  const isLinked = (a: ServerId, b: ServerId) => hasLink(links, a, b) && hasLink(links, b, a) === isTwoWay
  const isExact =
    links.length === servers.length * peers.length * (isTwoWay ? 2 : 1) &&
    servers.every((server) => peers.every((peer) => isLinked(server, peer)))
  return isExact ? { servers, peers, isTwoWay } : null
}

const hasLink = (links: Links, from: ServerId, to: ServerId): boolean =>
  links.some(([a, b]) => a === from && b === to)
