import { describe, expect, test } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { logIndex, MANUAL_CLIENT_ID, millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { cut, ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { formatCommandRows } from '#ui/caption/why/command-rows.ts'
import { SITUATIONS } from '../testing/about/situations.ts'
import { watchRun } from '../testing/watch-run.ts'
import { explainSubject } from './explain-subject.ts'

type Pointer = (frame: Frame) => WhySubject

const CLIENT: Pointer = () => ({ kind: 'client', client: MANUAL_CLIENT_ID })
const entryOf =
  (id: number): Pointer =>
  () => ({ kind: 'entry', server: serverId(id), index: logIndex(1) })
const messageTo =
  (to: number): Pointer =>
  ({ inFlightMessages }) => ({
    kind: 'message',
    message: inFlightMessages.find(({ id }) => id.to === to)?.id ?? expect.unreachable(),
  })

function ask(setup: SimulationConfig, ms: number, point: Pointer) {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }, { level: 'detail' })
  const at = millis(ms)
  const { eventCount } = playback.frameAt({ kind: 'time', at })
  const moment = playback.momentAt(playback.schedule.viewingTimeOf({ at, eventCount }))
  const { claims, reason, rows } = explainSubject(moment, point(moment.frame)) ?? expect.unreachable()
  return {
    reason,
    ids: claims.map(({ id }) => id),
    sentences: claims.map(formatClaim),
    rows: formatCommandRows(rows),
  }
}

describe('a client', () => {
  const retried = SITUATIONS['a write that is sent again']

  test('is first told about its unanswered command, and then about its promises', () => {
    const { ids, rows, reason } = ask(retried, 290, CLIENT)
    expect([ids[0], ids.at(-1), reason]).toEqual(['lacksResults', 'promisesHold', 'lostWrite'])
    expect(rows).toEqual([{ commands: 'x←1', state: 'no reply (erased from every log)' }])
  })

  test('has one row for a retried command, and is no longer told to send it again', () => {
    const { ids, rows } = ask(retried, 400, CLIENT)
    expect(ids).toEqual(['noPromiseIsBroken', 'promisesHold'])
    expect(rows).toEqual([
      {
        commands: 'x←1',
        state: 'at first: no reply (erased from every log); sent again: told that it succeeded',
      },
    ])
  })

  test('has one line for commands and retries that fare alike', () => {
    const stuck = SITUATIONS['a write to a replaced leader']
    expect(ask(stuck, 240, CLIENT).rows.map(({ commands }) => commands)).toEqual(['x←1 and x←3'])
    const { act } = stuck.script.at(-1) ?? expect.unreachable()
    const script = [...stuck.script, scriptItemAt(201, act), scriptItemAt(202, act)]
    expect(ask({ ...stuck, script }, 240, CLIENT).rows[1]?.state).toMatch(
      /^at first: [^;]*; sent 2 more times: [^;]*$/,
    )
  })
})

describe('a message', () => {
  const stopped = SITUATIONS['entries for stopped servers']
  const write = (act: Parameters<typeof scriptItemAt>[1]) => shortRun({}, ELECT_S1, [50, put()], [59, act])
  const lossy = { latencyMin: millis(10), latencyMax: millis(10), loss: 1e6, duplicate: 0, reorder: 0 }

  test.for([
    ['willFindDown', stopped, 2],
    ['awaitsResumption', stopped, 3],
    ['willBeBlocked', write(cut(1, 2)), 2],
    ['willBeLost', write({ kind: 'SetLink', from: 1, to: 2, settings: lossy }), 2],
  ] as const)('that will not be handled starts with %s, and predicts nothing else', ([id, setup, to]) => {
    const { ids } = ask(setup, 61, messageTo(to))
    expect(ids[0]).toBe(id)
    expect(ids.join()).not.toMatch(/would/)
  })
})

describe('an entry', () => {
  const replaced = SITUATIONS['a replaced write']

  test('that is doomed is named again after its rival, and has a reason of its own', () => {
    const { sentences, reason } = ask(replaced, 190, entryOf(2))
    expect(sentences.slice(0, 3)).toEqual([
      'x←1 can never be committed.',
      'x←2 from term 2 is committed at the same index.',
      'S2’s copy of x←1 stays until a leader sends a conflicting entry.',
    ])
    expect(reason).toBe('doomedEntry')
  })

  test('that cannot be lost is not explained by how it could be', () => {
    const { ids, reason } = ask(SITUATIONS['a safe entry from an earlier term'], 150, entryOf(2))
    expect([ids[0], reason]).toEqual(['fateIsEverywhere', 'safeEntry'])
  })

  test('says what it replaced, and why, but only in the log where it did', () => {
    expect(ask(replaced, 350, entryOf(2)).sentences.slice(0, 3)).toEqual([
      'x←2 replaced x←1 from term 1 in S2’s log.',
      'S2 deleted x←1, because S3’s entry at that index is from term 2.',
      'x←2 is committed, and cannot be lost while the disks keep their data.',
    ])
    expect(ask(replaced, 350, entryOf(4)).ids[0]).toBe('fateIsCommitted')
  })

  test('that is doomed is called so by the captions too', () => {
    const captions = watchRun(SITUATIONS['a write to a replaced leader'], { viewingMs: 70_000, stepMs: 1000 })
    const ids = captions.flatMap(({ claims }) => claims.map(({ id }) => id))
    expect(ids).toContain('doomedCommands')
    expect(ids).not.toContain('uncommittedCommands')
  })
})
