// @module-tag long/rests

// At each vote, the strongest marks are those that the caption names. The oracle reads the caption's English words.

import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { type Step, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback, playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { readCaption } from '#narrator/testing/story/viewer.ts'
import { boxesOverlap } from '../../common/geometry.ts'
import { stepToRests } from '../../testing/resting-pictures.ts'
import type { SceneMessage } from './messages.ts'
import { buildRingScene, type RingOptions } from './ring-scene.ts'
import type { RingScene } from './shapes.ts'

const PANES = [
  { name: 'laptop', width: 660, height: 500 },
  { name: 'phone', width: 390, height: 260 },
]

const say = (moment: PlaybackMoment) => readCaption(moment).map(formatClaim).join(' ')

describe.for(PANES)('where S2 and S4 compete, on a $name', (pane) => {
  const CAPTION = 'S1 and S5 vote for S4.'

  /** S5's vote has already arrived, and four refusals are under way. */
  function expectOnlyVotes(moment: PlaybackMoment, options: Partial<RingOptions> = {}) {
    const { messages, decisions } = buildRingScene(moment, { ...pane, ...options })
    expect(messages.map(nameMessage).filter((name) => name.includes('refuses'))).toHaveLength(4)
    expect(messages.filter(({ label }) => label !== null)).toMatchObject([
      { flight: { message: { from: 1, to: 4, voteGranted: true } }, mayBeCovered: false },
    ])
    expect(decisions).toMatchObject([{ server: 1, label: { color: 'granted' } }])
  }

  test('the refusals recede at the rest of the votes', async () => {
    const rests = [...stepToRests(await loadReportedRun('refused-but-wins'), 15)]
    const { moment, subject } =
      rests.find((rest) => say(rest.moment).startsWith(CAPTION)) ?? expect.unreachable()
    expectOnlyVotes(moment, { subject, isAtRest: true })
  })

  test('they recede at Auto speed too, and do not come back under the victory', async () => {
    const playback = new HeadlessPlayback(await loadReportedRun('refused-but-wins'))
    playback.frameAt({ kind: 'time', at: millis(700) })
    const [votes, victory] = playback.schedule.beats.filter(({ position }) => position.at > millis(635))
    const atVotes = playback.momentAt((votes?.viewingMs ?? 0) + 900)
    expect(say(atVotes)).toContain(CAPTION)
    expectOnlyVotes(atVotes)
    const atVictory = playback.momentAt(victory?.viewingMs ?? 0)
    expect(say(atVictory)).toContain('S4 is the leader')
    const { messages, decisions } = buildRingScene(atVictory, pane)
    const refusals = messages.filter((message) => nameMessage(message).includes('refuses'))
    expect(refusals.map(({ label }) => label)).toEqual([null, null])
    expect(decisions.filter(({ label }) => label.color === 'refused')).toEqual([])
  })
})

const RUNS = range(byTestSize({ full: 10, long: 100 })).flatMap((seed) =>
  [3, 5, 9].map((servers) => ({ seed, servers })),
)

test.for(RUNS)(
  'the named ballots stand out among $servers servers, in contested run $seed',
  { tags: 'slow' },
  ({ seed, servers }) => {
    const scenario = createRivalries(seed, servers)
    let voteCount = 0
    const check = (moment: PlaybackMoment, options: Partial<RingOptions> = {}) => {
      const caption = say(moment)
      const named = readBallots(caption)
      if (named.length === 0) return
      voteCount++
      for (const pane of PANES) {
        const faults = listFaults(buildRingScene(moment, { ...pane, ...options }), named, moment)
        expect.soft(faults, `${pane.name}, ${moment.rest ?? moment.viewingMs}: ${caption}`).toEqual([])
      }
    }
    for (const moment of playMoments(scenario, { stepMs: 400, until: millis(400) })) check(moment)
    for (const { moment, subject } of stepToRests(scenario, 40)) check(moment, { subject, isAtRest: true })
    expect(voteCount).toBeGreaterThan(0)
  },
)

/** Returns a run in which three servers, picked at random, twice time out at almost the same time. */
function createRivalries(seed: number, servers: number): Scenario {
  const random = new RandomSequence(seed, RandomPurpose.Search, servers)
  const troubles = [
    {},
    { diskLatency: millis(4) },
    { preVote: true },
    { loss: 200_000 },
    { duplicate: 200_000, reorder: 300_000 },
  ] as Partial<Settings>[]
  const steps = [1, 3, 6, 120, 121, 127].map((ms): Step => [ms, timeOut(random.between(1, servers))])
  const logs = range(servers).map(() => random.pick(['1', '1', '11', '12']))
  const settings = { ...FRESH_SCENARIO.settings, ...troubles[seed % troubles.length] }
  return { ...FRESH_SCENARIO, ...shortRun({ servers, logs }, ...steps), settings, seed }
}

/** Lists the ballots in a caption, such as `1 grants 4`. A refusal whose candidate is not named is just `1 refuses`. */
function readBallots(caption: string): string[] {
  const sentences = caption.matchAll(
    /((?:S\d(?:,? and |, )?)+) (?:(?:would |do |does )?(not )?(?:vote[sd]?|repeats? \w+ votes?) for S(\d)|(refuses?) )/g,
  )
  return [...sentences].flatMap(([, voters = '', not, candidate = '', refuses]) =>
    (voters.match(/\d/g) ?? []).map(
      (voter) => `${voter} ${not || refuses ? 'refuses' : 'grants'} ${candidate}`,
    ),
  )
}

function nameMessage({ flight: { message } }: SceneMessage): string {
  if (!('voteGranted' in message)) return `${message.kind} from ${message.from}`
  return `${message.from} ${message.voteGranted ? 'grants' : 'refuses'} ${message.to}`
}

/** Lists what outshines or covers the named ballots. */
function listFaults(
  { messages, decisions }: RingScene,
  named: readonly string[],
  { beat }: PlaybackMoment,
): string[] {
  const isNamed = (name: string) => named.some((ballot) => name.startsWith(ballot))
  // A voter's answer may still be under way from an earlier term, or from an earlier caption about another candidate.
  const isOfBeat = ({ flight: { message } }: SceneMessage) =>
    'requestTerm' in message &&
    beat?.facts.some(
      ({ fact }) =>
        'candidate' in fact &&
        'term' in fact &&
        fact.term === message.requestTerm &&
        fact.server === message.from &&
        fact.candidate === message.to,
    )
  const cardFaults = decisions.flatMap(({ server, label }) =>
    named.some((ballot) => ballot.startsWith(`${server} ${label.color === 'granted' ? 'grants' : 'refuses'}`))
      ? []
      : `the card of ${server} is not named`,
  )
  const messageFaults = messages.flatMap((message) => {
    const { label, box, prominence } = message
    const name = nameMessage(message)
    if (!isNamed(name) || !isOfBeat(message))
      return label === null ? [] : `${name} is not named, but has a label`
    // A repeat of an answer needs no label of its own.
    if (label === null)
      return messages.some((other) => other.label && nameMessage(other) === name)
        ? []
        : `${name} is only a dot`
    // Two plain shapes may pass each other.
    const others = messages.filter((other) => other !== message && !other.mayBeCovered)
    const isCovered =
      prominence < 1 || [...decisions, ...others].some((other) => boxesOverlap(box, other.box))
    return isCovered ? `${name} is covered` : []
  })
  return [...cardFaults, ...messageFaults]
}
