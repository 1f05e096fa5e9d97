// @module-tag long/editor

import { sort } from 'd3-array'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { STATE_MESSAGES, type StateClaimId } from '#content/narration/facts/state-claims.ts'
import { toTitle } from '#content/narration/split-off-title.ts'
import { getReason } from '#content/reasons/reasons.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { logIndex, micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry } from '#core/scenario/step.ts'
import {
  advanceWorldTo,
  hasRunAllEventsBefore,
  hasRunAnyEventAfter,
  toRunPosition,
} from '#core/simulation/history/position.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  membershipChange,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
  transferLeadershipTo,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { STATE_ORACLES } from '#narrator/testing/oracles/state.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { type StatedValues, StateEvidence, type StateOracle } from '#narrator/testing/state-evidence.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { makesStatement, type Statement } from '#narrator/testing/story/statements.ts'
import { libraryRun } from '#ui/pictures/logs/testing/logs-runs.ts'
import { POINTS } from './deck-point.ts'
import { chooseCover } from './lesson-from-run.ts'
import { toScene } from './moments.ts'
import { addSpeakerNotes, type RunSlide } from './rest-slides.ts'
import { listSlides, MAX_RESTS, makeRunSlides, type RunSlides, suggestParts } from './run-slides.ts'
import { CONTEXT_MESSAGES } from './slide-context.ts'

stubAnimationFrames()

type TimedAct = readonly [ms: number, act: Intervention]

/** S3 wins the first election of a fresh cluster. */
const createScene = (acts: readonly TimedAct[], changes: Partial<Scenario> = {}): Scenario =>
  toScene({ ...FRESH_SCENARIO, ...changes, script: acts.map(([ms, act]) => scriptItemAtMs(ms, act)) })

const send = (server: number, value: number): Intervention => ({
  kind: 'Command',
  server: serverId(server),
  command: buildPutCommand('x', `${value}`),
  once: true,
})

async function makeSlides(scene: Scenario, watchedMs = 0): Promise<RunSlides> {
  const { run } = await Stepper.open(scene)
  return makeRunSlides(run, { watchedTo: millis(watchedMs) }).finally(() => run.close())
}

test('two crashes in quick succession are both told', () =>
  checkAgainstStates(
    createScene([
      [300, crashServer(3)],
      [305, crashServer(1)],
    ]),
  ))

test.for<[string, seed: number, TimedAct[]]>([
  [
    'a follower learns of a commit after another’s repair',
    2,
    [
      [320, crashServer(3)],
      [325, crashServer(1)],
      [950, send(5, 5)],
      [955, send(5, 6)],
      [1000, restartServer(1)],
    ],
  ],
  [
    'followers learn of different commits in turn',
    244,
    [
      [320, send(4, 1)],
      [365, partitionNetwork([4, 5])],
      [565, HEAL_NETWORK],
      [610, send(4, 4)],
    ],
  ],
  [
    'the vote is split several times',
    600,
    [
      [305, send(2, 1)],
      [350, send(2, 2)],
      [370, send(2, 3)],
      [375, crashServer(2)],
      [450, partitionNetwork([1, 2])],
    ],
  ],
])('the last slide shows the outcome when %s', ([, seed, acts]) =>
  checkAgainstStates(createScene(acts, { seed })),
)

const listHeadlines = (slides: readonly RunSlide[]) => slides.map(({ claims }) => claims[0]?.id)

const listShortDeck = (slides: RunSlides) => listSlides(slides, suggestParts(slides), [])

test('the short slides tell a partition from the stuck writes to their loss', async () => {
  const slides = await makeSlides(toScene(await loadReportedRun('for-slides')))
  const deck = listShortDeck(slides)
  expect(slides.topic).toBe('Writes on both sides of a partition')
  expect(listHeadlines(deck)).toMatchInlineSnapshot(`
    [
      "leads",
      "appendedCommand",
      "isPartitioned",
      "committedByCount",
      "appendsWithoutMajority",
      "isLeader",
      "commandIsCommitted",
      "isConnected",
      "stepsDownForHigherTerm",
      "shareEntry",
      "deletesConflict",
      "lostWithoutReply",
    ]
  `)
  expect(deck.filter(({ step }) => step.text === '')).toEqual([])
  expect(deck.flatMap(({ claims }) => claims.map(({ id }) => id))).not.toContain('healToRejoin')
  expect(listSlides(slides, [], [])).toEqual([])
})

