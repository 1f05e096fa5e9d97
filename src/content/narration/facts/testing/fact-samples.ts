import { ELECTION_FACT_SAMPLES, REPLICATION_FACT_SAMPLES } from './consensus-fact-samples.ts'
import {
  CLIENT_FACT_SAMPLES,
  MEMBERSHIP_FACT_SAMPLES,
  PERFORMANCE_FACT_SAMPLES,
  SNAPSHOT_FACT_SAMPLES,
} from './extension-fact-samples.ts'
import type { FactSamples } from './fact-sample-types.ts'
import { BUG_FACT_SAMPLES, WORLD_FACT_SAMPLES } from './world-fact-samples.ts'

/** Sample facts of every kind. A missing kind is a compile error. */
export const FACT_SAMPLES: FactSamples = {
  ...ELECTION_FACT_SAMPLES,
  ...REPLICATION_FACT_SAMPLES,
  ...CLIENT_FACT_SAMPLES,
  ...MEMBERSHIP_FACT_SAMPLES,
  ...SNAPSHOT_FACT_SAMPLES,
  ...PERFORMANCE_FACT_SAMPLES,
  ...WORLD_FACT_SAMPLES,
  ...BUG_FACT_SAMPLES,
}
