import { dequal } from 'dequal'
import { logIndex } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entryAt } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import {
  type Evidence,
  hostIn,
  isRunning,
  type Oracle,
  type Oracles,
  peerOf,
  range,
  votersOf,
} from '../evidence.ts'

/** Oracles for crashes, pauses, disks and settings. */
export const FAULT_ORACLES = {
  // A server that loses storage crashes and restarts in one event.
  crashed: (e) => e.hostBefore.up && (!e.hostAfter.up || lostStorage(e)),
  isDown: (e) => !e.hostNow.up,
  keptState: ({ was, hostAfter: { disk } }) =>
    disk.currentTerm === was.currentTerm &&
    disk.votedFor === was.votedFor &&
    disk.log.length === was.log.length && { log: was.log.length },
  onlyCopyIsOnDisk(e) {
    const { log } = e.hostNow.disk
    const index = logIndex(log.length)
    const command = index > log.lastCompactedIndex ? entryAt(log, index).command : undefined
    const isAlone = e.now.hosts.every(({ id, server }) => id === e.id || !e.agree(server, e.current, index))
    return isAlone && command !== undefined && isKeyValueCommand(command) && { command }
  },
  lostUnwrittenEntries: (e) => e.hostBefore.writing.cache === null && countUnwritten(e),
  lostUnsyncedEntries: (e) => e.hostBefore.writing.cache !== null && countUnwritten(e),
  lostUnsyncedChanges: (e) => e.hostBefore.writing.cache !== null,
  restarted: (e) =>
    e.input?.kind === 'Restarted' &&
    e.current.role === 'follower' &&
    e.hostNow.up && { log: e.is.log.length },
  logIsEmpty: (e) => e.current.log.length === 0,
  hasLog: (e) => e.current.log.length > 0,
  isPaused: (e) => e.hostNow.paused,
  resumed: (e) => e.hostBefore.paused && isRunning(e.hostNow),
  hadNoBacklog: (e) => e.hostBefore.inbox.length === 0,
  hadBacklog: ({ hostBefore: { inbox } }) => inbox.length > 0 && { count: inbox.length },
  serverWasAdded: (e) => e.id > e.event.before.hosts.length,
  isEmptyNonMember: (e) =>
    e.current.log.length === 0 &&
    e.now.hosts.every(({ server }) => !votersOf(currentConfiguration(server)).includes(e.id)),

  lostVote: (e) =>
    e.act('RestartWithout')?.loses === 'vote' && lostStorage(e) && e.hostAfter.disk.votedFor === null,
  lostDisk: (e) =>
    e.act('RestartWithout')?.loses === 'disk' && lostStorage(e) && e.hostAfter.disk.log.length === 0,
  lostLogTail: ({ hostBefore: { disk: was }, hostAfter: { disk: is } }) =>
    is.currentTerm === was.currentTerm &&
    is.log.length < was.log.length && { entries: { first: is.log.length + 1, last: was.log.length } },
  diskIsStalled: ({ hostNow: { writing }, event }) =>
    writing.stall && { duration: writing.stall.until - event.after.now },
  diskRecovered: (e) => e.hostBefore.writing.stall !== null && e.hostNow.writing.stall === null,
  flushedCache: ({ hostBefore, hostAfter }) =>
    hostBefore.writing.cache !== null &&
    hostAfter.writing.cache === null && { log: hostAfter.disk.log.length },
  releasedMessages: (e) => ({
    count: e.hostBefore.writing.heldMessages.filter(({ message }) => e.sent().includes(message)).length,
  }),
  usesClusterDiskLatency: (e) => e.hostAfter.writing.latency === null,
  writesInstantly: (e) => e.hostAfter.writing.latency === 0,
  diskLatency: ({ hostAfter: { writing } }) => writing.latency !== null && { duration: writing.latency },
  clockRate: (e) => ({ rate: e.hostAfter.clock.rate }),
  settingsChanged(e) {
    const settings = e.act('Change')?.settings
    return settings && dequal(e.settings, { ...e.event.before.settings, ...settings }) && { settings }
  },

  configurationWasForced: (e) =>
    e.act('ForceConfiguration') &&
    e.is.log.length > e.was.log.length && { voters: currentConfiguration(e.is).voters },
  forcingLostNothing: (e) => listLostCommits(e).length === 0,
  forcingLostEntries(e) {
    const lost = listLostCommits(e)
    return lost.length > 0 && { entries: { first: Math.min(...lost), last: Math.max(...lost) } }
  },
  forcingLostWrites(e) {
    const { ackedIndexByKey, hosts } = e.event.before
    const entries = hosts.flatMap(({ server: { log } }) =>
      log.buffer.slice(0, log.length - log.lastCompactedIndex),
    )
    const writes = listLostCommits(e).flatMap((index) => {
      const key = [...ackedIndexByKey].find(([, at]) => at === index)?.[0]
      const command = entries.find(
        (entry) => entry.index === index && entry.term === e.event.committedTerms[index - 1],
      )?.command
      return key === undefined
        ? []
        : [{ index: logIndex(index), key, command: command && isKeyValueCommand(command) ? command : null }]
    })
    return writes.length > 0 && { writes }
  },

  timerDidNothing: (e) => e.input?.kind === 'Tick' && e.made().length === 0 && e.is.role === e.was.role,
  resentNothing(e) {
    const peer = e.act('Retry')?.peer
    return peer && e.made().every(({ to }) => to !== peer) && { peer }
  },
  nothingChanged: ({ event: { before, after, flights } }) =>
    flights.length === 0 &&
    before.hosts.every(({ server }) => dequal(server, hostIn(after, server.id).server)),
} satisfies Oracles