const getCover = (slides: RunSlides, name = '') =>
  chooseCover({ ...FRESH_SCENARIO, name }, { slides, chosenParts: suggestParts(slides) })

/** The old leader gets x←2, and the other side x←3. */
const createMinorityWrite = (writeMs: number, healMs: number): Scenario =>
  createScene(
    sort(
      [
        [300, send(3, 1)],
        [400, partitionNetwork([3, 4])],
        [410, send(3, 2)],
        [writeMs, send(5, 3)],
        [healMs, HEAL_NETWORK],
      ] satisfies TimedAct[],
      ([ms]) => ms,
    ),
  )

test.for([
  ['heals during the next write', 700, 720],
  ['heals after the next write', 900, 1200],
  ['heals before the next write', 1200, 900],
  ['heals so that the follower deletes first', 900, 4000],
  ['outlasts the client’s patience', 900, 13_000],
] as const)(
  'a write to the minority makes the same point if the partition %s',
  async ([, writeMs, healMs]) => {
    const scene = createMinorityWrite(writeMs, healMs)
    const slides = await makeSlides(scene)
    const deck = listShortDeck(slides)
    const headlines = listHeadlines(deck)
    expect(getCover(slides).title).toBe('An uncommitted write can be lost')
    expect(headlines[headlines.indexOf('deletesConflict') - 1]).toBe('shareEntry')
    expect(deck.filter(({ step }) => step.text.includes('consistency check'))).toHaveLength(1)
    const outcomes = deck.filter(({ step }) => /(is|are) lost|gives up/.test(step.title + step.text))
    expect(outcomes.map(({ step }) => step.title)).toEqual(['x←2 is lost, and C1 has no reply'])
    checkStateClaims(scene, outcomes)
  },
)

test('a conflict that the check rejects is shown by that rejection, and a loss in mid-run has its slide', async () => {
  const { script } = createMinorityWrite(900, 1600)
  const later = createScene([
    [1000, crashServer(2)],
    [1010, restartServer(2)],
    [2000, send(1, 4)],
  ])
  const scene = { ...later, script: sort([...script, ...later.script], ({ at }) => at) }
  expect(listHeadlines(listShortDeck(await makeSlides(scene))).slice(-4)).toEqual([
    'failsCheck',
    'deletesConflict',
    'lostWithoutReply',
    'committedByCount',
  ])
})

test('a request that a crash swallows has one slide', async () => {
  const titles = await listShortTitles([
    [300, send(3, 1)],
    [302, crashServer(3)],
  ])
  expect(titles.filter((title) => title.includes('x←1'))).toEqual(['C1’s x←1 does not reach S3'])
})

const tieTimers = (ms: number, ...servers: number[]) =>
  servers.map((id): TimedAct => [ms, { kind: 'SetTimer', server: serverId(id), remaining: millis(50) }])

test.for<[string, TimedAct[]]>([
  ['A split vote after a crash', [[300, crashServer(3)], ...tieTimers(340, 1, 2, 4, 5)]],
  ['A split vote after a crash', [[500, crashServer(3)], ...tieTimers(590, 1, 2, 4, 5)]],
  ['A contested election', tieTimers(10, 1, 2, 3, 4, 5)],
])('the slides of a split vote say what ends it (%#)', async ([description, acts]) => {
  const slides = await makeSlides(createScene(acts))
  const deck = listShortDeck(slides)
  expect(getCover(slides)).toEqual({ title: 'Random timeouts resolve a split vote', description })
  expect(listHeadlines(deck)).toContain('termIsSplit')
  expect(deck.at(-1)?.step.text).toContain('Random timeouts broke the tie.')
})

const pause = (server: number): Intervention => ({ kind: 'Pause', server: serverId(server) })

