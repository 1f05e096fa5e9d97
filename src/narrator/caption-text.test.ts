// @module-tag long/captions

import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { createPlaybackMoment } from '#engine/client/playback/moment.ts'
import { MIN_CAPTION_MS } from '#engine/client/schedule/reading-time.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { buildCaptionText, chooseCaption } from './caption-text.ts'
import { findCaptionSubject } from './subject/caption-subject.ts'
import { watchRun } from './testing/watch-run.ts'

const STEP_MS = 130

function captionAt(playback: HeadlessPlayback, viewingMs: number) {
  const moment = playback.momentAt(viewingMs)
  const subject = findCaptionSubject(moment)
  return {
    viewingMs,
    frame: moment.frame,
    id: subject?.firstEvent,
    claims: subject === null ? [] : chooseCaption(subject, moment).claims,
    text: subject && buildCaptionText(subject, moment),
  }
}

/** Plays a scenario at Auto speed until well after its last step and intervention. */
function play(scenario: Scenario) {
  const playback = new HeadlessPlayback(scenario)
  const until = Math.max(scenario.steps.at(-1)?.at ?? 0, scenario.script.at(-1)?.at ?? 0) + millis(1400)
  const shown = [captionAt(playback, 0)]
  for (
    let last = shown[0];
    last && last.frame.lastEventAt < until && last.frame.end === null;
    last = shown.at(-1)
  )
    shown.push(captionAt(playback, last.viewingMs + STEP_MS))
  return { playback, shown }
}

const findScenario = (id: string) =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario ?? DEFAULT_SCENARIO
const listHeadlines = (scenario: Scenario) => [
  ...new Set(play(scenario).shown.map(({ text }) => text?.headline)),
]

/** Checks a sentence about who leads against the servers' own roles, also while the membership changes. */
function checkLeadership({ id, values }: Claim, { servers, cuts }: Frame): void {
  const leaders = servers.filter(({ role, state }) => role === 'leader' && state === 'up')
  const names = leaders.map(({ id }) => id)
  const isHeardByMajority = leaders.map(({ id, members: { voters, next } }) =>
    [voters, next ?? voters].every((set) => {
      const heard = set.filter(
        (voter) =>
          servers[voter - 1]?.state === 'up' &&
          !cuts.some((cut) => cut.includes(id) && cut.includes(voter) && id !== voter),
      )
      return 2 * heard.length > set.length
    }),
  )
  const named = [values.servers ?? values.server ?? []].flat()
  if (id === 'noLeader' || id === 'rivals') expect(named).toEqual(names)
  if (id === 'leads') expect([named, isHeardByMajority]).toEqual([names, [true]])
  if (id === 'leadsWithoutMajority') expect([named, isHeardByMajority]).toEqual([names, [false]])
}

const SCENARIO_IDS = SCENARIO_LIBRARY.map(({ id }) => id)

test.for(SCENARIO_IDS)(
  'in %s, a subject stays for two seconds, and scrubbing gives the same caption',
  { tags: 'slow' },
  (id) => {
    const { playback, shown } = play(findScenario(id))
    const changes = shown.filter((caption, i) => caption.id !== shown[i - 1]?.id && caption.id !== undefined)
    expect(changes.length).toBeGreaterThan(1)
    for (const [i, { viewingMs }] of changes.slice(1).entries())
      expect(viewingMs - (changes[i]?.viewingMs ?? 0)).toBeGreaterThan(MIN_CAPTION_MS - STEP_MS)
    for (const { viewingMs, text } of shown.filter((_, i) => i % 5 === 1).reverse())
      expect(captionAt(playback, viewingMs).text, `at ${viewingMs} ms`).toEqual(text)
    for (const { claims, frame } of shown) for (const claim of claims) checkLeadership(claim, frame)
  },
)

test.for([
  [
    'a forced election',
    { ...DEFAULT_SCENARIO, script: [scriptItemAtMs(300, { kind: 'TimeOut', server: serverId(1) })] },
  ],
  ['a split vote', findScenario('split-vote')],
  ['a repair', findScenario('figure-7')],
] as const)(
  'in %s, each step describes its own event, forward and backward',
  { tags: 'sized' },
  ([, scenario]) => {
    const playback = new HeadlessPlayback(scenario, { unit: 'event' })
    const { schedule, records } = playback
    const stepTo = (eventCount: number) => {
      const frame = playback.frameAt({ kind: 'events', eventCount })
      const viewingMs = schedule.viewingTimeOf({ eventCount: frame.eventCount, at: frame.lastEventAt })
      const moment = createPlaybackMoment({
        frame,
        now: frame.lastEventAt,
        viewingMs,
        records,
        schedule,
        isAtRest: true,
      })
      const subject = findCaptionSubject(moment)
      expect(subject?.record.event).toBe(eventCount - 1)
      const text = subject && buildCaptionText(subject, moment)
      expect(text?.isIdle).toBeUndefined()
      return text?.headline
    }
    const steps = Array.from({ length: byTestSize({ quick: 40, full: 150 }) }, (_, i) => i + 1)
    const headlines = steps.map(stepTo)
    expect(steps.toReversed().map(stepTo)).toEqual(headlines.toReversed())
  },
)

test('the voters share one caption, and a quiet cluster says who leads', () => {
  const headlines = listHeadlines(DEFAULT_SCENARIO)
  expect(headlines).toContain(sourceText('groupVoted', { servers: 'S1, S2, S4 and S5', candidate: 'S3' }))
  expect(headlines.at(-1)).toBe(sourceText('statusLeads', { server: 'S3' }))
})

test('a commit names its command', () => {
  expect(listHeadlines(findScenario('minority-leader'))).toContainEqual(
    expect.stringMatching(/^x←3 is committed/),
  )
})

test('at Auto speed, a steady workload settles on one caption', { tags: 'slow' }, () => {
  const settings = { ...DEFAULT_SCENARIO.settings, clientRate: 20 }
  const samples = watchRun({ ...DEFAULT_SCENARIO, settings }, { viewingMs: 80_000, stepMs: 500 })
  const headlines = samples.filter(({ atMs }) => atMs >= 60_000).map(({ claims }) => claims[0]?.id)
  expect(new Set(headlines)).toEqual(new Set(['workload']))
})
