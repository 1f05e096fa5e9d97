// Handling one AppendEntries is a single event in the simulation, but it can depose a leader, pass the consistency
// check, delete, append and apply. Playback shows such an event one stage at a time, each with its own caption.

/**
 * The leader appends a command and sends it, the followers store it, the leader commits it, and the
 * followers learn of the commit. The reply to the client comes between the last two, and is not a stage.
 * `resend` happens only if the leader has to make up for lost messages before it can commit.
 */
const COMMAND_STAGES = ['append', 'send', 'store', 'resend', 'commit', 'learn'] as const

/**
 * The stages of the repair of one follower's log. The leader's request arrives, and deposes the follower if it was a
 * leader too. The follower rejects the request, and the leader backs up nextIndex until the logs match. The follower
 * then deletes its conflicting entries, copies the leader's and applies them.
 */
const REPAIR_STAGES = ['request', 'stepDown', 'reject', 'backUp', 'match', 'delete', 'copy', 'apply'] as const

export type RepairStage = (typeof REPAIR_STAGES)[number]

/**
 * A follower times out and campaigns. A voter takes the new term, compares the logs if they differ, and votes. The
 * outcome is a victory, a split vote or a defeat, and a winner announces itself with a heartbeat (§5.2).
 */
const ELECTION_STAGES = ['timeOut', 'campaign', 'newTerm', 'compare', 'vote', 'outcome', 'announce'] as const

/** Whether a stage belongs to an election. */
export const isElectionStage = (stage: Stage | undefined): boolean =>
  ELECTION_STAGES.some((own) => own === stage)

/**
 * The rests that no rule names. Only a bookmark needs to tell them apart.
 * - `reply`: a client receives its reply.
 * - `roleChange`: a change of role that more of the event follows. If a leader steps down, it is always `stepDown`.
 * - `event`: any other beat, such as a crash.
 * - `stuck`: the cluster has fallen quiet in a state that will not change by itself.
 * - `heartbeats`: a round of heartbeats is over, and nothing else will happen.
 * - `whole`: all of an event that would otherwise open at its first stage, namely a command of the user's.
 * - `unknown`: a stage that a later version has named. It never occurs.
 */
const OTHER_STAGES = ['reply', 'roleChange', 'event', 'stuck', 'heartbeats', 'whole', 'unknown'] as const

/** Links and files contain these names. `otherRepair` sums up an event of a repair whose own stages are not shown. */
export const STAGES = [
  ...ELECTION_STAGES,
  ...COMMAND_STAGES,
  ...REPAIR_STAGES,
  'otherRepair',
  ...OTHER_STAGES,
] as const

/** What playback shows at a rest. Mostly, that is one rule's share of an election, a command or a log repair. */
export type Stage = (typeof STAGES)[number]

/** Whether a stage belongs to a log repair. */
export const isRepairStage = (stage: Stage): boolean =>
  stage === 'otherRepair' || REPAIR_STAGES.some((repairStage) => repairStage === stage)

/** The stages after which playback can stop inside an event, in the order in which they come there. */
export const INNER_STAGES = [
  'timeOut',
  'request',
  'roleChange',
  'compare',
  'append',
  'commit',
  'match',
  'delete',
  'copy',
  'store',
] as const satisfies readonly Stage[]

/** A stage that can be followed by another in the same event. In `roleChange`, a leader steps down, for example. */
export type InnerStage = (typeof INNER_STAGES)[number]