const withSettings = (settings: Partial<Scenario['settings']>): Partial<Scenario> => ({
  settings: { ...FRESH_SCENARIO.settings, ...settings },
})

/** S1 is down while three writes are committed. */
const MISSED_WRITES: TimedAct[] = [
  [300, crashServer(1)],
  ...[1, 2, 3].map((n): TimedAct => [300 + 200 * n, send(3, n)]),
  [1200, restartServer(1)],
]

const COVERS: [title: string, TimedAct[], Partial<Scenario>?][] = [
  [
    'A retry can commit a write twice',
    [
      [300, clientRequest(3, buildPutCommand('x', '1'))],
      [320, crashServer(3)],
    ],
  ],
  [
    'An uncommitted write can be lost',
    [
      [300, isolateServer(3)],
      [320, send(3, 1)],
      [900, send(5, 2)],
      [1200, HEAL_NETWORK],
    ],
  ],
  [
    'A follower’s conflicting entries give way to the leader’s',
    [
      [300, isolateServer(3)],
      [320, send(3, 1)],
      [900, send(5, 1)],
      [1200, HEAL_NETWORK],
    ],
  ],
  ['A snapshot brings a lagging server up to date', MISSED_WRITES, withSettings({ snapshotAt: 2 })],
  ['A server that has missed entries catches up', MISSED_WRITES],
  [
    'Membership changes go through the log',
    [
      [300, send(3, 1)],
      [400, membershipChange([], [1])],
    ],
  ],
  ['A leader can hand over to a follower', [[300, transferLeadershipTo(3, 1)]]],
  [
    'A write can be committed although its client gets no reply',
    [
      [300, send(3, 1)],
      [320, crashServer(3)],
      [900, send(2, 2)],
    ],
  ],
  [
    'Servers do not vote for a candidate whose log is behind',
    [
      [300, crashServer(1)],
      [400, send(3, 1)],
      [600, crashServer(3)],
      [610, restartServer(1)],
      [620, expireElectionTimer(1)],
    ],
  ],
  [
    'Lost messages can slow Raft down, but cannot undo a commit',
    [[400, send(3, 1)]],
    withSettings({ loss: 100_000 }),
  ],
  ['Random timeouts resolve a split vote', tieTimers(10, 1, 2, 3, 4, 5)],
  [
    'A split vote costs a term, and elects nobody',
    [...tieTimers(10, 1, 2, 3, 4, 5), [120, expireElectionTimer(1)]],
  ],
  ['A higher term makes a leader step down', [[300, expireElectionTimer(1)]]],
  ['The votes of a majority make a leader', []],
  ['A majority is enough to commit a write', [[300, send(3, 1)]]],
  ['Losing a server', [[300, crashServer(1)]]],
  ['When the leader crashes, the others elect a new one', [[300, crashServer(3)]]],
  [
    'Committed writes outlive their leader',
    [
      [300, send(3, 1)],
      [500, crashServer(3)],
    ],
  ],
  [
    'A new leader commits earlier entries only along with its own',
    [
      [300, send(3, 1)],
      [320, crashServer(3)],
    ],
  ],
  [
    'A leader cannot commit without a majority',
    [
      [300, isolateServer(3)],
      [320, send(3, 1)],
    ],
  ],
  ['A leader may not know that it has been replaced', [[300, isolateServer(3)]]],
  [
    'A rejoining server can depose a healthy leader',
    [
      [300, isolateServer(1)],
      [800, HEAL_NETWORK],
    ],
  ],
  ['Without a majority, the cluster waits', [1, 2, 3].map((id) => [300, crashServer(id)])],
]

test('every point has an example', () => {
  expect(COVERS.map(([title]) => title)).toEqual(expect.arrayContaining(POINTS.map(([title]) => title)))
})

test.for(COVERS)('the cover says “%s”, and no slide repeats it', async ([title, acts, changes]) => {
  const slides = await makeSlides(createScene(acts, changes))
  expect(getCover(slides).title).toBe(title)
  expect(listShortDeck(slides).map(({ step }) => step.title)).not.toContain(title)
})

