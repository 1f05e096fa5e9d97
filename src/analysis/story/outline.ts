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

/** Whether a beat belongs to the outline, by its own topic or by that of a fact which it tells along the way. */
export function isInOutline({ topic, reason, isOutcome, facts }: Beat): boolean {
  if (isOutcome || isFaultTopic(topic) || OUTLINE_TOPICS.includes(topic) || reason === 'NoMajority')
    return true
  const outcomes: readonly unknown[] = ['concession', 'commit', 'duplicate', 'lostWrite']
  return facts.some((record) => outcomes.includes(findCategory([record])?.topic))
}
