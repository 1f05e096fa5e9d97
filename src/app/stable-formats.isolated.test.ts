// What versions 1.0 to 1.6 wrote, and every later release must open (docs/compatibility.md). Never edit these fixtures.

import { readFileSync } from 'node:fs'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Lesson } from '#content/lessons/lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { decodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { decodeAssignmentLink } from '#features/homework/data/assignment.ts'
import { gradeFile } from '#features/homework/data/grading.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { imageStore, takeImages } from '#services/lessons/images.ts'
import { expandPageFragment, setPageDocument } from '#services/routing/page-document.ts'
import { parseRoute, type Route, type RouteOfKind } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { decodeBuildLink } from '#tools/build-raft/build-link.ts'
import { parseExperimentFile } from '#tools/experiments/model/experiment-file.ts'
import { loadExperimentSource } from '#tools/experiments/model/experiment-source.ts'
import { decodeClusterLogsFromUrl } from '#tools/log-board/model/notation/board-url.ts'
import { checkTrace, TraceParser } from '#tools/trace/model/index.ts'

stubAnimationFrames()

const read = (name: string, version = '1') =>
  readFileSync(`${import.meta.dirname}/testing/version-${version}/${name}`, 'utf8')
const LINKS = JSON.parse(read('links.json'))
/** The state of the fixtures' one scenario at 200 ms. */
const STATE_HASH = 3528959546

function parseAs<Kind extends Route['kind']>(kind: Kind, fragment: string): RouteOfKind<Kind> {
  const route = parseRoute(fragment)
  expect(route.kind).toBe(kind)
  return route as RouteOfKind<Kind>
}

/** Returns the result of a reader that reports an error as a string. */
const orFail = <Value>(result: Value | string): Value =>
  typeof result === 'string' ? expect.unreachable(result) : result

function replay(scenario: Scenario): number {
  const world = new World(scenario)
  advanceWorldTo(world, scenario.view.at, scenario.view.skip ?? undefined)
  return hashWorldState(world)
}

function expectWeek3({ title, steps }: Lesson): void {
  expect(title).toBe('Week 3')
  expect(steps.map(({ id, question }) => question?.kind ?? id)).toEqual([
    ...['today', 'commit', 'choice', 'goal'],
    ...['goal', 'goal'], // These two are included from the course.
  ])
}

test('a scenario file and its link give the same run', async () => {
  const file = parseScenarioFile(read('scenario.json'))
  expect(file.ok && replay(file.scenario)).toBe(STATE_HASH)
  const content = orFail(await loadRouteContent(parseRoute(LINKS.scenario)))
  expect(content.kind === 'scenario' && replay(content.scenario)).toBe(STATE_HASH)
})

test('a script can edit a message field that has since been renamed', () => {
  const file = parseScenarioFile(read('edited-reply.json'))
  expect(file.ok && replay(file.scenario)).toBe(1600269138)
})

test('a comparison link holds both runs', async () => {
  const { link } = parseAs('cluster', LINKS.comparison)
  const runs = await Promise.all([link?.source, link?.comparison].map((it) => it && loadLinkedScenario(it)))
  expect(runs.map((run) => run?.ok && run.scenario.script.length)).toEqual([3, 1])
})

test('a lesson opens from its file, and from its link at the step that it names', async () => {
  const file = parseLessonFile(read('lesson.md'))
  expectWeek3(file.ok ? file.lesson : expect.unreachable())
  const content = orFail(await loadRouteContent(parseRoute(LINKS.lesson)))
  expect(content).toMatchObject({ stepNumber: 2, notice: '' })
  expectWeek3(content.kind === 'lesson' ? content.lesson : expect.unreachable())
})

test('an assignment link grades its result file', async () => {
  const assignment = orFail(await decodeAssignmentLink(parseAs('assignment', LINKS.assignment).source))
  const text = read('result.json')
  const graded = await gradeFile(assignment, new File([text], 'ada.json'))
  expect(graded).toMatchObject({ grade: { score: 2, total: 4 } })
})

test('an experiment opens from its file and from its link', async () => {
  const file = parseExperimentFile(read('experiment.json'))
  expect(file).toMatchObject({ title: 'Failover', metric: 'time-without-leader', runs: 1000 })
  expect(file.vary).toHaveLength(4)
  expect(await loadExperimentSource(parseAs('experiments', LINKS.experiment).source ?? '')).toEqual(file)
})

test('a link to the log board holds its logs', () => {
  const logs = decodeClusterLogsFromUrl(parseAs('board', LINKS.board).logs ?? '')
  expect(logs.ok && logs.board.map(({ log }) => log.join(' '))).toEqual(['1 1 2', '1 1', '1'])
})

test('a link to Build Raft holds its stage, code and scenario', async () => {
  const { stage, source, scenario } = orFail(
    await decodeBuildLink(parseAs('build', LINKS.build).source ?? ''),
  )
  expect([stage, source, replay(scenario)]).toEqual([3, '// Mine\n', STATE_HASH])
})

test('a trace is read, and its second vote in one term is found', () => {
  const parser = new TraceParser()
  parser.write(read('trace.ndjson'))
  const { findings } = checkTrace(parser.end())
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'VotesOncePerTerm', line: 19 }))
})

