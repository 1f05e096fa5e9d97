// What a working cluster has to achieve. A program chooses its own messages, so these wait for states instead.

import { greatest } from 'd3-array'
import { dequal } from 'dequal'
import { listFaultRepairs } from '#analysis/search/recovery-conditions.ts'
import { serverId } from '#core/base/ids.ts'
import { isSamePayload, type KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { ProgramRun, ProgramStall } from './program-run.ts'

/** Longer than a round trip and a heartbeat interval together. */
export const ROUND_MS = 100
/** Time for thirty elections, or for a hundred entries at one step for each heartbeat. */
const TIME_LIMIT_MS = 10_000
const MAX_ELECTIONS = 4
const MAX_LEADER_CHANGES = 10
const QUIET_MS = 1500

const listRunning = ({ world }: ProgramRun): Server[] =>
  world.hosts.filter(({ up }) => up).map(({ server }) => server)

/** Returns the leader of the highest term that any running server is in, if there is one. */
function findLeader(run: ProgramRun): Server | undefined {
  const servers = listRunning(run)
  const term = greatest(servers, ({ currentTerm }) => currentTerm)?.currentTerm
  return servers.find(({ role, currentTerm }) => role === 'leader' && currentTerm === term)
}

/** Times out a server, which has to be able to win, until it leads. */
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

/** Waits for a leader that lasts. One may be deposed by a timer that expires before its first heartbeat arrives. */
export function expectStableLeader(run: ProgramRun): Server | undefined {
  for (let i = 0; i < MAX_ELECTIONS; i++) {
    const leader = expectLeader(run)
    if (!run.wait(QUIET_MS, () => findLeader(run) !== leader)) return leader
    if (i === 0) run.noteProgress()
  }
  run.fail({ stall: 'leaderDeposed' })
  return undefined
}

/** Has the client send a new command to a server, and returns the command. */
export function sendCommand(run: ProgramRun, id: number): KeyValueCommand {
  const command = { kind: 'Put', key: `k${run.world.scriptDone}`, value: '1' } as const
  run.intervene({ kind: 'Command', server: serverId(id), command, once: true })
  return command
}

/**
 * Sends a command, which the running servers, or those in `ids`, have to apply. Each new leader gets a new one.
 * @param sent A command that the current leader has already received, to wait for instead.
 */
export function expectAgreement(run: ProgramRun, ids?: readonly number[], sent?: KeyValueCommand): void {
  const servers = listRunning(run).filter(({ id }) => ids?.includes(id) ?? true)
  for (let i = 0; i < MAX_LEADER_CHANGES; i++) {
    const leader = expectLeader(run)
    if (leader === undefined) return
    const command = (i === 0 && sent) || sendCommand(run, leader.id)
    const isApplied = () => servers.every(({ store }) => store.has(command.key))
    let stall = locateStall(command, leader, servers)
    run.wait(TIME_LIMIT_MS, () => {
      const before = stall
      stall = locateStall(command, leader, servers)
      if (!dequal(stall, before)) run.noteProgress()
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

/** Finds the first point on a command's way to the state machines that it has not passed. */
function locateStall(command: KeyValueCommand, leader: Server, servers: readonly Server[]): ProgramStall {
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
