// The outline of a run: what was done to the cluster, and how each episode ended.

import type { Beat } from './beat.ts'
import { findCategory, isFaultTopic, type Topic } from './topics.ts'

const ACTIONS: readonly Topic[] = ['request', 'messageFault', 'lostRequest', 'actionOutcome']
/** A candidate wins, splits the vote, is short of votes or steps down. Its crash is a fault. */
const ELECTION_OUTCOMES: readonly Topic[] = ['newLeader', 'splitVote', 'defeat', 'concession']
/** A write is committed, stuck or lost. */
const WRITE_OUTCOMES: readonly Topic[] = [
  'commit',
  'duplicate',
  'stuckWrite',
  'commitHeld',
  'lostWrite',
  'gaveUp',
]
const OTHER_OUTCOMES: readonly Topic[] = [
  'violation',
  'readAnswered',
  'erasure',
  'catchUp',
  'snapshotInstalled',
  'configuration',
  'transfer',
]
const OUTLINE_TOPICS = [...ACTIONS, ...ELECTION_OUTCOMES, ...WRITE_OUTCOMES, ...OTHER_OUTCOMES]
/** The outcomes that a beat of another topic can tell along the way, as when a candidate withdraws and votes. */
const SIDE_OUTCOMES: readonly (Topic | undefined)[] = ['concession', 'commit', 'duplicate', 'lostWrite']

/** Whether a beat belongs to the outline, by its own topic or by that of one of its facts. */
export function isInOutline({ topic, reason, isOutcome, facts }: Beat): boolean {
  if (isOutcome || isFaultTopic(topic) || OUTLINE_TOPICS.includes(topic) || reason === 'NoMajority')
    return true
  return facts.some((record) => SIDE_OUTCOMES.includes(findCategory([record])?.topic))
}
