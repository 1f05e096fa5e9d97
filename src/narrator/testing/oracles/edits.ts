import { dequal } from 'dequal'
import { serverId } from '#core/base/ids.ts'
import { entriesBetween, firstIndex, lastIndex } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import { hostClockToSimulationTime } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { getMessageProperty } from '#core/simulation/model/edit.ts'
import { type Evidence, hostIn, type Oracles, peerOf, serverIn } from '../evidence.ts'
import { findNextIndexAfterRejection } from './replication.ts'

/** Oracles for edits, and for those that have no effect. */
export const EDIT_ORACLES = {
  // `edits-fuzz.test.ts` checks that the edits that are counted as tolerated are safe.
  editIsTolerated: ({ event }) => countUnsafeEdits(event.after) === countUnsafeEdits(event.before),
  editIsUnsafe: ({ event }) => countUnsafeEdits(event.after) > countUnsafeEdits(event.before),
  guaranteeExcludesEdits: ({ now }) => countUnsafeEdits(now) > 0,
  variableWasEdited(e) {
    const act = e.act('SetVariable')
    if (act === undefined) return false
    const { name, peer } = act
    const read = (server: Server) =>
      name === 'nextIndex' || name === 'matchIndex' ? peerOf(server, peer)?.[name] : server[name]
    const [from, to] = [read(e.was) ?? -1, read(e.is) ?? -1]
    return from !== to && { variable: name, from, to, ...(peer && { peer }) }
  },
  enteredEditedTerm: ({ is }) => is.role === 'follower' && is.votedFor === null,
  voteWasCleared: ({ was, is }) => was.votedFor !== null && is.votedFor === null && { other: was.votedFor },
  voteWasEdited: ({ was, is }) =>
    is.votedFor !== null &&
    is.votedFor !== was.votedFor && {
      candidate: is.votedFor,
      ...(was.votedFor !== null && { other: was.votedFor }),
    },
  logWasErased: ({ was, is }) => was.log.length > 0 && is.log.length === 0,
  logChanged: (e) => e.is.log.length !== e.was.log.length || findFirstChange(e) !== undefined,
  messageWasEdited(e) {
    const is = findEditedMessage(e, e.event.after)
    return is && !dequal(is, findEditedMessage(e, e.event.before)) && { recipient: is.to }
  },
  editRolledBack(e) {
    const index = findFirstChange(e) ?? e.is.log.length + 1
    return (
      Math.max(e.was.commitIndex, e.was.lastApplied) >= index &&
      Math.max(e.is.commitIndex, e.is.lastApplied) < index && { index }
    )
  },
  logWasTruncated: (e) =>
    e.is.log.length < e.was.log.length && findFirstChange(e) === undefined && { lastIndex: e.is.log.length },
  logWasEdited(e) {
    const index = findFirstChange(e)
    return index !== undefined && { index }
  },
  timerWasEdited(e) {
    const asked = e.act('SetTimer')?.remaining ?? -1
    const left = hostClockToSimulationTime(e.hostAfter.clock, e.is.electionDue) - e.event.after.now
    // A slow clock counts in steps of several microseconds.
    return Math.abs(left - asked) <= 1000 / e.hostAfter.clock.rate && { timeLeft: asked }
  },
  timersWereEdited(e) {
    const timeLeft = e.act('SetTimer')?.remaining ?? -1
    const { instantActs, instant, after } = e.event
    const wasSet = (id: number) =>
      instantActs.some((act) => act.kind === 'SetTimer' && act.server === id && act.remaining === timeLeft)
    const servers = after.hosts.flatMap(({ id, clock, server, unsafeEditCount }) => {
      const left = hostClockToSimulationTime(clock, server.electionDue) - after.now
      const isTolerated = unsafeEditCount === instant[0]?.hosts[id - 1]?.unsafeEditCount
      return wasSet(id) && isTolerated && Math.abs(left - timeLeft) <= 1000 / clock.rate ? id : []
    })
    return { servers, timeLeft }
  },
  messageFieldWasEdited(e) {
    const field = e.act('SetMessageField')?.field
    const [was, is] = [findEditedMessage(e, e.event.before), findEditedMessage(e, e.event.after)]
    if (field === undefined || was === undefined || is === undefined) return false
    const [oldValue, value] = [was, is].map((message) => Reflect.get(message, getMessageProperty(field)))
    return { message: { kind: is.kind, from: is.from }, recipient: is.to, field, oldValue, value }
  },
  messageEntriesWereEdited: describeEditedEntries,
  messageEntriesWereReplaced: describeEditedEntries,

  correctedNextIndex: (e) => [...listNextIndexesPastLog(e), findOvertakenNextIndex(e)],
  nextIndexWasPastLog: (e) => listNextIndexesPastLog(e),
  nextIndexWasOvertaken: findOvertakenNextIndex,

  noEffectSameValue: (e) =>
    dequal(findEditedMessage(e, e.event.before), findEditedMessage(e, e.event.after)) &&
    e.event.after.hosts.every(({ id, server }) => dequal(server, serverIn(e.event.before, id))),
  noEffectNotAPeer(e) {
    const { server = serverId(1), peer } = e.act('SetVariable') ?? {}
    return peer && peerOf(serverIn(e.now, server), peer) === undefined && { server, peer }
  },
  noEffectNoTimer(e) {
    const server = e.act('SetTimer')?.server
    return server && serverIn(e.now, server).electionDue === Infinity && { server }
  },
  noEffectPastEndOfLog(e) {
    const { server, index } = findNeededEntry(e)
    const { length } = serverIn(e.now, server).log
    return index > length && { server, index, lastIndex: length }
  },
  noEffectInSnapshot(e) {
    const { server, index } = findNeededEntry(e)
    const covered = hostIn(e.now, server).server.snapshot?.lastIncludedIndex ?? 0
    return index < covered && { server, lastIndex: covered }
  },
  noEffectNoField(e) {
    const field = e.act('SetMessageField')?.field ?? 'entries'
    const message = findEditedMessage(e, e.now)
    if (message === undefined) return false
    // A reply's prevLogIndex only identifies its request.
    const isEcho = message.kind === 'AppendEntriesReply' && field === 'prevLogIndex'
    const property = field === 'entries' ? field : getMessageProperty(field)
    return (
      (isEcho || !(property in message)) && { message: { kind: message.kind, from: message.from }, field }
    )
  },
} satisfies Oracles

