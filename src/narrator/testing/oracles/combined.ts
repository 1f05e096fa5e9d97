import { cross } from 'd3-array'
import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { type Evidence, hostIn, isRunning, type Oracle, type Oracles, votersOf } from '../evidence.ts'

/** Oracles for the captions that sum up several events of one instant. */
export const COMBINED_ORACLES = {
  serversCrashed(e) {
    const servers = listCrashed(e).map(({ id }) => id)
    return servers.every((id) => !hostIn(e.now, id).up) && { servers }
  },
  serversLostUnsyncedChanges: findLosers(({ writing }) => writing.cache !== null),
  serversLostUnwrittenEntries: findLosers(({ server, disk }) => server.log.length > disk.log.length),
  serversRestarted(e) {
    const hasRestarted = ({ id, up, diskFailureCount }: Host) =>
      up && listEarlier(e, id).some((was) => !was.up || was.diskFailureCount < diskFailureCount)
    const servers = e.event.after.hosts.filter(hasRestarted).map(({ id }) => id)
    return (
      servers.every((id) => hostIn(e.now, id).up && hostIn(e.now, id).server.role === 'follower') && {
        servers,
      }
    )
  },
  serversWereAdded: (e) =>
    listAdded(e).every((id) => hostIn(e.now, id).server.log.length === 0) && { servers: listAdded(e) },
  areNotMembersYet: (e) =>
    e.now.hosts.every(
      ({ server }) => !votersOf(currentConfiguration(server)).some((id) => listAdded(e).includes(id)),
    ),
  linkIsCutBothWays: findLink(true, true),
  linkIsCutOneWay: findLink(true, false),
  linkWasRestoredBothWays: findLink(false, false),
  linkCarriesMessagesBothWays: findLink(false, false, isRunning),
  linksWereSet: (e) => ({ cutLinks: listSetLinks(e, true), restoredLinks: listSetLinks(e, false) }),
  linksAreCut: findGroups({ isCut: true, isTwoWay: false }),
  linksAreCutBothWays: findGroups({ isCut: true, isTwoWay: true }),
  linksCarryMessages: findGroups({ isCut: false, isTwoWay: false }),
  linksCarryMessagesBothWays: findGroups({ isCut: false, isTwoWay: true }),
  linksChanged({ event: { instantActs }, now }) {
    const ids = now.hosts.map(({ id }) => id)
    const links = cross(ids, ids).filter(
      ([from, to]) =>
        from !== to &&
        instantActs.some((act) => act.kind === 'SetLink' && act.from === from && act.to === to),
    )
    const [settings, ...others] = links.map(([from, to]) => now.network.settingsOf(from, to))
    if (settings === undefined || !others.every((other) => dequal(other, settings))) return { links }
    const isFixed = settings !== null && settings.latencyMin === settings.latencyMax
    return { links, settings, ...(isFixed && { latency: settings.latencyMin }) }
  },
  linkChangedBothWays: findSymmetricLink,
  linkDirectionsDiffer: listUnequalDirections,
  linkLatenciesDiffer(e) {
    const directions = listUnequalDirections(e)
    const [latency, reverseLatency] = directions.map(({ settings }) =>
      settings?.latencyMin === settings?.latencyMax ? settings?.latencyMin : undefined,
    )
    return (
      latency !== undefined && reverseLatency !== undefined && { ...directions[0], latency, reverseLatency }
    )
  },
  linkLatencySetBothWays(e) {
    const link = findSymmetricLink(e)
    if (link === false) return false
    const { sender, recipient, settings } = link
    return (
      settings !== null &&
      settings.latencyMax === settings.latencyMin && { sender, recipient, latency: settings.latencyMin }
    )
  },
} satisfies Oracles

/** Lists a host's states before each event of the instant. */
const listEarlier = (e: Evidence, id: ServerId): Host[] =>
  e.event.instant.flatMap(({ hosts }) => hosts[id - 1] ?? [])

