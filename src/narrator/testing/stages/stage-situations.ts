import { range } from 'd3-array'
import { millis } from '#core/base/ids.ts'
import type { EntryPayload } from '#core/raft/model/commands.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  change,
  crash,
  ELECT_S1,
  restart,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { listSkips } from '#engine/client/playback/skipped-commands.ts'
import { Random } from '#ui/pictures/ring/testing/oracle-run.ts'
import type { SeenRest } from '../stepper.ts'

/** Returns a run in which impatient clients write while a follower restarts, and the leader and the members change. */
export function createEventfulRun(seed: number): SimulationConfig {
  const random = new Random(seed)
  const settings = {
    latencyMax: millis(20),
    sessions: seed % 3 > 0,
    noOp: seed % 2 > 0,
    // The workload's client takes the only session away from the user's.
    ...(seed % 3 === 2 && { mostSessions: 1, clientRate: 5 }),
    clientTimeout: millis(random.pick([50, 200])),
    snapshotAt: seed % 4 === 0 ? 2 : 0,
    loss: random.pick([0, 250_000]),
  }
  const write = (i: number): Act => ({
    kind: 'Command',
    server: 1,
    command: { kind: 'Put', key: 'x', value: String(i) },
  })
  const steps: Step[] = [
    ...range(4).map((i): Step => [50 + random.below(500), write(i)]),
    [50 + random.below(150), crash(3)],
    [250 + random.below(250), restart(3)],
    [150 + random.below(300), timeOut(2)],
    [100 + random.below(300), change([4])],
  ]
  return shortRun({ seed, settings }, ELECT_S1, ...steps.sort(([a], [b]) => a - b))
}

/** Whether a stage's fact, shown at a rest, is in some situation. */
type Situation = (fact: Fact, rest: SeenRest) => boolean

const commits = (fact: Fact, index: number): boolean =>
  (fact.kind === 'Committed' || fact.kind === 'CommitLearned') && fact.first <= index && index <= fact.last

const skips =
  (stage: string, why: string): Situation =>
  (fact, { caption, moment }) =>
    caption?.stage === stage &&
    listSkips(moment).some((skip) => skip.why === why && commits(fact, skip.index))

const learnsOf =
  (kind: EntryPayload['kind']): Situation =>
  (fact, { moment }) =>
    fact.kind === 'CommitLearned' &&
    (moment.frame.servers[fact.server - 1]?.entries ?? []).some(
      ({ index, command }) => command.kind === kind && commits(fact, index),
    )

export const SITUATIONS: Readonly<Record<string, Situation>> = {
  'a leader skips a duplicate': skips('commit', 'Repeated'),
  'a follower skips a duplicate': skips('learn', 'Repeated'),
  'a repair includes a duplicate': skips('apply', 'Repeated'),
  'a leader finds a session expired': skips('commit', 'SessionExpired'),
  'a follower finds a session expired': skips('learn', 'SessionExpired'),
  'a session is opened': learnsOf('OpenSession'),
  'a no-op': learnsOf('NoOp'),
  'a configuration': learnsOf('Configuration'),
  'a snapshot': (fact, { moment }) =>
    fact.kind === 'CommitLearned' && moment.frame.servers[fact.server - 1]?.snapshot != null,
  'a loss': (_, { caption }) => caption?.stage === 'resend',
  'an entry from an earlier term': (fact) => fact.kind === 'Committed' && fact.oldTermEntryCount > 0,
}

/** Names the situations, among those that would make a stage's usual sentence false, that the stage at a rest is in. */
export function listSituations(rest: SeenRest): string[] {
  const facts = rest.caption?.stage === undefined ? [] : rest.caption.neighbors
  return Object.entries(SITUATIONS).flatMap(([name, holds]) =>
    facts.some(({ fact }) => holds(fact, rest)) ? name : [],
  )
}
