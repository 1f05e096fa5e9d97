import { expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import { millis } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { getSteppingTelling } from '../schedule/telling.ts'
import { load, pause, play, playTo, seek, setLimit, skipToDestination } from './commands.ts'
import { INITIAL_PLAYER_STATE as PLAYING, type PlaybackContext, type PlayerState } from './player-state.ts'

/** All that `pause` reads. */
const ALONE = { compared: null } as PlaybackContext

const at = (ms: number): RunPosition => ({ kind: 'time', at: millis(ms) })
const ROUTE = { to: at(500) }
const HEADING = playTo(PLAYING, ROUTE)
const DESTINATION = {
  cursor: cursorAt(millis(500)),
  telling: getSteppingTelling(null),
  rest: 'beat',
} as const
const STEPPING: PlayerState = {
  ...PLAYING,
  intent: { kind: 'stepping', destination: DESTINATION, speed: 1, playedMs: 0 },
}

test('Play after Pause goes on to the same destination, however often Pause was pressed', () => {
  const paused = pause(HEADING, ALONE)
  expect(paused.intent.kind).toBe('paused')
  expect(play(paused).intent).toEqual({ kind: 'heading', route: ROUTE, plan: null })
  expect(play(pause(paused, ALONE)).intent).toEqual(HEADING.intent)
})

test('Play after a step that was paused just plays', () => {
  expect(play(pause(STEPPING, ALONE)).intent).toEqual({ kind: 'playing' })
})

test('Pause lets a seek finish, but not the fetch of the next frame to play', () => {
  expect(pause(seek(PLAYING, at(100)), ALONE).request?.target).toEqual(at(100))
  const fetching: PlayerState = {
    ...PLAYING,
    request: { purpose: 'playback', target: at(1), position: at(1) },
  }
  expect(pause(fetching, ALONE).request).toBeNull()
})

test('a seek forgets the destination, and plays on only if playback was not paused or stepping', () => {
  expect(seek(HEADING, at(100)).intent).toEqual({ kind: 'playing' })
  expect(seek(pause(HEADING, ALONE), at(100)).intent).toEqual({ kind: 'paused' })
  expect(seek(STEPPING, at(100)).intent).toEqual({ kind: 'paused' })
})

test('Play while an event is being finished takes effect afterward', () => {
  const finishing: PlayerState = { ...PLAYING, intent: { kind: 'finishing', next: { kind: 'paused' } } }
  expect(play(finishing).intent).toEqual({ kind: 'finishing', next: { kind: 'playing' } })
})

test('an edit lifts the limit, and a seek does not', () => {
  const limited = setLimit(PLAYING, { at: millis(500), skip: 0 })
  expect(seek(limited, at(100)).limit?.bookmark.at).toBe(millis(500))
  expect(load(limited, at(100), 'edit').limit).toBeNull()
})

test('skipping goes to the destination even when paused, unless playback was to go on from there', () => {
  expect(skipToDestination(pause(HEADING, ALONE)).request).toMatchObject({
    purpose: 'arrival',
    target: at(500),
  })
  expect(skipToDestination(STEPPING).request).toMatchObject({ purpose: 'arrival', target: DESTINATION })
  expect(skipToDestination(playTo(PLAYING, { ...ROUTE, playsOn: true }))).toEqual(PLAYING)
})

test('a new destination lets a seek that is under way happen first', () => {
  expect(playTo(seek(PLAYING, at(100)), ROUTE).request).toMatchObject({ purpose: 'seek', target: at(100) })
  // The earlier destination is still shown, but playback no longer pauses there.
  expect(playTo(skipToDestination(HEADING), { to: at(900) }).request?.purpose).toBe('skip')
})
