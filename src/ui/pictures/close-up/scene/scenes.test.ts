import { expect, test } from 'vitest'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { logIndex, serverId } from '#core/base/ids.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import { type Box, boxesOverlap, centerOf, estimateLabelWidth } from '../../common/geometry.ts'
import { BUILT_IN_LESSONS } from '../../testing/resting-pictures.ts'
import { replayToStep } from '../replay.ts'
import { fields, link, stepAt, TWO_WRITES } from '../testing/close-up-lesson.ts'
import { buildMessageScene } from './message-scene.ts'
import type { CloseUpOptions, CloseUpScene } from './scene.ts'
import { buildStorageScene, buildVariablesScene } from './servers-scene.ts'
import { buildSnapshotScene } from './snapshot-scene.ts'
import { buildStagesScene } from './stages-scene.ts'
import { formatFieldName } from './variables.ts'

const SIZES = {
  laptop: { width: 930, height: 540, minFontSize: 10 },
  phone: { width: 390, height: 360, minFontSize: 10 },
  projector: { width: 1216, height: 440, minFontSize: 20 },
}
type Size = (typeof SIZES)['laptop']

function load(ms: number, targets: HighlightTarget[], size = SIZES.laptop, scenario: Scenario = TWO_WRITES) {
  const { servers, flight } = replayToStep(scenario, stepAt(ms, [], ...targets)) ?? expect.unreachable()
  const options: CloseUpOptions = { ...size, targets, hasOpenQuestion: true, servers, serversAtStep: servers }
  return { options, message: flight?.message as PeerMessage }
}

function drawMessage(ms: number, targets: HighlightTarget[], size?: Size) {
  const { options, message } = load(ms, targets, size)
  return buildMessageScene(options, message, 'sent')
}

const listTexts = ({ shapes }: CloseUpScene) =>
  shapes.filter((shape) => shape.kind === 'text' || shape.kind === 'name').filter(({ text }) => text !== '')
const listStyled = ({ shapes }: CloseUpScene, style: string) =>
  shapes.filter((shape) => 'style' in shape && shape.style === style)
const listEntries = ({ shapes }: CloseUpScene) => shapes.filter((shape) => shape.kind === 'entry')

/** Lists the indexes of the entries that have an outline of their own. */
function listOutlinedIndexes(scene: CloseUpScene): number[] {
  const surrounds = (outer: Box, inner: Box) =>
    boxesOverlap(outer, { ...centerOf(inner), width: 1, height: 1 })
  const outlines = scene.shapes.flatMap((shape) =>
    shape.kind === 'rect' && shape.style === 'focus' ? [shape.box] : [],
  )
  return listEntries(scene).flatMap(({ box, index }) =>
    outlines.some((one) => surrounds(one, box)) ? [index] : [],
  )
}

test('a message shows the fields of Figure 2, also after it has arrived', () => {
  for (const ms of [263, 275])
    expect(drawMessage(ms, [link(1, 2)]).description.slice(-6)).toEqual([
      'term = 1',
      'leaderId = S1',
      'prevLogIndex = 1',
      'prevLogTerm = 1',
      'entries = y←2',
      'leaderCommit = 1',
    ])
  expect(drawMessage(275, [link(2, 1)]).description.slice(-2)).toEqual(['term = 1', 'success = true'])
})

test('a highlighted field is tied to its entry in both logs', () => {
  const scene = drawMessage(263, [link(1, 2), ...fields('prevLogIndex')])
  expect(listStyled(scene, 'tie')).toHaveLength(2)
  expect(listOutlinedIndexes(scene)).toEqual([1, 1])
})

test('a blank gives nothing away while the question is open', () => {
  const blanks = ['prevLogIndex', 'nextIndex'].map((name) => ({ kind: 'blank', name }) as const)
  const scene = drawMessage(263, [link(1, 2), ...blanks])
  expect(scene.description).toEqual(expect.arrayContaining(['prevLogIndex = ?', 'nextIndex[S2] = ?']))
  expect([...listStyled(scene, 'tie'), ...listStyled(scene, 'pointer')]).toEqual([])
})

test('the pointers are the leader’s nextIndex and matchIndex, and each server’s own commitIndex', () => {
  const { options } = load(290, fields('commitIndex', 'nextIndex', 'matchIndex'))
  expect(buildVariablesScene(options).description.filter((text) => text.includes('='))).toEqual([
    'commitIndex = 2',
    ...[2, 3].flatMap((id) => ['commitIndex = 1', `matchIndex[S${id}] = 2`, `nextIndex[S${id}] = 3`]),
  ])
})

