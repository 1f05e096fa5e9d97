import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { LONG_CLIENT_TIMEOUTS } from '#core/scenario/script-builders.ts'
import { diffSettings } from '#core/scenario/settings/definition.ts'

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
  /** Identifies the challenge in links and saved scenarios, so it must never change or be translated. */
  readonly scenarioName: string
  readonly settings?: Partial<Scenario['settings']>
}

const defineChallenge = ({ scenarioName, settings = {}, ...rest }: ChallengeDefinition): CourseChallenge => ({
  ...rest,
  scenario: {
    ...DEFAULT_SCENARIO,
    name: scenarioName,
    settings: { ...DEFAULT_SCENARIO.settings, ...settings },
    view: { ...DEFAULT_SCENARIO.view, at: millis(0) },
  },
})

/** All built-in challenges, in display order. */
export const COURSE_CHALLENGES: readonly CourseChallenge[] = [
  defineChallenge({
    id: 'elect-s4',
    scenarioName: msg('Elect S4'),
    title: t('Elect S4'),
    task: t('S3 is about to win the first election. Make S4 the leader instead.'),
    hints: [
      t('The first server to time out usually wins, because it requests votes before the others do.'),
      t('Select S4 and choose “Time out” before S3’s election timer expires.'),
    ],
  }),
  defineChallenge({
    id: 'two-leaders-at-once',
    scenarioName: msg('Two leaders at once'),
    title: t('Two leaders at once'),
    task: t('Get two servers to act as leader at the same time.'),
    hints: [
      t('A leader that receives no messages cannot learn that it has been replaced.'),
      t('Wait until a leader is elected, isolate it, and let the others hold an election.'),
    ],
  }),
  defineChallenge({
    id: 'race-ahead',
    scenarioName: msg('Three terms ahead'),
    title: t('Three terms ahead'),
    task: t('Get one server three terms ahead of a leader that has not stepped down.'),
    hints: [
      t('A follower that is cut off from all other servers keeps starting elections, each in a new term.'),
      t('Isolate one follower and wait.'),
    ],
  }),
  defineChallenge({
    id: 'hands-off',
    scenarioName: msg('Hands off the leader'),
    title: t('Hands off the leader'),
    task: t(
      'Make a leader step down without crashing, pausing, isolating, or otherwise acting on that server.',
    ),
    hints: [
      t('A leader steps down when it sees a higher term.'),
      t('Isolate a follower until its term is higher than the leader’s, then heal the network.'),
    ],
  }),
  defineChallenge({
    id: 'stop-all-commits',
    scenarioName: msg('Nothing gets committed'),
    title: t('Nothing gets committed'),
    task: t(
      'Keep a client waiting for half a second while there is a leader and every server is running. No crashes are allowed.',
    ),
    hints: [
      t('The leader can commit an entry only when at least three of the five servers store it.'),
      t(
        'Create a partition that separates the leader and one follower from the rest, then send the leader a command.',
      ),
    ],
    settings: LONG_CLIENT_TIMEOUTS,
  }),
  defineChallenge({
    id: 'three-crashes',
    scenarioName: msg('Three crashes, nothing lost'),
    title: t('Three crashes, nothing lost'),
    task: t('Crash three different servers, send at least three commands, and get a reply to every one.'),
    hints: [
      t('The cluster can commit entries only while at least three of its five servers are running.'),
      t('Restart each server before you crash the next one.'),
    ],
  }),
  defineChallenge({
    id: 'longer-than-the-leader',
    scenarioName: msg('Longer than the leader'),
    title: t('Longer than the leader'),
    task: t('Make a follower’s log three entries longer than the leader’s.'),
    hints: [
      t('An isolated leader still appends commands to its own log.'),
      t(
        'Isolate the leader and send it four commands. Once the others have elected a new leader, crash and restart the old one.',
      ),
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: false },
  }),
  defineChallenge({
    id: 'build-figure-8',
    scenarioName: msg('Build Figure 8'),
    title: t('Build Figure 8'),
    task: t(
      'Have a leader replicate an entry from an earlier term until three of the five servers store it. The entry must remain uncommitted.',
    ),
    hints: [
      t('Have the leader of term 1 append an entry that reaches only one follower.'),
      t(
        'Get that leader elected again in a later term, and let it replicate the old entry to a third server.',
      ),
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: false },
  }),
  defineChallenge({
    id: 'read-the-past',
    scenarioName: msg('Read the past'),
    title: t('Read the past'),
    task: t('Cause a stale read. In this cluster, a leader answers reads without contacting its followers.'),
    hints: [
      t('An isolated leader does not see what a newer leader commits.'),
      t(
        'Send “put x 1” and isolate the leader. Send “put x 2” to the new leader, then “get x” to the old one.',
      ),
    ],
    settings: { ...LONG_CLIENT_TIMEOUTS, reads: 'local' },
  }),
]

/** Returns the challenge that a scenario is an attempt at, if any. */
export const findAttemptedChallenge = ({ name }: Scenario): CourseChallenge | undefined =>
  COURSE_CHALLENGES.find(({ scenario }) => scenario.name === name)

/** Whether a scenario starts exactly like the challenge's own, so that only its script differs. */
export const hasChallengeSetup = ({ scenario: own }: CourseChallenge, scenario: Scenario): boolean =>
  scenario.seed === own.seed &&
  scenario.servers === own.servers &&
  scenario.initial === null &&
  Object.keys(diffSettings(own.settings, scenario.settings)).length === 0
