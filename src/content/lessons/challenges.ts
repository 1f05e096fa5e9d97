import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import { LONG_CLIENT_TIMEOUTS } from '../../core/scenario/script-builders.ts'

/** An exercise in which the user has to steer the cluster into a goal state. */
export interface CourseChallenge {
  /** The challenge's unique ID. Must never change: saved progress and the goal checks refer to it. */
  readonly id: string
  readonly title: string
  readonly task: string
  /** Hints for solving the challenge, revealed one at a time on request. */
  readonly hints: readonly string[]
  /** The starting scenario. */
  readonly scenario: Scenario
}

interface ChallengeDefinition extends Omit<CourseChallenge, 'scenario'> {
  readonly settings?: Partial<Scenario['settings']>
}

const defineChallenge = ({ settings = {}, ...rest }: ChallengeDefinition): CourseChallenge => ({
  ...rest,
  scenario: {
    ...DEFAULT_SCENARIO,
    name: rest.title,
    settings: { ...DEFAULT_SCENARIO.settings, ...settings },
    view: { ...DEFAULT_SCENARIO.view, at: millis(0) },
  },
})

/** All built-in challenges, in display order. */
export const COURSE_CHALLENGES: readonly CourseChallenge[] = [
  defineChallenge({
    id: 'elect-s4',
    title: 'Elect S4',
    task: 'S3 is going to win the first election. Make S4 the leader instead.',
    hints: [
      'A server that times out first asks first.',
      'Choose “Time out”, then click S4, before S3 is ready.',
    ],
  }),
  defineChallenge({
    id: 'two-leaders-at-once',
    title: 'Two leaders at once',
    task: 'Get two servers to lead at the same time.',
    hints: [
      'A leader that hears nothing does not know that it was replaced.',
      'Wait for a leader. Then cut it off from the others, and wait.',
    ],
  }),
  defineChallenge({
    id: 'race-ahead',
    title: 'Three terms ahead',
    task: 'Get one server three terms ahead of a leader that still leads.',
    hints: [
      'A server that hears no leader starts one election after the other.',
      'Isolate one follower, and wait.',
    ],
  }),
  defineChallenge({
    id: 'hands-off',
    title: 'Hands off the leader',
    task: 'Make a leader step down. You may not crash, pause, isolate or time out that server.',
    hints: [
      'A leader steps down when it hears of a higher term.',
      'Isolate a follower until its term is higher. Then heal the network.',
    ],
  }),
  defineChallenge({
    id: 'stop-all-commits',
    title: 'Nothing gets committed',
    task: 'Keep a client waiting for half a second. No server may crash or pause.',
    hints: [
      'The leader needs three of five servers.',
      'Cut the leader off together with one other server. Then send it a command.',
    ],
    settings: LONG_CLIENT_TIMEOUTS,
  }),
  defineChallenge({
    id: 'three-crashes',
    title: 'Three crashes, nothing lost',
    task: 'Crash three different servers, and still get three commands answered.',
    hints: ['Three of five must be up at any time.', 'Restart a server before you crash the next one.'],
  }),
  defineChallenge({
    id: 'longer-than-the-leader',
    title: 'Longer than the leader',
    task: 'Make a follower’s log three entries longer than the leader’s.',
    hints: [
      'A leader that is cut off still writes commands into its own log.',
      'Send it four commands. After a new election, crash and restart it while it is still cut off.',
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: false },
  }),
  defineChallenge({
    id: 'build-figure-8',
    title: 'Build Figure 8',
    task: 'Get an entry of an old term onto three of five servers, without it being committed.',
    hints: [
      'The leader of term 1 writes an entry that reaches only one other server.',
      'It must lead again, in a later term, and copy the old entry to a third server.',
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: false },
  }),
  defineChallenge({
    id: 'read-the-past',
    title: 'Read the past',
    task: 'Get an old value from a leader. Here leaders answer reads alone.',
    hints: [
      'An old leader that is cut off does not know the newest value.',
      'Store x = 1. Cut the leader off. Store x = 2 at the new leader. Then ask the old one for x.',
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, reads: 'local' },
  }),
]
