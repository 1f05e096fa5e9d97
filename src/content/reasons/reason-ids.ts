// The IDs of the reasons. They are apart from the texts, because reading a lesson's `reason` must not download those.

import type { RuleId } from '#core/raft/model/rules.ts'
import { RULE_IDS } from '../algorithm/rule-text.ts'

const SITUATION_IDS = [
  'replication',
  'noLeader',
  'noMajority',
  'absentMinority',
  'minorityWrite',
  'futileCampaign',
  'twoLeaders',
  'stepDown',
  'splitVote',
  'laterTerm',
  'longerLog',
  'repair',
  'strayEntries',
  'doomedEntry',
  'safeEntry',
  'unknownCommit',
  'replay',
  'membership',
  'removedServer',
  'timing',
  'partialConnectivity',
  'request',
  'reply',
  'read',
  'loggedRead',
  'noReply',
  'lostWrite',
  'duplicate',
  'crash',
  'pause',
  'partition',
  'healing',
  'unreliableMessages',
  'slowDisk',
  'lostDisk',
  'clock',
  'edit',
  'settings',
  'contradiction',
] as const

/** Something that no single rule decides, such as a split vote, or what Raft assumes about a fault. */
export type SituationId = (typeof SITUATION_IDS)[number]

export type ReasonId = RuleId | SituationId

export const REASON_IDS: readonly ReasonId[] = [...RULE_IDS, ...SITUATION_IDS]