test('a deck in which the majority is lost for a while is about that', async () => {
  const slides = await makeSlides(toScene(await loadReportedRun('three-leaders-crash')))
  expect(getCover(slides).title).toBe('Without a majority, the cluster waits')
})

test('the slide of a lost write highlights it only in the logs that had it', async () => {
  const deck = listShortDeck(await makeSlides(toScene(await loadReportedRun('split-write-heal'))))
  expect(deck.at(-1)?.step.targets).toEqual(highlightEntry(1, 4, 3))
})

test('a run’s own name stays its title, above the point', async () => {
  expect(getCover(await makeSlides(createScene([[300, send(3, 1)]])), 'Week 6')).toEqual({
    title: 'Week 6',
    description: 'A majority is enough to commit a write',
  })
})

test('the notes give each rule and reason once, on the first slide that has them', async () => {
  const deck = listShortDeck(await makeSlides(toScene(await loadReportedRun('minority-while-playing'))))
  const notes = addSpeakerNotes(deck).map((step) => step.notes)
  expect(deck.map(({ answer }) => answer?.id)).toEqual([
    'replication',
    'leader.commit',
    'partition',
    'minorityWrite',
    'twoLeaders',
    'leader.commit',
    'healing',
    'stepDown',
    'appendEntries.prevLog',
    'appendEntries.truncate',
    'lostWrite',
  ])
  const { title, text } = getReason('leader.commit')
  expect(notes[1]).toContain(`${title} (§5.3)\n${text}`)
  expect(notes.filter((note) => note.includes(text))).toHaveLength(1)
})

test('a commit that dooms other writes has the notes of a commit', async () => {
  const deck = listShortDeck(await makeSlides(createMinorityWrite(900, 915)))
  expect(deck.slice(-2).map(({ step, answer }) => [step.title, answer?.id])).toEqual([
    ['x←3 is committed: 3 of 5 servers confirmed it', 'leader.commit'],
    ['x←2 is lost, and C1 has no reply', 'lostWrite'],
  ])
})

test('an episode in full adds its rests, and the scene is set again after one that is left out', async () => {
  const slides = await makeSlides(toScene(await loadReportedRun('for-slides')))
  const suggested = suggestParts(slides)
  const repair = suggested.slice(-1)
  const deck = listSlides(slides, suggested, repair)
  expect(new Set(deck).size).toBe(deck.length)
  expect(deck).toEqual(
    expect.arrayContaining(repair.flatMap(({ rests }) => rests.map((i) => slides.rests[i]))),
  )
  expect(listHeadlines(listSlides(slides, repair, repair))[0]).toBe('rivalsWithOneMajority')
  const titles = listSlides(slides, [...suggested.slice(0, 1), ...repair], []).map(({ step }) => step.title)
  expect(titles.filter((title) => title === 'Later in the run')).toHaveLength(1)
})

test('the slides end on a commit that got no reply', async () => {
  const slides = await makeSlides(
    createScene([
      [300, send(3, 1)],
      [320, crashServer(3)],
      [900, send(2, 2)],
      [1000, restartServer(3)],
    ]),
  )
  expect(listShortDeck(slides).at(-1)?.step.title).toBe('x←1 is committed, but C1 has no reply')
})

test('writes in a row share a short slide, and a follower’s catch-up has its own', async () => {
  const slides = await makeSlides(createScene(MISSED_WRITES))
  expect(
    listShortDeck(slides)
      .slice(1)
      .map(({ step }) => step.title),
  ).toEqual([
    'S1 has crashed',
    'x←1, x←2 and x←3 are committed',
    'S1 has restarted as a follower',
    'S1 stores x←1, x←2 and x←3 from S3 and catches up',
  ])
})

const listShortTitles = async (acts: readonly TimedAct[]) =>
  listShortDeck(await makeSlides(createScene(acts))).map(({ step }) => step.title)

test('while there is room, the short slides show how a returning server got its higher term', async () => {
  const deck = listShortDeck(
    await makeSlides(
      createScene([
        [300, isolateServer(1)],
        [800, HEAL_NETWORK],
      ]),
    ),
  )
  expect(deck[3]?.step.text).toBe(
    'Each election raises the term, so S1 has reached term 2, while S3 still leads term 1.',
  )
  expect(deck.slice(0, 4).map(({ step }) => step.title)).toEqual([
    'Raft keeps servers in sync, even if some crash',
    'S1 is isolated',
    'S1 raises its term to 2 and starts an election',
    'All servers can reach each other again',
  ])
})

