// The progress that tests expect from a cluster that runs a learner's Raft program, such as electing a leader or
// applying a command. Each program chooses its own messages, so these functions wait for states, not for messages. If
// the state is not reached in time, they fail the run with a stall.

import { greatest } from 'd3-array'
import { dequal } from 'dequal'
import { listFaultRepairs } from '#analysis/search/recovery-conditions.ts'
import { serverId } from '#core/base/ids.ts'
import { isSamePayload, type KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { ProgramRun, ProgramStall } from './program-run.ts'

/** Longer than a round trip and a heartbeat interval together. */
export const ROUND_MS = 100
/** Enough time for thirty elections, or to repair a log of a hundred entries at one entry per heartbeat. */
const TIME_LIMIT_MS = 10_000
const MAX_ELECTIONS = 4
const MAX_LEADER_CHANGES = 10
/** A leader counts as stable once it has lasted this long. */
const STABLE_LEADER_MS = 1500

const listRunning = ({ world }: ProgramRun): Server[] =>
  world.hosts.filter(({ up }) => up).map(({ server }) => server)

/** Returns the leader of the highest term that any running server is in, if there is one. */
function findLeader(run: ProgramRun): Server | undefined {
  const servers = listRunning(run)
  const term = greatest(servers, ({ currentTerm }) => currentTerm)?.currentTerm
  return servers.find(({ role, currentTerm }) => role === 'leader' && currentTerm === term)
}

/** Makes a server time out repeatedly until it is the leader. The caller has to choose a server that can win. */
export function elect(run: ProgramRun, id: number): void {
  const server = serverId(id)
  for (let i = 0; i < MAX_ELECTIONS; i++) {
    run.intervene({ kind: 'TimeOut', server })
    if (run.wait(ROUND_MS, () => run.world.hostOf(server)?.server.role === 'leader')) return
  }
  run.fail({ stall: 'noLeader' })
}

/** Waits for a leader, and returns it unless the run fails. */
export function expectLeader(run: ProgramRun): Server | undefined {
  if (run.wait(TIME_LIMIT_MS, () => findLeader(run) !== undefined)) return findLeader(run)
  run.fail({ stall: 'noLeader' })
  return undefined
}

/**
 * Waits for a leader that lasts, and returns it unless the run fails. It allows several tries, because even a correct
 * leader is deposed if a follower times out before the first heartbeat arrives.
 */
export function expectStableLeader(run: ProgramRun): Server | undefined {
  for (let i = 0; i < MAX_ELECTIONS; i++) {
    const leader = expectLeader(run)
    if (leader === undefined) return undefined
    const isDeposed = run.wait(STABLE_LEADER_MS, () => findLeader(run) !== leader)
    if (!isDeposed) return leader
    // A stall opens for the learner shortly after the last `noteProgress`. Make that the first loss of a leader.
    if (i === 0) run.noteProgress()
  }
  run.fail({ stall: 'leaderDeposed' })
  return undefined
}

/** Has the client send a new command to a server, and returns the command. */
export function sendCommand(run: ProgramRun, id: number): KeyValueCommand {
  // Each command adds an intervention, so their count gives a key that has not been used.
  const interventionCount = run.world.interventionCount
  const command = { kind: 'Put', key: `k${interventionCount}`, value: '1' } as const
  // `once` keeps the client from resending the command when no reply comes.
  run.intervene({ kind: 'Command', server: serverId(id), command, once: true })
  return command
}

/**
 * Sends the leader a command, and waits until the servers have applied it. If the leader changes first, the new leader
 * is sent a new command.
 * @param ids The servers that have to apply the command. By default, all that are running.
 * @param sent A command that the current leader has already received. It is waited for instead of a new one.
 */
export function expectAgreement(run: ProgramRun, ids?: readonly number[], sent?: KeyValueCommand): void {
  const servers = listRunning(run).filter(({ id }) => ids?.includes(id) ?? true)
  for (let i = 0; i < MAX_LEADER_CHANGES; i++) {
    const leader = expectLeader(run)
    if (leader === undefined) return
    const command = i === 0 && sent !== undefined ? sent : sendCommand(run, leader.id)
    const isApplied = () => servers.every(({ store }) => store.has(command.key))
    let stall = locateStall(command, leader, servers)
    const trackProgress = () => {
      const previousStall = stall
      stall = locateStall(command, leader, servers)
      if (!dequal(stall, previousStall)) run.noteProgress()
    }
    // `wait` calls this between events, so progress is noted as soon as it happens.
    run.wait(TIME_LIMIT_MS, () => {
      trackProgress()
      return isApplied() || findLeader(run) !== leader
    })
    if (isApplied()) return
    if (findLeader(run) === leader) return run.fail(stall)
  }
  run.fail({ stall: 'leaderDeposed' })
}

/** Ends all faults, after which the cluster has to agree on a new command. */
export function expectRecovery(run: ProgramRun): void {
  run.intervene(...listFaultRepairs(run.world))
  expectAgreement(run)
}

/** Returns the first thing that has yet to happen to a command: being appended, replicated, committed or applied. */
function locateStall(command: KeyValueCommand, leader: Server, servers: readonly Server[]): ProgramStall {
  // Truncating a log only lowers its `length`, so `buffer` can still hold deleted entries.
  const findIndex = ({ log }: Server) =>
    log.buffer.findLast((entry) => entry.index <= log.length && isSamePayload(entry.command, command))?.index
  const index = findIndex(leader)
  if (index === undefined) return { stall: 'notAppended', server: leader.id }
  const withoutEntry = servers.find((server) => findIndex(server) !== index)
  if (withoutEntry !== undefined) return { stall: 'notReplicated', server: withoutEntry.id }
  if (leader.commitIndex < index) return { stall: 'notCommitted', server: leader.id }
  const uninformed = servers.find(({ commitIndex }) => commitIndex < index)
  if (uninformed !== undefined) return { stall: 'commitNotLearned', server: uninformed.id }
  const { id } = [leader, ...servers].find(({ lastApplied }) => lastApplied < index) ?? leader
  return { stall: id === leader.id ? 'notAppliedByLeader' : 'notAppliedByFollower', server: id }
}
