import { expect, test } from 'vitest'
import type { Frame } from '../../protocol/protocol.ts'
import { findPlaybackStop } from './playback-stop.ts'

/** A frame after ten events, numbered 0 to 9. */
const frameWith = (pauseEvents: number[], breakpoint?: string) =>
  ({ eventCount: 10, safety: { pauseEvents }, breakpoint }) as unknown as Frame
const FROM_EVENT_5 = { fromEventCount: 5, isInTransition: true, stopsAtViolations: true }

test('playback passes violations that it has already shown or not yet reached', () => {
  expect(findPlaybackStop(frameWith([4, 10]), FROM_EVENT_5)).toBeNull()
})

test('playback stops just after the first violation on its way, even before a breakpoint', () => {
  expect(findPlaybackStop(frameWith([5, 7], 'rule'), FROM_EVENT_5)).toEqual({
    kind: 'atEvent',
    eventCount: 6,
  })
})

test('a violation in the last event gets its transition, unless that is over or a breakpoint was hit', () => {
  const atOnce = { kind: 'atEvent', eventCount: 10 }
  expect(findPlaybackStop(frameWith([9]), FROM_EVENT_5)).toEqual({ kind: 'afterTransition' })
  expect(findPlaybackStop(frameWith([9]), { ...FROM_EVENT_5, isInTransition: false })).toEqual(atOnce)
  expect(findPlaybackStop(frameWith([9], 'rule'), FROM_EVENT_5)).toEqual(atOnce)
})

test('playback toward a destination passes violations', () => {
  expect(findPlaybackStop(frameWith([7]), { ...FROM_EVENT_5, stopsAtViolations: false })).toBeNull()
})