/** Returns the short deck's slides as lines of text, after checking the sentences that only slides have. */
async function readShortDeck(acts: readonly TimedAct[], changes?: Partial<Scenario>): Promise<string[]> {
  const scene = createScene(acts, changes)
  const deck = listShortDeck(await makeSlides(scene))
  checkStateClaims(scene, deck.map(keepContext))
  return deck.map(({ step }) => `${step.title} | ${step.text}`)
}

test('a rejoining server’s deck says what its term costs, and follows that server’s catch-up', async () => {
  const acts: TimedAct[] = [
    [724, isolateServer(1)],
    [866, send(5, 1)],
    [1777, send(5, 2)],
    [1791, HEAL_NETWORK],
  ]
  expect((await readShortDeck(acts, { seed: 23 })).slice(4)).toMatchInlineSnapshot(`
    [
      "All servers can reach each other again | Each election raises the term, so S1 has reached term 5, while S5 still leads term 1.",
      "S5 appends x←2 to its log | It is not committed yet.",
      "S4 does not vote for S1 | S4’s log is more up-to-date than S1’s. This rule protects committed entry 1, which S1 lacks.",
      "S5 learns of term 5 from S1’s vote request | Even a healthy leader must step down.",
      "S2 is the leader of term 8 | The votes of S2, S3 and S4 make a majority: 3 of 5. Nobody won terms 2 to 7.",
      "S1 stores x←1 and x←2 from S2 and catches up | A follower appends the entries that it does not have yet.",
      "S2 leads, but cannot commit x←2 yet | It needs an entry from its own term first. The next command will commit x←2 too.",
    ]
  `)
})

test('a leader that was cut off itself is not called healthy', async () => {
  const deck = await readShortDeck([
    [300, isolateServer(3)],
    [800, HEAL_NETWORK],
  ])
  expect(deck).toContainEqual(expect.stringMatching(/It takes that term and steps down\.$/))
})

test('a victory names the term that nobody won, although no vote was split', async () => {
  const timeouts = [1, 2, 4].map((id): TimedAct => [310, expireElectionTimer(id)])
  const deck = await readShortDeck([[300, crashServer(3)], ...timeouts, [310, crashServer(5)]])
  expect(deck).toContainEqual(expect.stringMatching(/leader of term 3 .* Nobody won term 2\./))
})

test('a victory explains a paused leader’s crown', async () => {
  expect(await readShortDeck([[300, pause(3)]])).toContainEqual(
    expect.stringMatching(/leader of term 2 .* S3 is paused, and does not know that it has been replaced\./),
  )
})

test('writes that are stuck together share a slide', async () => {
  const acts: TimedAct[] = [
    [558, send(2, 1)],
    [572, partitionNetwork([2, 1])],
    [590, send(2, 2)],
  ]
  const deck = await readShortDeck(acts, { seed: 42 })
  expect(deck.filter((line) => line.includes('cannot commit'))).toEqual([
    expect.stringContaining('S2 cannot commit x←1 and x←2 without a majority'),
  ])
})

test('a headline that stands alone gets its rule', async () => {
  expect(
    await readShortDeck([
      [300, isolateServer(3)],
      [320, send(3, 1)],
    ]),
  ).toContain(
    'S3 appends x←1 but cannot commit it without a majority | A leader can append alone, but commits only with a majority.',
  )
})

test('a missing reply is the ending, although a server is still down', async () => {
  const titles = await listShortTitles([
    [300, send(3, 1)],
    [320, crashServer(3)],
    [900, send(2, 2)],
  ])
  expect(titles.at(-1)).toBe('x←1 is committed, but C1 has no reply')
})

