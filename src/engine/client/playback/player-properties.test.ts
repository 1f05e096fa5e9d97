// @module-tag long/stages

// Drives the player with random commands, while the worker answers late, and checks what it shows after each of them.

import { pairs } from 'd3-array'
import { dequal } from 'dequal'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { decodeBookmark, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type CaptionSubject, findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { createRandomRun, dropInvalidActs } from '#narrator/testing/fault-runs.ts'
import { addIntervention, undoEdit } from '#services/actions/edit.ts'
import {
  pausePlayback,
  resumePlayback,
  seekToTime,
  seekToViewingTime,
  stepPlayback,
  stepPlaybackByEvent,
} from '#services/actions/playback.ts'
import { Run } from '../run/run.ts'
import { createDirectPort } from '../run/testing/direct-port.ts'
import type { PlaybackMoment } from './moment.ts'

/** A run whose worker answers only when the test says so. */
class LateRun {
  readonly run: Run
  /** The farthest time that playback has been sent to, in ms. */
  farMs = 0
  isClickWaiting = false
  private readonly unanswered: (() => void)[] = []

  constructor(scenario: Scenario) {
    this.run = new Run(scenario)
    this.run.player.pause()
    this.run.start(() => {
      const port = createDirectPort()
      const { postMessage } = port
      port.postMessage = (request) => void this.unanswered.push(() => postMessage(request))
      return port
    })
  }

  get shown(): PlaybackMoment {
    return this.run.player.getMoment() ?? expect.unreachable()
  }

  /** Answers the oldest request, if any, and lets all that waited for it go on. */
  async answer(): Promise<void> {
    this.unanswered.shift()?.()
    await new Promise((resolve) => setImmediate(resolve))
  }

  /** Answers until nothing more is asked. */
  async settle(): Promise<PlaybackMoment> {
    await this.answer()
    for (let count = 0; this.unanswered.length > 0; count++) {
      if (count > 500) expect.unreachable('The player keeps asking for frames.')
      await this.answer()
    }
    return this.shown
  }

  /** Presses ‹ or ›, and lets the step play out. */
  async step(direction: 1 | -1): Promise<PlaybackMoment> {
    void stepPlayback(this.run, direction)
    await this.settle()
    for (let count = 0; this.run.state.getState().playing; count++) {
      if (count > 500) expect.unreachable('The step does not end.')
      this.run.player.tick(400)
      await this.settle()
    }
    return this.shown
  }
}

/** The things that can happen next, each with a number from 0 to 99 that it may use. */
const FORWARD_MOVES = {
  tick: ({ run }: LateRun, n: number) => run.player.tick(1 + n),
  answer: (late: LateRun) => late.answer(),
  /** Some animation frames, with one answer after each. */
  async watch(late: LateRun, n: number, check: () => void) {
    for (let i = 0; i < n / 4; i++) {
      late.run.player.tick(150)
      check()
      await late.answer()
      check()
    }
  },
  play: ({ run }: LateRun) => resumePlayback(run),
  pause: ({ run }: LateRun) => pausePlayback(run),
  step: ({ run }: LateRun) => void stepPlayback(run, 1),
  playFar(late: LateRun, n: number) {
    late.farMs = Math.max(late.farMs, Math.ceil(late.run.player.now / 1000)) + 2000 + n
    void late.run.player.playTo({ kind: 'time', at: millis(late.farMs) })
  },
  /** A click begins or ceases to wait. */
  wait(late: LateRun) {
    late.isClickWaiting = !late.isClickWaiting
    late.run.player.setClickWaiting(late.isClickWaiting)
  },
  select: ({ run }: LateRun, n: number) =>
    run.state.setState({ selection: n % 4 === 0 ? null : { kind: 'server', server: serverId(n % 4) } }),
}
const MOVES = {
  ...FORWARD_MOVES,
  stepBack: ({ run }: LateRun) => void stepPlayback(run, -1),
  stepByEvent: ({ run }: LateRun, n: number) => stepPlaybackByEvent(run, n % 3 === 0 ? -1 : 1),
  seek: ({ run }: LateRun, n: number) => seekToTime(run, 9137 * n),
  scrub: ({ run }: LateRun, n: number) => void seekToViewingTime(run, 413 * n),
  crash: ({ run }: LateRun, n: number) =>
    addIntervention(run, { kind: 'Crash', server: serverId(1 + (n % 3)) }),
  undo: ({ run }: LateRun) => undoEdit(run),
}
type Move = readonly [name: keyof typeof MOVES, n: number]

const FORWARD = Object.keys(FORWARD_MOVES) as Move[0][]
const ANY = Object.keys(MOVES) as Move[0][]

/** Random moves, among which time passes about every third. */
function movesOf(names: readonly Move[0][]): fc.Arbitrary<Move[]> {
  const name = fc.oneof(
    { arbitrary: fc.constant<Move[0]>('watch'), weight: 1 },
    { arbitrary: fc.constantFrom(...names), weight: 2 },
  )
  return fc.array(fc.tuple(name, fc.noBias(fc.nat(99))), { maxLength: 40, size: 'max' })
}

/** Makes moves, and calls `check` after everything that could change what is shown. */
async function perform(late: LateRun, moves: readonly Move[], check = (): void => undefined): Promise<void> {
  for (const [name, n] of moves) {
    await MOVES[name](late, n, check)
    check()
  }
}

const seeds = fc.noShrink(fc.noBias(fc.nat(9999)))

async function open(seed: number): Promise<LateRun> {
  const late = new LateRun(dropInvalidActs({ ...FRESH_SCENARIO, ...createRandomRun(seed) }))
  await late.settle()
  return late
}

/** Opens a random run, and leaves it paused wherever some moves take it. */
async function openAfter(seed: number, moves: readonly Move[]): Promise<LateRun> {
  const late = await open(seed)
  await perform(late, moves)
  await late.settle()
  pausePlayback(late.run)
  await late.settle()
  return late
}

const findSubject = ({ shown }: LateRun) => findCaptionSubject(shown)

/** Whether a caption tells what has just happened, as opposed to the cluster's status. */
const isTelling = (subject: CaptionSubject | null): subject is CaptionSubject =>
  subject?.phase === 'new' || subject?.phase === 'event'

/** Returns the position to the microsecond, and the event and stage that the caption tells, unless it is a status. */
function summarize(late: LateRun) {
  const { position } = late.shown
  const subject = findSubject(late)
  const caption = isTelling(subject) ? { event: subject.record.event, stage: subject.stage } : null
  return { at: Math.floor(position.at), eventCount: position.eventCount, stage: position.stage, caption }
}

/** Reads moves such as `step watch:25`, whose number is 0 by default. */
const parseMoves = (text: string): Move[] =>
  text.split(' ').map((word) => [word.split(':')[0] as Move[0], Number(word.split(':')[1] ?? 0)])

/** @param examples Inputs that reach situations which random ones rarely do. They are tried first. */
function check<Values>(property: fc.Property<Values>, ...examples: Values[]): Promise<void> {
  const numRuns = examples.length + byTestSize({ quick: 12, full: 35, long: 1000 })
  return fc.assert(property, { numRuns, seed: FUZZ_SEED, examples })
}

test('cursors are totally ordered', { tags: 'sized' }, () =>
  check(
    fc.property(seeds, movesOf(ANY), async (seed, moves) => {
      const late = await open(seed)
      const cursors = new Map<string, Cursor>()
      const add = (cursor: Cursor) => cursors.set(`${cursor.at} ${cursor.eventCount} ${cursor.stage}`, cursor)
      await perform(late, moves, () => add(late.shown.position))
      for (const { rest, changes } of late.run.player.steppingSchedule.beats.slice(0, 30))
        for (const cursor of [rest, cursorAt(rest.at), ...changes]) add(cursor)
      // The order is total if some sequence of the distinct cursors agrees with it on every pair.
      const sorted = [...cursors.values()].sort(compareCursors)
      const misordered = sorted.filter((a, i) =>
        sorted.some((b, k) => Math.sign(compareCursors(a, b)) !== Math.sign(i - k)),
      )
      expect(misordered).toEqual([])
    }),
  ),
)

test('a stored bookmark shows the same position and caption in another run', { tags: 'sized' }, () =>
  check(
    fc.property(seeds, movesOf(ANY), movesOf(FORWARD), async (seed, moves, laterMoves) => {
      const sender = await openAfter(seed, [...moves, ...laterMoves.slice(0, 6)])
      const { scenario, selection } = sender.run.state.getState()
      const bookmark = sender.run.player.getBookmark() ?? expect.unreachable()
      const stored = decodeBookmark(JSON.parse(JSON.stringify(encodeBookmark(bookmark)))) as Bookmark
      expect(stored).toEqual(bookmark)
      const recipient = new LateRun(scenario)
      recipient.run.state.setState({ selection })
      void recipient.run.player.seek(stored)
      await recipient.settle()
      const [sent, received] = [summarize(sender), summarize(recipient)]
      // A bookmark does not say for how long a caption has been shown, so a status may open as the caption before it.
      // And it names a caption by its stage. So one that was kept from another telling may open as a later one of that
      // stage, and one that was kept from a telling without stages cannot be named.
      const { beat, schedule, position } = sender.shown
      const event = beat === schedule.findBeat(position) ? sent.caption?.event : received.caption?.event
      expect(received).toEqual({
        ...sent,
        caption:
          sent.caption && beat?.telling.unit === schedule.telling.unit
            ? { ...sent.caption, event }
            : received.caption,
      })
      expect(recipient.run.player.compareTo(stored)).toBe(0)
    }),
    [9182, parseMoves('scrub seek:25 step watch:13 watch:9'), []],
    [5739, parseMoves('playFar watch:5 step watch:13'), []],
    [3263, parseMoves('play scrub:1'), parseMoves('wait watch:17 watch:53 watch:57')],
    [3411, parseMoves('seek:53 wait step'), parseMoves('watch:57 playFar watch:69 watch:9')],
  ),
)

test('playing and stepping do not pass the limit, and end exactly there', { tags: 'sized' }, () =>
  check(
    fc.property(
      seeds,
      fc.integer({ min: 1, max: 12 }),
      fc.boolean(),
      movesOf([...FORWARD, 'stepBack']),
      async (seed, stepCount, hurries, moves) => {
        const sender = await open(seed)
        for (let i = 0; i < stepCount; i++) await sender.step(1)
        const late = await open(seed)
        const { player, state } = late.run
        player.setLimit(sender.run.player.getBookmark(), { hurries })
        const seen: Cursor[] = []
        let hasArrived = false
        const look = () => {
          if (!hasArrived) seen.push(late.shown.position)
          hasArrived ||= state.getState().limit === null
        }
        state.subscribe(look)
        await perform(late, moves, look)
        for (let i = 0; i < 200 && !hasArrived; i++)
          await perform(
            late,
            [
              ['play', 0],
              ['watch', 40],
            ],
            look,
          )
        expect(seen.filter((cursor) => compareCursors(cursor, sender.shown.position) > 0)).toEqual([])
        expect(seen.at(-1)).toEqual(sender.shown.position)
      },
    ),
    [1727, 3, false, parseMoves('play watch:9 watch:1 watch:61 stepBack answer playFar step answer playFar')],
  ),
)

test('‹ undoes a › from one beat to the next', { tags: 'sized' }, () =>
  check(
    fc.property(seeds, movesOf(ANY), async (seed, moves) => {
      const late = await openAfter(seed, moves)
      const { rest, frame } = await late.step(1)
      fc.pre(rest === 'beat' && frame.end === null)
      const before = summarize(late)
      await late.step(1)
      expect(summarize(late)).not.toEqual(before)
      await late.step(-1)
      expect(summarize(late)).toEqual(before)
    }),
  ),
)

test('while moving forward, no caption goes back or appears early', { tags: 'sized' }, () =>
  check(
    fc.property(seeds, movesOf(ANY), movesOf(FORWARD), async (seed, firstMoves, moves) => {
      const late = await openAfter(seed, firstMoves.slice(0, 8))
      const seen: { moment: PlaybackMoment; subject: CaptionSubject | null }[] = []
      const look = () => void seen.push({ moment: late.shown, subject: findSubject(late) })
      look()
      late.run.state.subscribe(look)
      await perform(late, moves, look)

      const positions = seen.map(({ moment }) => moment.position)
      expect(pairs(positions).filter(([a, b]) => compareCursors(a, b) > 0)).toEqual([])
      const captions = seen.map(({ moment, subject }) =>
        isTelling(subject) ? locateCaption(subject, moment) : null,
      )
      expect(
        captions.filter((caption, i) => caption && compareCursors(caption, positions[i] as Cursor) > 0),
      ).toEqual([])
      // Once a caption has given way to another or to a status, only a later one may appear.
      const changes = captions
        .filter((caption, i) => !dequal(caption, captions[i - 1]))
        .filter((caption) => caption !== null)
      expect(pairs(changes).filter(([a, b]) => compareCursors(a, b) >= 0)).toEqual([])
    }),
    [3124, parseMoves('scrub:1 stepByEvent:1'), parseMoves('play watch:9')],
    [94, parseMoves('scrub:25 stepBack'), parseMoves('step tick tick play watch:57 step watch:21 watch:5')],
    [3124, [], parseMoves(`${'step watch:99 '.repeat(6)}play watch:9 pause`)],
  ),
)

/** Returns the place that a caption tells of: its beat's last change, or else the single event that is shown. */
function locateCaption({ firstEvent, stage }: CaptionSubject, moment: PlaybackMoment): Cursor {
  const beat = moment.beatsInView.findLast((other) => other.event === firstEvent && other.stage === stage)
  return moment.phase === 'event' || beat === undefined ? moment.position : beat.position
}
