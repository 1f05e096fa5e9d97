import { expect, onTestFinished, test, vi } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO, describeOlderEngine } from '#core/scenario/scenario.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { describeMissingStep } from '#services/sharing/link-notices.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { EmbedSession } from './embed-session.ts'
import type { HostCommand } from './host-page.ts'
import { parseEmbedOptions } from './options.ts'

vi.stubGlobal('requestAnimationFrame', () => undefined)
vi.stubGlobal('cancelAnimationFrame', () => undefined)

const load = (src: unknown) => ({ whitewater: 'load', src })
const STATE = { whitewater: 'state', id: 7 }
const THREE_SERVERS = await encodeScenarioLink({ ...DEFAULT_SCENARIO, servers: 3 }, null)

/** Sends all commands at once to a new embed, and returns its messages once it has executed them. */
async function send(commands: readonly HostCommand[], query = '') {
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
  let isDone = false
  void Promise.all(commands.map((command) => session.execute(command))).then(() => {
    isDone = true
  })
  while (!isDone) {
    await new Promise((resolve) => setTimeout(resolve))
    await worker?.respondToAll()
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
