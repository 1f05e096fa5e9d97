// Works out the stages of a run's commands and repairs from the servers' states and messages alone, without its facts.

import { logIndex } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entriesBetween, type LogEntry } from '#core/raft/model/log.ts'
import type { AppendEntries, Message } from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/** One event, as an outside observer sees it. Servers are indexed by ID − 1. */
export interface WatchedEvent {
  readonly before: readonly WatchedServer[]
  readonly after: readonly WatchedServer[]
  /** The message that was delivered, or the first of those in the queue of a server that resumes. */
  readonly received: Message | undefined
  readonly sent: readonly Message[]
  readonly lost: readonly Message[]
  readonly isResumption: boolean
}

/** A server's state, with the entries that its log has not compacted. */
export type WatchedServer = Server & { readonly entries: readonly LogEntry[] }

/** Replays the first events of a run. */
export function watchEvents(setup: SimulationConfig, count: number): WatchedEvent[] {
  const world = new World(setup)
  const copyServers = () =>
    world.snapshot().hosts.map(({ server }) => ({
      ...server,
      entries: entriesBetween(
        server.log,
        logIndex(server.log.lastCompactedIndex + 1),
        logIndex(server.log.length),
      ),
    }))
  const countPaused = () => world.hosts.filter(({ paused }) => paused).length
  const events: WatchedEvent[] = []
  while (events.length < count) {
    const before = events.at(-1)?.after ?? copyServers()
    const pausedCount = countPaused()
    const [received, sent, lost]: [Message[], Message[], Message[]] = [[], [], []]
    world.observer = {
      sent: ({ message }) => sent.push(message),
      ended: ({ message }, why) => (why === null ? received : lost).push(message),
    }
    if (!world.advance()) break
    const isResumption = countPaused() < pausedCount
    events.push({ before, after: copyServers(), received: received[0], sent, lost, isResumption })
  }
  return events
}

/** Returns a server's entry at an index, unless it has none there or has compacted it. */
export const findEntry = ({ entries }: WatchedServer, index: number | undefined): LogEntry | undefined =>
  entries.find((entry) => entry.index === index)

/** What must get a rest. A follower's append and apply have two names, one in a command and one in a repair. */
export interface ExpectedStage {
  readonly event: number
  readonly names: readonly string[]
}

/** Lists, in order, the stages of all leaders' commands, and those that one follower goes through. */
export function listExpectedStages(events: readonly WatchedEvent[], follower: number): ExpectedStage[] {
  const memory: Memory = { commands: [], unsent: [], hasRejected: false }
  return events.flatMap((watched, event) => {
    const all = [...listLeaderStages(watched, memory), ...listFollowerStages(watched, follower, memory)]
    // Backing up includes the retry, whatever that carries.
    const stages = all.includes('backUp') ? ['backUp'] : all
    // A server that resumes handles its whole queue in the event that resumes it, which is told as one.
    return watched.isResumption ? [] : stages.map((names) => ({ event, names: names.split(' or ') }))
  })
}

interface Memory {
  /** The entries that leaders have appended for clients, and those that no message has carried yet. */
  readonly commands: LogEntry[]
  unsent: LogEntry[]
  hasRejected: boolean
}

const isSameEntry = (a: LogEntry, b: LogEntry | undefined) => a.index === b?.index && a.term === b.term

const hasCommandBetween = ({ commands }: Memory, server: WatchedServer, after: number, last: number) =>
  commands.some(
    (entry) =>
      entry.index > after && entry.index <= last && isSameEntry(entry, findEntry(server, entry.index)),
  )

function* listLeaderStages({ before, after, sent, received }: WatchedEvent, memory: Memory) {
  for (const leader of after.filter(({ role }) => role === 'leader')) {
    const old = before[leader.id - 1] as WatchedServer
    const added = leader.entries.filter(
      ({ index, command }) => index > old.log.length && isKeyValueCommand(command),
    )
    memory.commands.push(...added)
    memory.unsent.push(...added)
    if (added.length > 0) yield 'append'
    if (hasCommandBetween(memory, leader, old.commitIndex, leader.commitIndex)) yield 'commit'
  }
  const carried = sent.flatMap((message) => {
    const sender = after[message.from - 1]
    if (message.kind !== 'AppendEntries' || sender?.role !== 'leader') return []
    // A request that has waited for a disk can leave with an entry that is committed by then.
    return message.entries.filter(({ index, term }) => term === message.term && index > sender.commitIndex)
  })
  const unsent = memory.unsent.filter((entry) => !carried.some((other) => isSameEntry(entry, other)))
  const isRetry = received?.kind === 'AppendEntriesReply' && !received.success
  if (unsent.length < memory.unsent.length) yield isRetry ? 'send or backUp' : 'send'
  memory.unsent = unsent
}

function* listFollowerStages(watched: WatchedEvent, follower: number, memory: Memory) {
  const { before, after, received } = watched
  if (received?.kind === 'AppendEntries' && received.to === follower)
    yield* listStagesOfRequest(watched, received, memory)
  if (received?.kind === 'InstallSnapshot' && received.to === follower) memory.hasRejected = false
  if (received?.kind !== 'AppendEntriesReply' || received.from !== follower || received.success) return
  const [old, leader] = [before[received.to - 1], after[received.to - 1]]
  const nextIndexIn = (server?: WatchedServer) =>
    server?.peers.find(({ id }) => id === follower)?.nextIndex ?? 0
  if (leader?.role === 'leader' && nextIndexIn(leader) < nextIndexIn(old)) yield 'backUp'
}

function* listStagesOfRequest({ before, after }: WatchedEvent, request: AppendEntries, memory: Memory) {
  const [old, server] = [before[request.to - 1], after[request.to - 1]] as [WatchedServer, WatchedServer]
  const { term, prevLogIndex, prevLogTerm } = request
  if (term < old.currentTerm) return
  if (old.role === 'leader') yield 'stepDown'
  if (term > old.currentTerm) memory.hasRejected = false
  if (prevLogIndex > old.log.lastCompactedIndex && findEntry(old, prevLogIndex)?.term !== prevLogTerm) {
    memory.hasRejected = true
    yield 'reject'
    return
  }
  const first = server.entries.find((entry) => !isSameEntry(entry, findEntry(old, entry.index)))
  const deletes = first !== undefined && first.index <= old.log.length
  const isRepair = first !== undefined && (deletes || memory.hasRejected)
  if (first !== undefined) memory.hasRejected = false
  if (isRepair && first.index > 1) yield 'match'
  if (deletes) yield 'delete'
  if (isRepair) yield 'copy'
  else if (hasCommandBetween(memory, server, old.log.length, server.log.length)) yield 'store or copy'
  if (isRepair && server.commitIndex > old.commitIndex) yield 'apply'
  else if (hasCommandBetween(memory, server, old.commitIndex, server.commitIndex)) yield 'learn or apply'
}
