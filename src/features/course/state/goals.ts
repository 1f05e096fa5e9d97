import {
  countQuorum,
  currentLeader,
  getCommitKnowledge,
  isQuorum,
  runningLeaders,
} from '../../../analysis/queries/cluster.ts'
import { logIndex, type ServerId } from '../../../core/base/ids.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame, ServerFrame } from '../../../engine/protocol/protocol.ts'

/** The run state against which a challenge's goal is checked. */
interface GoalContext {
  readonly frame: Frame
  readonly facts: Run['records']['facts']
  readonly script: readonly { readonly act: object }[]
}

const HALF_SECOND_MICROS = 500_000

/** Maps each challenge ID to a predicate that is true if the current frame solves it. */
export const CHALLENGE_GOALS: Readonly<Record<string, (context: GoalContext) => boolean>> = {
  'elect-s4': ({ frame }) => runningLeaders(frame.servers).some(({ id }) => id === 4),
  'two-leaders-at-once': ({ frame }) => runningLeaders(frame.servers).length > 1,
  'race-ahead': ({ frame }) =>
    runningLeaders(frame.servers).some((leader) =>
      frame.servers.some(({ currentTerm }) => currentTerm >= leader.currentTerm + 3),
    ),
  'hands-off': ({ frame, facts, script }) =>
    facts.some(
      ({ event, fact }) =>
        event < frame.events &&
        fact.kind === 'TermAdopted' &&
        fact.role === 'leader' &&
        !script.some(({ act }) => 'server' in act && act.server === fact.server),
    ),
  'stop-all-commits': ({ frame, facts }) =>
    frame.clients.some(({ open }) =>
      open.some(({ issuedAt }) => frame.time - issuedAt >= HALF_SECOND_MICROS),
    ) &&
    runningLeaders(frame.servers).length > 0 &&
    findCrashedServers(frame, facts).size === 0 &&
    frame.servers.every(({ state }) => state === 'up'),
  'three-crashes': ({ frame, facts }) => {
    const operations = frame.clients.flatMap(({ done }) => done)
    const answered = operations.filter(({ state }) => state === 'answered').length
    const isHealthy =
      runningLeaders(frame.servers).length === 1 && frame.clients.every(({ open }) => open.length === 0)
    return (
      findCrashedServers(frame, facts).size >= 3 &&
      answered >= 3 &&
      answered === operations.length &&
      isHealthy
    )
  },
  'longer-than-the-leader': ({ frame }) => {
    const leader = currentLeader(frame.servers)
    return frame.servers.some(
      ({ role, state, lastIndex }) =>
        role === 'follower' && state === 'up' && leader !== null && lastIndex >= leader.lastIndex + 3,
    )
  },
  'build-figure-8': ({ frame }) =>
    runningLeaders(frame.servers).some((leader) => hasOldEntryOnMajority(frame, leader)),
  'read-the-past': ({ frame }) => frame.safety.broken.includes('Linearizability'),
}

const findCrashedServers = ({ events }: Frame, facts: GoalContext['facts']): ReadonlySet<ServerId> =>
  new Set(
    facts.flatMap(({ event, fact }) =>
      event < events && fact.kind === 'ServerCrashed' ? [fact.server] : [],
    ),
  )

/** Whether a majority stores an uncommitted entry from before the leader's term (Raft §5.4.2). */
function hasOldEntryOnMajority(frame: Frame, leader: ServerFrame): boolean {
  return leader.tail.some((term, i) => {
    const index = leader.lastIndex - leader.tail.length + 1 + i
    const isOld = term < leader.currentTerm && !getCommitKnowledge(frame, logIndex(index)).isCommitted
    const stores = (id: ServerId) =>
      frame.servers.some((server) => server.id === id && termAt(server, index) === term)
    return isOld && isQuorum(countQuorum(leader.members, frame.settings, stores))
  })
}

const termAt = ({ tail, lastIndex }: ServerFrame, index: number): number | undefined =>
  tail[index - (lastIndex - tail.length + 1)]
