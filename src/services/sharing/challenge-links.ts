// Challenges used to be played in the simulator. A link from that time holds an attempt, and identifies its
// challenge only by the scenario's name.

import type { Scenario } from '#core/scenario/scenario.ts'

const CHALLENGE_IDS_BY_SCENARIO_NAME: ReadonlyMap<string, string> = new Map([
  ['Elect S4', 'elect-s4'],
  ['Two leaders at once', 'two-leaders-at-once'],
  ['Three terms ahead', 'race-ahead'],
  ['Hands off the leader', 'hands-off'],
  ['Nothing gets committed', 'stop-all-commits'],
  ['Three crashes, nothing lost', 'three-crashes'],
  ['Longer than the leader', 'longer-than-the-leader'],
  ['Build Figure 8', 'build-figure-8'],
  ['Read the past', 'read-the-past'],
])

/** Returns the ID of the challenge that a linked scenario is an attempt at, if any. */
export const findLinkedChallengeId = ({ name, stops }: Scenario): string | undefined =>
  stops.length === 0 ? CHALLENGE_IDS_BY_SCENARIO_NAME.get(name) : undefined
