import { BROKEN_RULE_FACT_SAMPLES } from './samples/broken.ts'
import { CLIENT_FACT_SAMPLES } from './samples/clients.ts'
import { ELECTION_FACT_SAMPLES } from './samples/elections.ts'
import { MEMBERSHIP_FACT_SAMPLES } from './samples/members.ts'
import { PERFORMANCE_FACT_SAMPLES } from './samples/performance.ts'
import { REPLICATION_FACT_SAMPLES } from './samples/replication.ts'
import type { FactSamples } from './samples/samples.ts'
import { SNAPSHOT_FACT_SAMPLES } from './samples/snapshots.ts'
import { WORLD_FACT_SAMPLES } from './samples/world.ts'

/** Sample facts of every kind. A missing kind is a compile error. */
export const FACT_SAMPLES: FactSamples = {
  ...ELECTION_FACT_SAMPLES,
  ...REPLICATION_FACT_SAMPLES,
  ...CLIENT_FACT_SAMPLES,
  ...MEMBERSHIP_FACT_SAMPLES,
  ...SNAPSHOT_FACT_SAMPLES,
  ...PERFORMANCE_FACT_SAMPLES,
  ...WORLD_FACT_SAMPLES,
  ...BROKEN_RULE_FACT_SAMPLES,
}