/** Lists the hosts that went down in the instant, as they were just before. */
const listCrashed = (e: Evidence): Host[] =>
  e.event.after.hosts.flatMap(({ id, up }) =>
    up ? [] : (listEarlier(e, id).findLast((was) => was.up) ?? []),
  )

const listAdded = ({ event: { instant, after } }: Evidence): ServerId[] =>
  after.hosts.slice((instant[0] as WorldState).hosts.length).map(({ id }) => id)

function findLosers(hasLost: (host: Host) => boolean): Oracle {
  return (e) => {
    const faultyServers = listCrashed(e)
      .filter(hasLost)
      .map(({ id }) => id)
    return faultyServers.length > 0 && { faultyServers }
  }
}

/** Returns an oracle that names the ends of the link that the event changed, if its directions are cut as given. */
function findLink(isCutForward: boolean, isCutBackward: boolean, isEndFit = (_: Host) => true): Oracle {
  return (e) => {
    const act = e.act('Cut', 'Mend')
    if (act === undefined || ![act.from, act.to].every((id) => isEndFit(hostIn(e.now, id)))) return false
    return [
      { sender: act.from, recipient: act.to },
      { sender: act.to, recipient: act.from },
    ].filter(
      ({ sender, recipient }) =>
        e.now.network.isCut(sender, recipient) === isCutForward &&
        e.now.network.isCut(recipient, sender) === isCutBackward,
    )
  }
}

/** Lists the links that the instant has set one by one since it last set many at once, and that are now cut, or are not. */
function listSetLinks({ event: { instantActs }, now }: Evidence, isCut: boolean) {
  const setsMany: readonly Intervention['kind'][] = [
    'Heal',
    'Partition',
    'Isolate',
    'DisconnectSite',
    'ReconnectSite',
  ]
  const acts = instantActs
    .slice(instantActs.findLastIndex(({ kind }) => setsMany.includes(kind)) + 1)
    .filter((act) => act.kind === 'Cut' || act.kind === 'Mend')
  const ids = now.hosts.map(({ id }) => id)
  return cross(ids, ids).filter(
    ([from, to]) =>
      from !== to &&
      now.network.isCut(from, to) === isCut &&
      acts.some((act) => act.from === from && act.to === to),
  )
}

/** Returns an oracle that names two groups, if the instant set all the links between them and no others. */
function findGroups({ isCut, isTwoWay }: { isCut: boolean; isTwoWay: boolean }): Oracle {
  return (e) => {
    const links = listSetLinks(e, isCut)
    const ends = [...new Set(links.flat())]
    const peers = links.filter(([from]) => from === links[0]?.[0]).map(([, to]) => to)
    const servers = ends.filter((id) => !peers.includes(id))
    const between = [...cross(servers, peers), ...(isTwoWay ? cross(peers, servers) : [])]
    return (
      listSetLinks(e, !isCut).length === 0 &&
      (isCut || ends.every((id) => isRunning(hostIn(e.now, id)))) &&
      dequal(new Set(between), new Set(links)) && { servers, peers }
    )
  }
}

/** Describes the link whose second direction the event set, if both directions now have the same settings. */
function findSymmetricLink(e: Evidence) {
  const act = e.act('SetLink')
  if (act === undefined) return false
  const settings = e.now.network.settingsOf(act.from, act.to)
  return (
    dequal(settings, e.now.network.settingsOf(act.to, act.from)) && {
      sender: act.to,
      recipient: act.from,
      settings,
    }
  )
}

/** Lists both directions of the link whose second direction the event set, if their settings now differ. */
function listUnequalDirections(e: Evidence) {
  const act = e.act('SetLink')
  if (act === undefined || findSymmetricLink(e)) return []
  return [
    { sender: act.to, recipient: act.from },
    { sender: act.from, recipient: act.to },
  ].map((ends) => ({ ...ends, settings: e.now.network.settingsOf(ends.sender, ends.recipient) }))
}
