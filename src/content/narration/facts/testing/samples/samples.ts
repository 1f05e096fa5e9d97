import type { Loose } from '../../../../../core/raft/testing/test-kit.ts'
import type { Fact, FactKind } from '../../../../../core/simulation/facts.ts'

/** Test facts keyed by kind, with at least one sample for each wording that the formatter can produce. */
export type FactSamples = {
  readonly [K in FactKind]: readonly Omit<Loose<Extract<Fact, { kind: K }>>, 'kind'>[]
}