/** Oracles for an intervention on a server or a client that had no effect. */
export const NO_EFFECT_ORACLES = {
  noEffectDown: findTarget(({ up }) => !up),
  noEffectUp: findTarget(({ up }) => up),
  noEffectPaused: findTarget(({ paused }) => paused),
  noEffectNotPaused: findTarget(({ up, paused }) => up && !paused),
  noEffectNotStalled: findTarget(({ writing }) => writing.stall === null),
  noEffectNoEntries: findTarget(({ disk }) => disk.log.length === (disk.snapshot?.lastIncludedIndex ?? 0)),
  noEffectNotLeader: findTarget(({ server }) => server.role !== 'leader'),
  noEffectNoServer: (e) => listTargets(e).map((server) => server > e.now.hosts.length && { server }),
  noEffectAnswered(e) {
    const act = e.act('Retry')
    if (act === undefined) return false
    const { server } = hostIn(e.now, act.server)
    const isWaiting =
      server.role !== 'follower' && (peerOf(server, act.peer)?.retryDue ?? Infinity) < Infinity
    return !isWaiting && { server: act.server, peer: act.peer }
  },
  noEffectNoCommand(e) {
    const act = e.act('ClientTimeOut')
    const client = e.now.clients.find(({ id }) => id === act?.client)
    return client?.pending.every(({ serial }) => serial !== act?.serial) && { client: client.id }
  },
} satisfies Oracles

const lostStorage = ({ hostBefore, hostAfter }: Evidence) =>
  hostAfter.diskFailureCount > hostBefore.diskFailureCount

function countUnwritten({ was, hostBefore: { disk } }: Evidence) {
  return was.log.length > disk.log.length && { count: was.log.length - disk.log.length }
}

const listLostCommits = (e: Evidence) =>
  range(1, e.event.committedBefore).filter(
    (index) => e.termIn(e.was, index) !== e.event.committedTerms[index - 1],
  )

function listTargets(e: Evidence) {
  const act = e.act()
  if (act?.kind === 'ForceConfiguration') return act.survivors
  return act && 'server' in act && act.server !== null ? [act.server] : []
}

/** Returns an oracle that names a server that the intervention was aimed at and that meets a condition. */
function findTarget(condition: (host: Host) => boolean): Oracle {
  return (e) =>
    e.now.hosts.map((host) => listTargets(e).includes(host.id) && condition(host) && { server: host.id })
}
