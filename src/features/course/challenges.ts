import { createStore } from 'zustand/vanilla'
import {
  countVotersTowardQuorum,
  currentLeader,
  getCommitStateAtIndex,
  isQuorum,
  runningLeaders,
} from '../../analysis/queries/cluster.ts'
import type { CourseChallenge } from '../../content/lessons/challenges.ts'
import { logIndex, type ServerId } from '../../core/base/ids.ts'
import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '../../engine/protocol/protocol.ts'
import { setPlaying } from '../../services/actions/playback.ts'
import { openScenario } from '../../services/persistence/open-scenario.ts'
import { markCourseItemDone } from '../../services/persistence/progress.ts'

/** The user's progress on the active challenge. `challenge` is `null` if there is none. */
interface ChallengeAttempt {
  readonly challenge: CourseChallenge | null
  readonly isSolved: boolean
  /** How many hints have been shown. */
  readonly hints: number
}

const NO_ATTEMPT: ChallengeAttempt = { challenge: null, isSolved: false, hints: 0 }

/**
 * Returns the store for a run's active challenge (a course exercise). The store watches the run and marks the
 * challenge solved when its goal is met.
 */
export const getChallengeStore = memoizePerRun((run) => {
  const attempt = createStore<ChallengeAttempt>()(() => NO_ATTEMPT)
  run.state.subscribe(({ frame, scenario }) => {
    const { challenge, isSolved } = attempt.getState()
    if (challenge === null) return
    // Opening another scenario ends the challenge.
    if (scenario.name !== challenge.scenario.name) return attempt.setState(NO_ATTEMPT)
    if (isSolved || frame === null || !run.isCurrentFrame(frame)) return
    const isReached = CHALLENGE_GOAL_PREDICATES[challenge.id]?.({
      frame,
      facts: run.records.facts,
      script: scenario.script,
    })
    if (isReached !== true) return
    attempt.setState({ isSolved: true })
    markCourseItemDone(challenge.id)
  })
  return attempt
})

/** Opens a challenge's scenario paused, so that there is time to read the task. Edits to the previous scenario stay saved. */
export function startChallenge(run: Run, challenge: CourseChallenge): void {
  void openScenario(run, challenge.scenario)
  getChallengeStore(run).setState({ challenge, isSolved: false, hints: 0 })
  setPlaying(run, false)
}

/** Reveals one more hint for the run's active challenge. */
export const showNextChallengeHint = (run: Run): void =>
  getChallengeStore(run).setState(({ hints }) => ({ hints: hints + 1 }))

/** Ends the run's active challenge. Its scenario stays open. */
export const leaveChallenge = (run: Run): void => getChallengeStore(run).setState(NO_ATTEMPT)

/** The run state against which a challenge's goal is checked. */
interface GoalContext {
  readonly frame: Frame
  readonly facts: Run['records']['facts']
  readonly script: readonly { readonly act: object }[]
}

const HALF_SECOND_MICROS = 500_000

/** Maps each challenge ID to a predicate that is true if the current frame solves it. */
export const CHALLENGE_GOAL_PREDICATES: Readonly<Record<string, (context: GoalContext) => boolean>> = {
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
  'read-the-past': ({ frame }) => frame.safety.violatedProperties.includes('Linearizability'),
}

const findCrashedServers = ({ events }: Frame, facts: GoalContext['facts']): ReadonlySet<ServerId> =>
  new Set(
    facts.flatMap(({ event, fact }) =>
      event < events && fact.kind === 'ServerCrashed' ? [fact.server] : [],
    ),
  )

/** Whether a majority stores an uncommitted entry from before the leader's term (Raft §5.4.2). */
function hasOldEntryOnMajority(frame: Frame, leader: ServerViewModel): boolean {
  return leader.tail.some((term, i) => {
    const index = leader.lastIndex - leader.tail.length + 1 + i
    const isOld = term < leader.currentTerm && !getCommitStateAtIndex(frame, logIndex(index)).isCommitted
    const stores = (id: ServerId) =>
      frame.servers.some((server) => server.id === id && termAt(server, index) === term)
    return isOld && isQuorum(countVotersTowardQuorum(leader.members, frame.settings, stores))
  })
}

const termAt = ({ tail, lastIndex }: ServerViewModel, index: number): number | undefined =>
  tail[index - (lastIndex - tail.length + 1)]
