import { expect, onTestFinished, test, vi } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO, describeOlderEngine, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { getWhyPlaceCountStore, getWhyStore } from '#services/actions/why.ts'
import { describeMissingStep } from '#services/sharing/link-notices.ts'
import { closeDialog, uiStore } from '#services/ui-state/ui-store.ts'
import { loadEmbedContent } from './embed-content.ts'
import { EmbedSession } from './embed-session.ts'
import type { HostCommand } from './host-page.ts'
import { parseEmbedOptions } from './options.ts'

vi.stubGlobal('requestAnimationFrame', () => undefined)
vi.stubGlobal('cancelAnimationFrame', () => undefined)

const load = (src: unknown) => ({ whitewater: 'load', src })
const STATE = { whitewater: 'state', id: 7 }
const THREE_SERVERS = await encodeScenarioLink({ ...DEFAULT_SCENARIO, servers: 3 }, null)

const seek = (ms: number) => ({ whitewater: 'seek', ms })
const step = (by: number) => ({ whitewater: 'step', by })
const PLAY = { whitewater: 'play' }
const PAUSE = { whitewater: 'pause' }

/**
 * Sends all commands at once to a new embed, and returns its messages once it has executed them.
 * @param commands Among them, `'show'` and `'hide'` change the embed's visibility, once the earlier ones are done.
 */
async function send(commands: readonly (HostCommand | 'show' | 'hide')[], query = '') {
  const messages: Record<string, unknown>[] = []
  let worker: InProcessSimulationWorker | undefined
  const session = new EmbedSession(
    parseEmbedOptions(query),
    (type, payload) => messages.push({ type, ...payload }),
    () => {
      worker = new InProcessSimulationWorker()
      return worker
    },
  )
  onTestFinished(() => session.close())
  // The player offers Why? once it has rendered.
  session.state.subscribe(({ loaded }) => loaded && getWhyPlaceCountStore(loaded.run).setState(1))
  let isDone = false
  const sendAll = async () => {
    let last: Promise<void> | undefined
    for (const command of commands) {
      if (typeof command === 'string') {
        await last
        session.setVisible(command === 'show')
      } else last = session.execute(command)
    }
    await last
  }
  void sendAll().then(() => {
    isDone = true
  })
  while (!isDone) {
    await new Promise((resolve) => setTimeout(resolve))
    if (worker?.requests.length) await worker.respond()
  }
  return messages.filter(({ type }) => type !== 'step')
}

test.for([
  load('#w1.abc'),
  load('#/scenario/no-such-one'),
  load('#/learn/no-such-lesson'),
  load('#/nowhere'),
  load('#/board'),
  load('https://example.org/'),
  load(''),
  load(null),
  { whitewater: 'seek', ms: -5 },
  { whitewater: 'seek', ms: '120' },
  { whitewater: 'seek', ms: Number.NaN },
  { whitewater: 'seek', ms: 1e300 },
  { whitewater: 'step', by: 2 },
  { whitewater: 'rewind' },
  { whitewater: 5 },
  { whitewater: { toString: 1 } },
])('reports %j each time, and carries on with its scenario', async (command) => {
  const error = { type: 'error', sentence: expect.stringMatching(/\w/) }
  expect(await send([load(THREE_SERVERS), command, command, STATE])).toMatchObject([
    { type: 'ready', servers: 3 },
    error,
    error,
    { type: 'state', id: 7, ms: 0, servers: { length: 3 } },
  ])
})

test('answers without a scenario, and can still load one', async () => {
  expect(
    await send([load('#w1.abc'), STATE, { whitewater: 'play' }, load(THREE_SERVERS), STATE]),
  ).toMatchObject([
    { type: 'error' },
    { type: 'state', servers: [] },
    { type: 'error' },
    { type: 'ready' },
    { type: 'state', playing: false, servers: { length: 3 } },
  ])
})

test('loading the same link again starts it over', async () => {
  const messages = await send([load(THREE_SERVERS), { whitewater: 'play' }, load(THREE_SERVERS), STATE])
  expect(messages.map(({ type }) => type)).toEqual(['ready', 'playing', 'ready', 'state'])
  expect(messages.at(-1)).toMatchObject({ ms: 0, playing: false })
})

/** Three servers crash, at 10, 20 and 30 ms. Nothing else happens before the first timeout, which is after 150 ms. */
const CRASHES = await encodeScenarioLink(
  {
    ...FRESH_SCENARIO,
    script: [1, 2, 3].map((server) => scriptItemAt(10 * server, { kind: 'Crash', server })),
    view: { ...FRESH_SCENARIO.view, at: millis(5) },
  },
  null,
)

async function readState(commands: Parameters<typeof send>[0], query = '') {
  return (await send([...commands, STATE], query)).findLast(({ type }) => type === 'state')
}

test.for<[HostCommand[], { ms: number; down: number; playing?: boolean }]>([
  [[], { ms: 5, down: 0 }],
  [[seek(120)], { ms: 120, down: 3 }],
  [[seek(1.005)], { ms: 1.005, down: 0 }],
  [[seek(120), seek(15)], { ms: 15, down: 1 }],
  [[step(1)], { ms: 10, down: 1 }],
  [[step(1), step(1), step(1), step(-1)], { ms: 20, down: 2 }],
  [[step(1), step(1), seek(15)], { ms: 15, down: 1 }],
  [[seek(15), step(1)], { ms: 20, down: 2 }],
  [[step(1), PLAY], { ms: 10, down: 1, playing: true }],
  [[PLAY, seek(25)], { ms: 25, down: 2 }],
  [[seek(25), PLAY, PAUSE], { ms: 25, down: 2 }],
  [[step(1), seek(120), load(CRASHES)], { ms: 5, down: 0 }],
  [[seek(1e9), PAUSE, seek(15)], { ms: 15, down: 1 }],
  [[seek(1e9), load(CRASHES), step(1)], { ms: 10, down: 1 }],
])('the state after %j is %j', async ([commands, { ms, down, playing = false }]) => {
  const servers = [1, 2, 3, 4, 5].map((id) => ({ state: id <= down ? 'down' : 'up' }))
  expect(await readState([load(CRASHES), ...commands])).toMatchObject({ ms, playing, servers })
})

