import { expect, test } from 'vitest'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { type FactSketch, recordOf } from '../../worker/testing/examples.ts'
import { RepairTracker } from './repair-tracker.ts'

const rejects = (server: number, kind = 'LogTooShort'): FactSketch => ({
  kind: 'AppendRefused',
  server,
  leader: 1,
  why: { kind },
})
const copies = (catchUp: string): FactSketch => ({
  kind: 'EntriesAppended',
  server: 2,
  leader: 1,
  last: 3,
  catchUp,
})

test.for<[string, FactSketch[], object | null]>([
  ['S3’s is not featured', [copies('partial'), rejects(3)], { isFeatured: false }],
  ['that of the selected S4 takes over', [rejects(4)], { isFeatured: true }],
  ['S3’s follows its end', [copies('complete'), rejects(3)], { isFeatured: true }],
  ['a crash ends it', [{ kind: 'ServerCrashed', server: 2 }, rejects(3)], { isFeatured: true }],
  ['another crash does not', [{ kind: 'ServerCrashed', server: 5 }, rejects(3)], { isFeatured: false }],
  ['an election ends it', [{ kind: 'BecameLeader' }, rejects(3)], { isFeatured: true }],
  ['healing ends it', [{ kind: 'Healed' }, rejects(3)], { isFeatured: true }],
  ['a stale request is no part of it', [rejects(2, 'StaleTerm')], null],
  ['only one batch is the first', [copies('partial'), copies('complete')], { isFirstBatch: false }],
  [
    'its commit is part of it',
    [copies('complete'), { kind: 'CommitLearned', server: 2, first: 3 }],
    { isFeatured: true },
  ],
  ['a later commit is not', [copies('complete'), { kind: 'CommitLearned', server: 2, first: 4 }], null],
])('once S2’s repair has begun, %s', ([, facts, expected]) => {
  const tracker = new RepairTracker(FRESH_SCENARIO.settings, 4)
  const last = [rejects(2), ...facts].map((fact) => tracker.readEvent([recordOf(fact)])).at(-1)
  expect(last).toEqual(expected && expect.objectContaining(expected))
})