/** Earlier in the event, the leader may have appended an entry, backtracked, or continued from matchIndex. */
const listNextIndexesPastLog = (e: Evidence) =>
  e.was.peers.flatMap(({ id, nextIndex, matchIndex }) => {
    const to = e.is.log.length + 1
    const step = findNextIndexAfterRejection(e)
    const acknowledged = peerOf(e.is, id)?.matchIndex ?? 0
    return [nextIndex, matchIndex + 1, acknowledged + 1, step?.follower === id ? step.to : 0].map(
      (from) => from > to && peerOf(e.is, id)?.nextIndex === to && { follower: id, from, to },
    )
  })

function findOvertakenNextIndex(e: Evidence) {
  const reply = e.got('AppendEntriesReply')
  const from = peerOf(e.was, reply?.from)?.nextIndex ?? Infinity
  if (!reply?.success || from > reply.lastNewEntryIndex) return false
  const index = reply.lastNewEntryIndex
  return (
    (peerOf(e.is, reply.from)?.nextIndex ?? 0) > index && { follower: reply.from, from, to: index + 1, index }
  )
}

const countUnsafeEdits = ({ hosts }: WorldState): number =>
  hosts.reduce((sum, { unsafeEditCount }) => sum + unsafeEditCount, 0)

/** Returns the index of the first entry that the server's log did not have before the event. */
const findFirstChange = ({ was, is }: Evidence) =>
  entriesBetween(is.log, firstIndex(is.log), lastIndex(is.log)).find(
    (entry) => !dequal([entry], entriesBetween(was.log, entry.index, entry.index)),
  )?.index

function findEditedMessage(e: Evidence, { network }: WorldState) {
  const name = e.act('SetMessageField', 'SetMessageEntries')?.message
  return name && network.find(name)?.message
}

function describeEditedEntries(e: Evidence) {
  const [was, is] = [findEditedMessage(e, e.event.before), findEditedMessage(e, e.event.after)]
  if (was?.kind !== 'AppendEntries' || is?.kind !== 'AppendEntries' || dequal(was.entries, is.entries))
    return false
  return {
    message: { kind: is.kind, from: is.from },
    recipient: is.to,
    count: is.entries.length,
    total: was.entries.length,
  }
}

function findNeededEntry(e: Evidence) {
  const act = e.act('SetVariable', 'SetLog')
  return {
    server: act?.server ?? serverId(1),
    index: act?.kind === 'SetLog' ? act.from - 1 : (act?.value ?? 0),
  }
}
