// Handling one AppendEntries is a single event in the simulation, but it can depose a leader, pass the consistency
// check, delete, append and apply. Playback shows such an event one stage at a time, each with its own caption.

/**
 * The leader appends a command and sends it, the followers store it, the leader commits it, and the
 * followers learn of the commit. The reply to the client comes between the last two, and is not a stage.
 * `resend` happens only if the leader has to make up for lost messages before it can commit.
 */
type CommandStage = 'append' | 'send' | 'store' | 'resend' | 'commit' | 'learn'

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
 * One rule's share of an election, a command or a log repair.
 * `otherRepair` sums up an event of a repair whose own stages are not shown.
 */
export type Stage = (typeof ELECTION_STAGES)[number] | CommandStage | RepairStage | 'otherRepair'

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
] as const

/** A stage that can be followed by another in the same event. In `roleChange`, a leader steps down, for example. */
export type InnerStage = (typeof INNER_STAGES)[number]