test('the short slides show the entries that outlive their leader, and why the next one campaigns', async () => {
  const deck = listShortDeck(
    await makeSlides(
      createScene([
        [300, send(3, 1)],
        [320, crashServer(3)],
      ]),
    ),
  )
  expect(deck.slice(2, 5).map(({ step }) => step)).toMatchObject([
    { title: 'S3 has crashed' },
    { stage: 'store' },
    { title: expect.stringMatching(/term to 2/), text: 'It heard from no leader in time.' },
  ])
})

test('after a heal, futile elections are no longer routine, so the leader’s stepping down has its slide', async () => {
  const deck = listShortDeck(await makeSlides(toScene(await loadReportedRun('high-term-returns'))))
  expect(deck.map(({ step }) => step.title)).toContain('S2 learns of term 5 from S3’s rejection')
})

test('the short slides do not end by repeating that a server is down', async () => {
  const titles = await listShortTitles([
    [300, crashServer(1)],
    [400, send(3, 1)],
  ])
  expect(titles.slice(1)).toEqual(['S1 has crashed', 'x←1 is committed: 3 of 5 servers confirmed it'])
})

test('a membership change has its request and its outcome among the short slides', async () => {
  const titles = await listShortTitles([
    [300, send(3, 1)],
    [400, membershipChange([], [1])],
  ])
  expect(titles.slice(2, 5)).toEqual([
    'C1 asks S3 for the change “remove S1”',
    'S3’s configuration now has 4 members',
    'C1 learns that “remove S1” succeeded',
  ])
})

test('commands that are under way together share a short slide', async () => {
  const slides = await makeSlides(createScene([1, 2, 3].map((n) => [300 + 2 * n, send(3, n)])))
  expect(listShortDeck(slides).slice(1)).toMatchObject([
    { step: { title: expect.stringMatching(/x←1, x←2 and x←3/) } },
  ])
})

test('a run without an episode still has slides', async () => {
  const slides = await makeSlides(createScene([[1, crashServer(1)]], { servers: 1 }))
  expect(suggestParts(slides)).toMatchObject([{ episode: null }])
})

test('the later rounds of endless elections are offered, but not suggested', async () => {
  const slides = await makeSlides(createScene([1, 2, 3].map((id) => [300, crashServer(id)])))
  expect(slides.parts.map(({ isRoutine }) => isRoutine)).toEqual([false, false, true])
  expect(suggestParts(slides)).toEqual([slides.parts[1]])
  expect(slides.isExcerpt).toBe(false)
})

test('a violation has a slide', async () => {
  const slides = await makeSlides(toScene(libraryRun('lost-vote').scenario))
  expect(listShortDeck(slides).at(-1)).toMatchObject({ topic: 'violation' })
  expect(getCover(slides).title).toBe('Raft is safe only while its rules and assumptions hold')
  expect(addSpeakerNotes(listShortDeck(slides)).at(-1)?.notes).toMatch(/^This run .* In correct Raft:/)
})

test('under a workload, the faults are suggested, and a cut is reported', { tags: 'slow' }, async () => {
  const settings = { ...FRESH_SCENARIO.settings, clientRate: 20 }
  const slides = await makeSlides(createScene([[600, crashServer(3)]], { settings }), 60_000)
  expect([slides.rests.length, slides.isExcerpt]).toEqual([MAX_RESTS, true])
  const deck = listShortDeck(slides)
  expect(deck.map(({ step }) => step.title)).toContainEqual(expect.stringMatching(/S3.* has crashed/))
  expect(deck.length).toBeLessThan(40)
})

test('a command that is deleted and then retried is told completely', async () => {
  await checkAgainstStates(
    createScene([
      [300, isolateServer(3)],
      [500, clientRequest(3, buildPutCommand('y', '2'))],
      [600, send(5, 3)],
      [620, HEAL_NETWORK],
    ]),
  )
})

test.for(splitByTestSize(SCENARIO_LIBRARY, 20))(
  'the lesson about $id can be saved and read back',
  { tags: 'sized' },
  async ({ scenario }) => {
    const slides = await makeSlides(toScene(scenario))
    const steps = listSlides(slides, slides.parts, slides.parts).map(({ step }) => step)
    expect(steps.slice(1)).toEqual(slides.rests.map(({ step }) => step))
    expect(steps.filter(({ title, text }) => title === '' || text === '')).toEqual([])
    const saved = parseLessonFile(
      formatLesson({ ...BLANK_LESSON, steps: steps.map((step, i) => ({ ...step, id: `step-${i}` })) }),
    )
    expect(saved).toMatchObject({
      lesson: { steps: steps.map(({ title, text, at, skip }) => ({ title, text, at, skip })) },
    })
  },
)

