// A stage is one rule's share of a command or a log repair (§5.3). One AppendEntries can depose a leader, pass the
// consistency check, delete, append and apply, so playback shows such an event one stage at a time.

/** The stages of a command. The client's reply, between `commit` and `learn`, is an ordinary key event. */
type CommandStage = 'append' | 'send' | 'store' | 'commit' | 'learn'

/** The stages of the repair of one follower's log. In `copy`, it appends the leader's entries. */
const REPAIR_STAGES = ['reject', 'backUp', 'match', 'delete', 'copy', 'apply'] as const

/** `otherRepair` sums up an event that repairs some other follower than the one whose stages are being told. */
export type Stage = CommandStage | (typeof REPAIR_STAGES)[number] | 'otherRepair'

/** Whether a stage belongs to a log repair, as opposed to a command. */
export const isRepairStage = (stage: Stage): boolean =>
  stage === 'otherRepair' || REPAIR_STAGES.some((other) => other === stage)

/** The stages after which playback can stop inside an event, in the order in which they come there. */
export const INNER_STAGES = ['roleChange', 'append', 'commit', 'match', 'delete', 'copy', 'store'] as const

/** A stage that can be followed by another in the same event. In `roleChange`, a leader steps down, for example. */
export type InnerStage = (typeof INNER_STAGES)[number]
