import { expect, test } from 'vitest'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import {
  type Act,
  crash,
  cut,
  disk,
  ELECT_S1,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { changeSettings, isolate, stall } from '#engine/worker/testing/examples.ts'
import { listCurrentClaims } from './subject/describe-caption.ts'

const EDIT: Act = { kind: 'SetVariable', server: 3, name: 'votedFor', value: null }
const LOSE_DISK: Act = { kind: 'RestartWithout', server: 3, loses: 'disk' }

test.for<[kind: FactKind, ms: number, detail: ClaimId, acts: Act[]]>([
  ['CommandAppended', 60, 'entryAwaitsDisk', [disk(1, 50)]],
  ['CommandAppended', 60, 'entryAwaitsStalledDisk', [stall(1)]],
  ['CommandAppended', 60, 'entryNeedsMajority', [disk(1, 50), changeSettings({ parallelWrite: true })]],
  ['CommandAppended', 60, 'guaranteeExcludesEdits', [EDIT]],
  ['CommandAppended', 70, 'entryIsOnMajority', [cut(2, 1), cut(3, 1)]],
  ['CommandAppended', 70, 'entryIsUncommitted', [cut(2, 1), isolate(3), disk(2, 50)]],
  ['CommandAppended', 70, 'leaderLacksMajority', [isolate(1), timeOut(2)]],
  ['CommandAppended', 70, 'leaderWasSuperseded', [cut(2, 1), timeOut(2)]],
  ['Committed', 80, 'guaranteeAssumesDisks', [crash(3), LOSE_DISK]],
])('the caption of %s has, at %i ms, the detail %s', ([kind, ms, detail, acts]) => {
  const playback = new HeadlessPlayback({
    ...FRESH_SCENARIO,
    ...shortRun({}, ELECT_S1, [50, ...acts, put()]),
  })
  const frame = playback.frameAt({ kind: 'time', at: millis(ms) })
  const record = playback.records.facts.find(({ fact }) => fact.kind === kind) ?? expect.unreachable()
  expect(listCurrentClaims(record, frame)[1]?.id).toBe(detail)
})