test.for(Object.entries(SIZES))('on a %s, the label of a pointer at index 0 ends before it', ([, size]) => {
  const { options } = load(290, fields('nextIndex', 'matchIndex'), size)
  const servers = options.servers.map((server) => ({
    ...server,
    peers: server.peers.map((peer) => ({ ...peer, matchIndex: logIndex(0) })),
  }))
  const scene = buildVariablesScene({ ...options, servers, serversAtStep: servers })
  const { box } = listTexts(scene).find(({ text }) => text === 'matchIndex[S2] = 0') ?? expect.unreachable()
  const [pointer = ''] = scene.shapes.flatMap((shape) =>
    shape.kind === 'path' && shape.style === 'pointer' ? [shape.d] : [],
  )
  expect(box.x + box.width).toBeLessThan(Number.parseFloat(pointer.slice(1)))
})

test('a crash wipes out only what is in memory', () => {
  const { options } = load(410, [
    { kind: 'server', server: serverId(3) },
    ...fields('votedFor', 'commitIndex'),
  ])
  const scene = buildStorageScene(options, TWO_WRITES.settings)
  expect(scene.description.slice(1)).toEqual(['votedFor = S1', 'commitIndex = lost'])
  expect(listEntries(scene)).toHaveLength(2)
})

test('entries that do not fit leave an ellipsis, and a pointer to one of them points at that', () => {
  const { options } = load(
    290,
    [{ kind: 'server', server: serverId(1) }, ...fields('commitIndex')],
    SIZES.phone,
  )
  const server = options.servers[0] ?? expect.unreachable()
  const entry = server.entries[0] ?? expect.unreachable()
  const entries = Array.from({ length: 40 }, (_, i) => ({ ...entry, index: logIndex(i + 1) }))
  const servers = [{ ...server, entries, lastIndex: logIndex(40), commitIndex: logIndex(38) }]
  const targets = [...options.targets, { kind: 'entry', server: null, index: logIndex(10) } as const]
  const scene = buildVariablesScene({ ...options, servers, serversAtStep: servers, targets })
  const drawn = listEntries(scene)
  const [before, after] = listTexts(scene).flatMap(({ text, box }) => (text === '…' ? [centerOf(box).x] : []))
  expect(drawn[0]?.index).toBe(10)
  expect(before).toBeLessThan(drawn[0]?.box.x ?? 0)
  expect(after).toBeGreaterThan(Math.max(...drawn.map(({ box }) => box.x + box.width)))
  const [pointer] = scene.shapes.flatMap((shape) => (shape.kind === 'path' ? [shape.d] : []))
  expect(Number.parseFloat(pointer?.slice(1) ?? '')).toBeCloseTo(after ?? 0, 0)
})

const WITH_SNAPSHOTS = { ...TWO_WRITES, settings: { ...TWO_WRITES.settings, snapshotAt: 2 } }

test('a snapshot holds the state and the configuration (§7)', () => {
  const { options } = load(390, [], SIZES.laptop, WITH_SNAPSHOTS)
  expect(buildSnapshotScene(options).description.slice(-4)).toEqual([
    'lastIncludedIndex = 2',
    'lastIncludedTerm = 1',
    'state machine = x = 1, y = 2',
    'configuration = S1–3',
  ])
})

test.for(Object.entries(SIZES))('on a %s, all text is inside, large enough and apart', ([, size]) => {
  const { options } = load(410, [], size)
  const earlier = ['a', 'b', 'c', 'd'].map((name) => ({ name, servers: options.servers }))
  const scenes = [
    drawMessage(263, [link(1, 2), ...fields('term', 'entries', 'nextIndex')], size),
    drawMessage(12, [link(1, 2), ...fields('lastLogIndex', 'votedFor')], size),
    buildVariablesScene(load(290, fields('currentTerm', 'nextIndex', 'matchIndex'), size).options),
    buildVariablesScene(load(290, fields('commitIndex', 'lastApplied', 'stateMachine'), size).options),
    buildStorageScene(options, TWO_WRITES.settings),
    buildSnapshotScene(load(390, [], size, WITH_SNAPSHOTS).options),
    buildStagesScene(options, 'e', earlier),
  ]
  expect(scenes.flatMap((scene) => findTextProblems(scene, size))).toEqual([])
})

test.for(Object.entries(SIZES))('on a %s, each heading is inside the frame of its storage', ([, size]) => {
  for (const targets of [[], fields('currentTerm', 'votedFor', 'commitIndex', 'stateMachine')]) {
    const scene = buildStorageScene(load(410, targets, size).options, TWO_WRITES.settings)
    const [card] = scene.shapes.flatMap((shape) => (shape.kind === 'rect' ? [shape.box] : []))
    const [disk] = scene.shapes.flatMap((shape) => (shape.kind === 'path' ? [shape.d] : []))
    const { x: left, width } = card ?? expect.unreachable()
    const split = Number(/H([\d.]+)/.exec(disk ?? '')?.[1])
    for (const [heading, from, to] of [
      ['currentTerm', left, split],
      ['votedFor', left, split],
      ['commitIndex', split, left + width],
      ['state machine', split, left + width],
    ] as const) {
      const { box } = listTexts(scene).find(({ text }) => text === heading) ?? expect.unreachable(heading)
      expect(box.x, heading).toBeGreaterThan(from)
      expect(box.x + box.width, heading).toBeLessThan(to)
    }
  }
})