// The oracle below reads only the servers' states.

const readServers = ({ hosts }: World) =>
  hosts.map(({ id, up, server: { role, log, commitIndex } }) => ({
    name: `S${id}`,
    up,
    leads: up && role === 'leader',
    commitIndex,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ command }) =>
      command.kind === 'Put' ? formatCommandAsInLog(command) : [],
    ),
  }))
type Servers = ReturnType<typeof readServers>

/** Lists the changes of one event that a lesson must tell. */
function listChanges(before: Servers, after: Servers, committed: Set<string>): Statement[] {
  return after.flatMap(({ name: server, up, leads, log, commitIndex }, i) => {
    const was = before[i] as Servers[number]
    const added = log.filter((command) => !was.log.includes(command))
    const newlyCommitted = log.slice(0, commitIndex).filter((command) => !committed.has(command))
    const hasCaughtUp = added.some((command) => committed.has(command))
    for (const command of newlyCommitted) committed.add(command)
    const changes: (Statement | false)[] = [
      was.up && !up && { kind: 'crash', server },
      !was.up && up && { kind: 'restart', server },
      !was.leads && leads && { kind: 'victory', server },
      was.leads && up && !leads && { kind: 'stepDown', server },
      was.log.some((command) => !log.includes(command)) && { kind: 'erasure', server },
      hasCaughtUp && added.length > 1 && { kind: 'catchUp', server },
      ...added.map((command) => leads && { kind: 'append' as const, server, command }),
      ...newlyCommitted.map((command) => ({ kind: 'commit' as const, command })),
    ]
    return changes.filter((change) => change !== false)
  })
}

const LEADERSHIP_IDS: readonly Claim['id'][] = ['isLeader', 'leads', 'leadsWithoutMajority', 'leadsOneWay']

/** Returns the server that a claim says is leading now. The `leader` of an event may have been deposed since. */
function findNamedLeader({ id, values }: Claim) {
  if (LEADERSHIP_IDS.includes(id)) return values.server
  return id !== null && id in STATE_MESSAGES ? values.leader : undefined
}

/** Checks that each change is told by the first step that shows it, and that nothing changes after the last. */
async function checkAgainstStates(scene: Scenario): Promise<void> {
  const { rests, openings } = await makeSlides(scene)
  checkStateClaims(scene, [...openings.values()])
  checkStateClaims(scene, rests.map(keepContext))
  const world = new World(scene)
  const committed = new Set<string>()
  for (const { step, claims } of rests) {
    const { at, skip, title, text } = step
    for (const claim of claims) expect(`${title} ${text}`).toContain(toTitle(formatClaim(claim)))
    // The stages of one event share its position.
    const told = rests.flatMap((other) =>
      other.step.at === at && other.step.skip === skip ? other.claims : [],
    )
    const position = toRunPosition({ at, skip })
    expect(hasRunAnyEventAfter(world, position), title).toBe(false)
    while (!hasRunAllEventsBefore(world, position)) {
      const before = readServers(world)
      world.advance()
      for (const change of listChanges(before, readServers(world), committed))
        expect(makesStatement(told, change), `${JSON.stringify(change)} in “${title}. ${text}”`).toBe(true)
    }
    const leader = claims[0] && findNamedLeader(claims[0])
    if (leader) expect(readServers(world)[leader - 1]?.leads, title).toBe(true)
  }
  const outcome = readServers(world)
  advanceWorldTo(world, micros(world.now + millis(5000)))
  expect(readServers(world), rests.map(({ step }) => step.title).join('\n')).toEqual(outcome)
}

const listVictories = ({ promotions }: StateEvidence) => promotions.filter(({ role }) => role === 'leader')

