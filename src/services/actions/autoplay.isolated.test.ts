import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { autoplay, setPlaying } from './playback.ts'

beforeEach(stubAnimationFrames)
afterEach(() => vi.unstubAllGlobals())

test.for([
  { isWanted: true, reducesMotion: false, plays: true },
  { isWanted: true, reducesMotion: true, plays: false },
  { isWanted: false, reducesMotion: false, plays: false },
])('autoplay with %o', ({ isWanted, reducesMotion, plays }) => {
  vi.stubGlobal('matchMedia', () => ({ matches: reducesMotion }))
  const run = new Run(FRESH_SCENARIO)
  setPlaying(run, !plays)
  autoplay(run, isWanted)
  expect(run.state.getState().playing).toBe(plays)
})