test('the stages stay in place when the last column is erased', () => {
  const [long, short] = [load(410, []).options, load(0, []).options]
  const before = long.servers.map((server) => ({ ...server, lastIndex: logIndex(3) }))
  const listCaptions = (servers: CloseUpOptions['servers']) =>
    listTexts(buildStagesScene({ ...short, servers }, 'b', [{ name: 'a', servers: before }])).filter(
      ({ text }) => text.startsWith('('),
    )
  expect(listCaptions(before)).toHaveLength(2)
  expect(listCaptions(short.servers)).toEqual(listCaptions(before))
})

function findTextProblems(scene: CloseUpScene, { width, height, minFontSize }: Size): string[] {
  const texts = listTexts(scene)
  return texts.flatMap(({ text, box, fontSize }, i) => [
    ...(fontSize < minFontSize ? [`${text} is small`] : []),
    ...(Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) < 0
      ? [`${text} is clipped`]
      : []),
    ...texts
      .slice(i + 1)
      .flatMap((other) => (boxesOverlap(box, other.box) ? [`${text} overlaps ${other.text}`] : [])),
  ])
}

/** Builds the close-up of a step if it is one of those that show logs, as it is once any question is answered. */
function drawStep(step: LessonStep, size: Size): CloseUpScene | undefined {
  const { scene, shows, targets, text } = step
  if (scene === null || !shows.some((id) => ['message', 'variables', 'storage', 'snapshot'].includes(id)))
    return undefined
  const { servers, flight } = replayToStep(scene, step) ?? expect.unreachable(text)
  const options = { ...size, targets, hasOpenQuestion: false, servers, serversAtStep: servers }
  if (shows.includes('message'))
    return buildMessageScene(options, (flight?.message ?? expect.unreachable(text)) as PeerMessage, 'sent')
  if (shows.includes('storage')) return buildStorageScene(options, scene.settings)
  return shows.includes('snapshot') ? buildSnapshotScene(options) : buildVariablesScene(options)
}

const STEPS = BUILT_IN_LESSONS.flatMap(({ id, steps }) =>
  steps.map((step, i) => ({ step, name: `${id}/${i + 1}` })),
)

test('every field that a lesson or scenario highlights is drawn', { tags: 'slow' }, () => {
  const highlighting = STEPS.map(({ step, name }) => ({
    step,
    name,
    names: step.targets.flatMap((one) => (one.kind === 'field' || one.kind === 'blank' ? [one.name] : [])),
  })).filter(({ names }) => names.length > 0)
  expect(highlighting.length).toBeGreaterThan(10)
  for (const { step, name, names } of highlighting) {
    const drawn = drawStep(step, SIZES.laptop)?.description ?? []
    const isDrawn = (field: string) =>
      drawn.some((line) => line.startsWith(formatFieldName(field as CloseUpField)))
    expect(
      names.filter((field) => !isDrawn(field)),
      name,
    ).toEqual([])
  }
})

test('on the slides of all lessons, no text overlaps or is cut short', { tags: 'slow' }, () => {
  const slides = STEPS.flatMap(({ step, name }) => {
    // Beside the ring or the logs, a close-up has only a part of the slide.
    const width = step.shows.includes('ring')
      ? 676
      : step.shows.includes('logs')
        ? 540
        : SIZES.projector.width
    const size = { ...SIZES.projector, width }
    const scene = drawStep(step, size)
    return scene === undefined ? [] : [{ name, size, scene }]
  })
  expect(slides.length).toBeGreaterThan(10)
  const problems = slides.flatMap(({ name, size, scene }) => {
    const cut = [
      ...listTexts(scene).flatMap(({ text }) => (/.…$/.test(text) ? [text] : [])),
      ...listEntries(scene).flatMap(({ label, box, minFontSize = 0 }) =>
        estimateLabelWidth(label, Math.max(minFontSize, size.minFontSize)) > box.width - 5 ? [label] : [],
      ),
    ]
    return [...findTextProblems(scene, size), ...new Set(cut.map((text) => `${text} is cut short`))].map(
      (problem) => `${name}: ${problem}`,
    )
  })
  expect(problems).toEqual([])
})
