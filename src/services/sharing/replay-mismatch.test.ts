import { expect, test } from 'vitest'
import { millis } from '../../core/base/ids.ts'
import { DEFAULT_SCENARIO, ENGINE_VERSION } from '../../core/scenario/scenario.ts'
import { describeLinkReplayMismatch } from './share.ts'

const scenario = { ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, at: millis(1842.6) } }
const older = { ...scenario, engine: ENGINE_VERSION - 1 }

test('matching hashes give no warning, whatever the engine version', () => {
  expect([describeLinkReplayMismatch(scenario, 7, 7), describeLinkReplayMismatch(older, 7, 7)]).toEqual([
    null,
    null,
  ])
})

test('a mismatch is reported with its time', () => {
  expect(describeLinkReplayMismatch(scenario, 7, 8)).toBe(
    'This scenario replays differently here: by 1842.6 ms its history is not the one the link was made from.',
  )
})

test('an older engine is named as the cause', () => {
  expect(describeLinkReplayMismatch(older, 7, 8)).toMatch(
    /by 1842\.6 ms .*, since the link was made with an older engine/,
  )
  expect(describeLinkReplayMismatch(older, null, null)).toMatch(
    /may replay differently here: .* older engine/,
  )
  expect(describeLinkReplayMismatch(scenario, null, 8)).toBe(null)
})