test('every built-in lesson, scenario and experiment keeps its address', async () => {
  for (const address of read('addresses.txt').trim().split('\n')) {
    const route = parseRoute(address)
    const content =
      route.kind === 'experiments' ? loadExperimentSource(route.source ?? '') : loadRouteContent(route)
    expect(await content, address).toBeTypeOf('object')
  }
})

describe('version 1.1', () => {
  const links = JSON.parse(read('links.json', '1.1'))

  function expectWeek4({ author, course, image, steps }: Lesson): void {
    expect({ author, course }).toEqual({ author: 'Ada Lovelace', course: 'CS 425' })
    for (const shown of [image, steps[0]?.image])
      expect(imageStore.getState()[shown?.id ?? '']).toMatch(/^data:image\/gif;base64,R0lGOD/)
    expect(steps[1]).toMatchObject({
      origin: { id: 'which-can-win' },
      title: 'My title',
      text: 'My text.',
      shows: ['ring'],
      omits: ['timers'],
      question: { text: 'My question?', options: { 1: { text: 'My option', reply: 'My reply to it.' } } },
    })
    expect(steps[2]?.question).toMatchObject({ reply: 'My reply.' })
  }

  test('a lesson has images, an author, a course and reworded steps, in its link and in its file', async () => {
    const content = orFail(await loadRouteContent(parseRoute(links.lesson)))
    expectWeek4(content.kind === 'lesson' ? content.lesson : expect.unreachable())
    const file = parseLessonFile(takeImages(read('lesson.md', '1.1')))
    expectWeek4(file.ok ? file.lesson : expect.unreachable(file.sentence))
  })

  // The fixture leaves out the app that such a page also holds.
  test('a saved web page has the link and the file of its lesson', async () => {
    const page = orFail(await readWebPageFile(new Blob([read('page.html.txt', '1.1')])))
    expect(page).toEqual({ title: 'Week 4', fragment: links.lesson, lessons: [read('lesson.md', '1.1')] })
  })

  // Two of the file's three scripts reach only the goals from before version 1.0.
  test.for([
    ['assignment', 1],
    ['assignmentFromVersion1', 3],
  ] as const)('the link “%s” gives a result with weak solutions %i of 3', async ([name, score]) => {
    const assignment = orFail(await decodeAssignmentLink(parseAs('assignment', links[name]).source))
    const text = read('result.json', '1.1')
    const graded = await gradeFile(assignment, new File([text], 'ada.json'))
    expect(graded).toMatchObject({ grade: { score, total: 3 } })
  })
})

describe('version 1.2', () => {
  const links = JSON.parse(read('links.json', '1.2'))

  // A teacher replaces the hosted file with a later version's, and the printed codes stay.
  test.for([
    ['page', 1],
    ['pageStep', 3],
  ] as const)('the short address “%s” of a saved web page opens step %i', async ([name, stepNumber]) => {
    setPageDocument(orFail(await readWebPageFile(new Blob([read('page.html.txt', '1.1')]))))
    onTestFinished(() => setPageDocument(null))
    const content = await loadRouteContent(parseRoute(expandPageFragment(links[name])))
    expect(content).toMatchObject({ lesson: { title: 'Week 4' }, stepNumber, notice: '' })
  })
})

describe('version 1.3', () => {
  const links = JSON.parse(read('links.json', '1.3'))

  test('a write, a split and a crash replay to the state that their link recorded', async () => {
    const link = await decodeScenarioLink(links.scenario)
    if (!link.ok) expect.unreachable()
    expect(replay(link.scenario)).toBe(link.stateHash)
  })

  test('an assignment of the whole course keeps its questions, and grades its result file', async () => {
    const assignment = orFail(await decodeAssignmentLink(parseAs('assignment', links.assignment).source))
    const text = read('result.json', '1.3')
    const graded = await gradeFile(assignment, new File([text], 'ada.json'))
    expect(graded).toMatchObject({ grade: { score: 1, total: 74 } })
  })
})

// Each line has a step's `at`, `skip` and `stage`, and then the event count and the servers that it showed.
test('the stages of version 1.4’s slides show the same servers', async () => {
  const stepper = await Stepper.open(await loadReportedRun('for-slides'))
  onTestFinished(() => stepper.run.close())
  for (const line of read('stages.txt', '1.4').trim().split('\n')) {
    const [step = '', expected] = line.split(' | ')
    const [at = '', skip = '', stage] = step.split(' ')
    await stepper.run.player.seek(
      decodeBookmark({ at: Number(at), skip: JSON.parse(skip), stage }) as Bookmark,
    )
    const { eventCount, servers } = (await stepper.look()).moment.frame
    const states = servers.map((it) => [
      it.role,
      it.currentTerm,
      it.votedFor,
      it.lastIndex,
      it.lastTerm,
      it.commitIndex,
    ])
    expect([eventCount, ...states].join(' '), step).toBe(expected)
  }
})

const listLinks = (version: string) =>
  Object.entries<string>(JSON.parse(read('links.json', version))).map((link) => [version, ...link] as const)

test.for(['1.5', '1.6'].flatMap(listLinks))(
  'the link of version %s to “%s” opens there',
  async ([, headline, fragment]) => {
    const link = await decodeScenarioLink(fragment)
    const stepper = await Stepper.open(link.ok ? link.scenario : expect.unreachable())
    onTestFinished(() => stepper.run.close())
    expect((await stepper.look()).claims[0]?.id).toBe(headline)
  },
)
