import type { Loose } from '../../../../../core/raft/testing/test-kit.ts'
import type { Fact, FactKind } from '../../../../../core/simulation/facts.ts'

/** Facts of every kind, at least one for each way in which it is told. */
export type FactSamples = {
  readonly [K in FactKind]: readonly Omit<Loose<Extract<Fact, { kind: K }>>, 'kind'>[]
}
