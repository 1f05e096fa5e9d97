import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { type Act, slowLink } from '#core/simulation/testing/short-scripts.ts'
import { changeSettings, type FactSketch, frameUnderS1, recordOf } from '#engine/worker/testing/examples.ts'
import { describeClusterStatus } from './cluster-status.ts'

const INSTALLED: FactSketch = { kind: 'SnapshotInstalled', server: 2, leader: 1 }
const THREE = [INSTALLED, INSTALLED, INSTALLED]

/** Returns the status under a workload, after facts that are 10 ms apart, of which the last was `agoMs` ago. */
function describeAfter(sketches: readonly FactSketch[], acts: readonly Act[] = [], agoMs = 0) {
  const frame = frameUnderS1([changeSettings({ clientRate: 100 }), ...acts])
  const facts = sketches.map((fact, i) => ({
    ...recordOf(fact),
    at: millis(frame.time / 1000 - agoMs - 10 * (sketches.length - 1 - i)),
  }))
  return describeClusterStatus(frame, { facts })[0]?.claims ?? []
}

test.for<[string, FactSketch[], number, string]>([
  ['three snapshots', THREE, 0, 'keepsSendingSnapshots'],
  ['two snapshots each', [INSTALLED, INSTALLED, { ...INSTALLED, server: 3 }], 0, 'workload'],
  ['a change of settings', [...THREE, { kind: 'SettingsChanged' }], 0, 'workload'],
  ['snapshots that have stopped', THREE, 25, 'workload'],
])('the status after %s', ([, facts, agoMs, id]) => {
  expect(describeAfter(facts, [], agoMs)[0]?.id).toBe(id)
})

test.for<[string, Act[], number | undefined]>([
  ['default settings', [], 20],
  ['too few retained entries', [changeSettings({ retainedEntries: 20 })], 50],
  ['a slow link', [slowLink(1, 2, 40)], 50],
  ['a follower that cannot keep up', [changeSettings({ maxEntries: 1 })], undefined],
  ['heavy loss', [changeSettings({ loss: 200_000 })], undefined],
])('the entries to retain with %s', ([, acts, count]) => {
  expect(describeAfter(THREE, acts)[2]?.values.remedies).toEqual(count && [{ kind: 'retainEntries', count }])
})