const CONTEXT_ORACLES: Readonly<Record<string, StateOracle>> = {
  [CONTEXT_MESSAGES.nobodyWon]: ({ oldTerm, term, count }, run) =>
    count === term - oldTerm + 1 && listVictories(run).every((won) => won.term < oldTerm || won.term > term),
  [CONTEXT_MESSAGES.pausedRival]: ({ server }, run) =>
    run.listIn('paused').includes(server) &&
    run.server(server).role === 'leader' &&
    listVictories(run).some(({ term }) => term > run.server(server).currentTerm),
  [CONTEXT_MESSAGES.termIsAhead]: ({ servers, term, leader, oldTerm }, run) =>
    servers.every((id) => run.server(id).currentTerm === term) &&
    run.leaders.includes(leader) &&
    run.server(leader).currentTerm === oldTerm &&
    oldTerm < term,
}

const keepContext = (slide: RunSlide): RunSlide => ({
  ...slide,
  claims: slide.claims.filter(({ message }) => Object.values<string>(CONTEXT_MESSAGES).includes(message)),
})

function checkStateClaims(scene: Scenario, slides: readonly RunSlide[]): void {
  const evidence = new StateEvidence(scene)
  for (const { step, claims } of slides.filter(({ claims }) => claims.length > 0)) {
    while (!hasRunAllEventsBefore(evidence.world, toRunPosition(step)))
      evidence.advanceTo(evidence.world.eventCount + 1)
    for (const { id, message, values } of claims) {
      const oracle = id === null ? CONTEXT_ORACLES[message] : STATE_ORACLES[id as StateClaimId]
      if (id === null && oracle === undefined) continue
      expect(oracle?.(values as StatedValues, evidence), `${id ?? message} in “${step.text}”`).toBe(true)
    }
  }
}

const BUTTONS = ['send', 'crash', 'restart', 'split', 'heal'] as const

/** Returns what a button would add to the script. `n` counts the presses, so that commands differ. */
function press(button: (typeof BUTTONS)[number], { hosts }: World, n: number): Intervention {
  const leaders = hosts.filter(({ up, server }) => up && server.role === 'leader')
  const leader = leaders[n % leaders.length]?.id ?? 1
  return {
    send: send(leader, n),
    crash: crashServer(leader),
    restart: restartServer(hosts.find(({ up }) => !up)?.id ?? 1),
    split: partitionNetwork(hosts.length > 3 ? [leader, (leader % 5) + 1] : [leader]),
    heal: HEAL_NETWORK,
  }[button]
}

const randomScenes = fc
  .record({
    seed: fc.integer({ min: 1, max: 1000 }),
    servers: fc.constantFrom(3, 5),
    presses: fc.array(fc.tuple(fc.constantFrom('send', ...BUTTONS), fc.constantFrom(5, 20, 45, 200, 600)), {
      minLength: 2,
      maxLength: 8,
    }),
  })
  .map(({ presses, ...cluster }) => {
    const acts: TimedAct[] = []
    for (const [button, waitMs] of presses) {
      const ms = (acts.at(-1)?.[0] ?? 300) + waitMs
      const world = new World(createScene(acts, cluster))
      advanceWorldTo(world, millis(ms), 0)
      acts.push([ms, press(button, world, acts.length + 1)])
    }
    return createScene(acts, cluster)
  })

test('after random presses, a lesson tells every change in order and ends at rest', {
  tags: 'slow',
}, async () => {
  const numRuns = byTestSize({ full: 40, long: 3000 })
  for (const scene of await fc.sample(randomScenes, { seed: FUZZ_SEED, numRuns }))
    await checkAgainstStates(scene)
})

test('a deposed leader’s catch-up is told, although a later leader also failed to reach the server', {
  tags: 'slow',
}, async () => {
  const scene = createScene(
    [
      [320, partitionNetwork([1, 2])],
      [920, send(1, 2)],
      [1520, send(5, 3)],
      [1540, crashServer(1)],
      [2140, partitionNetwork([5, 1])],
      [2160, send(5, 6)],
      [2360, restartServer(1)],
    ],
    { seed: 97, servers: 5 },
  )
  await checkAgainstStates(scene)
})
