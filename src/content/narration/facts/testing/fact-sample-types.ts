import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'

/** Test facts keyed by kind, with at least one sample for each wording that the formatter can produce. */
export type FactSamples = {
  readonly [K in FactKind]: readonly Omit<Unbranded<Extract<Fact, { kind: K }>>, 'kind'>[]
}