test('a seek reports its violation before the next call, which can rewind and play again', async () => {
  const messages = await send([load('#/scenario/lost-vote'), seek(1000), seek(1), PLAY, STATE])
  const types = messages.map(({ type }) => type).filter((type) => type !== 'event')
  expect(types.slice(-4)).toEqual(['violation', 'ended', 'playing', 'state'])
  expect(messages.at(-1)).toMatchObject({ ms: 1, playing: true, violations: [] })
})

test('the state after loading a lesson is that of its step, and a seek moves on from there', async () => {
  const lesson = load('#/learn/two-leaders/partition')
  expect((await readState([lesson]))?.['ms']).toBeGreaterThan(0)
  expect(await readState([lesson, seek(120)])).toMatchObject({ ms: 120 })
})

test.for<[Parameters<typeof send>[0], boolean]>([
  [[], true],
  [[PAUSE], false],
  [[seek(15)], false],
  [[seek(-1)], true],
  [[load(CRASHES)], true],
  [[load(CRASHES), PAUSE], false],
  [[PAUSE, load(CRASHES)], false],
  [['hide'], false],
  [['hide', 'show'], true],
  [['hide', PAUSE, 'show'], false],
])('with autoplay, after %j, playing is %s', async ([commands, playing]) => {
  expect(await readState(['show', load(CRASHES), ...commands], '?autoplay=yes')).toMatchObject({ playing })
})

const OLDER = { ...DEFAULT_SCENARIO, engine: 3 }

test.for([
  ['an older engine', await encodeScenarioLink(OLDER, null), '', describeOlderEngine(OLDER)],
  ['a missing step', '#/scenario/fresh/4', '', describeMissingStep(4, 0)],
  ['an invalid option', THREE_SERVERS, '?theme=pink', expect.stringContaining('pink')],
  ['a damaged comparison', `${THREE_SERVERS}~w1.abc`, '', expect.stringMatching(/\w/)],
])('tells the reader and the host page about %s', async ([, src, query, sentence]) => {
  expect(await send([load(src)], query)).toMatchObject([{ type: 'warning', sentence }, { type: 'ready' }])
  expect(uiStore.getState().toast?.text).toEqual(sentence)
})

test('a link’s selection is kept', async () => {
  const selection = { kind: 'server', server: serverId(2) } as const
  const link = await encodeScenarioLink(
    { ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, selection } },
    null,
  )
  const session = new EmbedSession(parseEmbedOptions(''), () => undefined, createDirectPort)
  onTestFinished(() => session.close())
  await session.execute(load(link))
  expect(session.state.getState().loaded?.run.state.getState().selection).toEqual(selection)
})

test.for([
  ['', true],
  ['from=50', false],
] as const)('a link’s answer opens unless the options move it: "%s"', async ([query, isOpen]) => {
  const why = { kind: 'server', server: serverId(2) } as const
  const view = { ...DEFAULT_SCENARIO.view, at: millis(400), why }
  const session = new EmbedSession(parseEmbedOptions(query), vi.fn(), createDirectPort)
  onTestFinished(() => session.close())
  await session.execute(load(await encodeScenarioLink({ ...DEFAULT_SCENARIO, view }, null)))
  const { run } = session.state.getState().loaded ?? expect.unreachable()
  await run.player.settled()
  await new Promise((resolve) => setTimeout(resolve))
  expect(getWhyStore(run).getState()).toMatchObject({ isOpen, subject: isOpen ? why : null })
})

const AT_200_MS = { ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, at: millis(200) } }
const OPEN_SUMMARY = load(await encodeScenarioLink(AT_200_MS, null, { opensSummary: true }))

test.for([
  ['its link asks for it', '?autoplay=yes', [OPEN_SUMMARY, PAUSE], 'summary'],
  ['an option asks for it', '?summary=yes&from=100', [load(THREE_SERVERS)], 'summary'],
  ['an option declines it', '?summary=no', [OPEN_SUMMARY], null],
  ['an option moves the start', '?from=100', [OPEN_SUMMARY], null],
  ['the host page seeks', '', [OPEN_SUMMARY, seek(50)], null],
  ['the host page loads another scenario', '', [OPEN_SUMMARY, load(THREE_SERVERS)], null],
  ['a lesson has no summary', '?summary=yes', [load('#/learn/two-leaders')], null],
] as const)('whether the summary shows if %s', async ([, query, commands, dialog]) => {
  closeDialog()
  const messages = await send(['show', ...commands], query)
  expect(uiStore.getState().dialog).toBe(dialog)
  expect(messages.map(({ type }) => type)).not.toContain('playing')
})

test.for([
  ['?to=120', 120],
  ['?summary=yes&from=0&to=300', 300],
  ['', 200],
] as const)('with "%s", the summary ends at %i ms', async ([query, ms]) => {
  const content = await loadEmbedContent(String(OPEN_SUMMARY.src), parseEmbedOptions(query))
  expect(content).toMatchObject({
    scenario: { view: { at: millis(ms) } },
    linkOptions: { opensSummary: true },
  })
})
