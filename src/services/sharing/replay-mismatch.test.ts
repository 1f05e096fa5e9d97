import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAtMs, setDiskLatency } from '#core/scenario/script-builders.ts'
import { describeFileReplayMismatch, describeLinkReplayMismatch } from './share.ts'

const scenario = { ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, at: millis(1842.6) } }
const older = { ...scenario, engine: 3 }

test('matching hashes give no warning without slow disks, whatever the engine version', async () => {
  expect([
    await describeLinkReplayMismatch(scenario, 7, 7),
    await describeLinkReplayMismatch(older, 7, 7),
  ]).toEqual([null, null])
})

test('a mismatch is reported with its time', async () => {
  expect(await describeLinkReplayMismatch(scenario, 7, 8)).toBe(
    'This scenario replays differently here: by 1842.6 ms, the run has diverged from the one that was shared.',
  )
})

test('an older engine is named as the cause', async () => {
  expect(await describeLinkReplayMismatch(older, 7, 8)).toMatch(
    /by 1842\.6 ms, .*\. The link was made with an older engine/,
  )
  expect(await describeLinkReplayMismatch(older, null, null)).toMatch(
    /may replay differently here\. .* older engine/,
  )
  expect(await describeLinkReplayMismatch(scenario, null, 8)).toBe(null)
})

test('a scenario from engine 4 gets a warning only if one of its events combines disk writes', async () => {
  const plain = { ...scenario, engine: 4 }
  const slowAfterElection = { ...plain, script: [scriptItemAtMs(1000, setDiskLatency(1, 10))] }
  for (const unaffected of [plain, slowAfterElection]) {
    expect(await describeLinkReplayMismatch(unaffected, null, null)).toBe(null)
    expect(await describeFileReplayMismatch(unaffected)).toBe(null)
  }
  const slow = { ...plain, settings: { ...plain.settings, diskLatency: millis(10) } }
  expect(await describeLinkReplayMismatch(slow, 7, 7)).toMatch(/may replay differently here\. The link/)
  expect(await describeFileReplayMismatch(slow)).toMatch(/may replay differently here\. The file/)
  expect(await describeFileReplayMismatch({ ...slow, engine: 5 })).toBe(null)
})
