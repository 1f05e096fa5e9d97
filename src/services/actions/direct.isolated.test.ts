import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { crashServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { readCaption } from '#narrator/testing/story/viewer.ts'
import { setToast, uiStore } from '../ui-state/ui-store.ts'
import './direct.ts'
import { addIntervention, redoEdit, renameScenario, undoEdit } from './edit.ts'
import { findPlanRest } from './plan-state.ts'
import { pausePlayback, resumePlayback, seekToTime } from './playback.ts'
import { requestQuickAction } from './quick-actions.ts'
import { hasUnfinishedActions, type QuickAction } from './waiting-actions.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  setToast(null)
})
afterEach(() => void vi.useRealTimers())

const elect = (id: number): QuickAction => ({ kind: 'elect', server: serverId(id) })
const crash = (...ids: number[]): QuickAction => ({ kind: 'crashDuringWrite', recipients: ids.map(serverId) })
const readToast = () => uiStore.getState().toast?.text

/** A user who watches a run at Auto speed. `captions` lists what they have read, with the time that each was shown. */
async function open(changes: Partial<Scenario> = {}) {
  const run = new Run({ ...FRESH_SCENARIO, ...changes })
  run.start(createDirectPort)
  const captions: { text: string; ms: number }[] = []
  const settle = async () => {
    await vi.dynamicImportSettled()
    do await run.player.settled()
    while (run.player.isSeeking())
  }
  const watch = async (ms: number) => {
    for (let left = ms; left > 0; left -= 200) {
      run.player.tick(200)
      vi.advanceTimersByTime(200)
      await settle()
      const [moment, rest] = [run.player.getMoment(), findPlanRest(run)]
      const sentences = rest
        ? [rest.headline, rest.detail]
        : moment
          ? readCaption(moment).map(formatClaim)
          : []
      if (captions.at(-1)?.text !== sentences.join(' ')) captions.push({ text: sentences.join(' '), ms: 0 })
      for (const caption of captions.slice(-1)) caption.ms += 200
    }
  }
  await settle()
  return {
    run,
    captions,
    watch,
    async click(...actions: QuickAction[]) {
      for (const action of actions) {
        requestQuickAction(run, action)
        await settle()
      }
    },
    async finish() {
      for (let i = 0; i < 1000 && hasUnfinishedActions(run); i++) await watch(200)
    },
    readState: () => run.state.getState(),
    readScript: () => run.state.getState().scenario.script.map(({ act }) => act.kind),
    readLogs: () =>
      run.state.getState().frame?.servers.map(({ entries }) => entries.map(({ term }) => term).join('')),
  }
}

const FIGURE_8: QuickAction[] = ['send', elect(1), crash(2), elect(5), crash(), elect(1), crash(), elect(5)]

test.for([0, 1000, 3000, 7000, 25_000])(
  'Figure 8 comes out right with %i ms between clicks',
  async (pauseMs) => {
    const user = await open()
    for (const action of FIGURE_8) {
      await user.click(action)
      await user.watch(pauseMs)
    }
    await user.finish()
    expect(user.readLogs()).toEqual(['124', '13', '13', '13', '13'])
    expect(user.readState().frame?.servers[4]).toMatchObject({ role: 'leader', currentTerm: 5 })
    expect(user.readState().undoable).toHaveLength(FIGURE_8.length)
    expect(readToast()).toBeUndefined()
    const crashes = user.captions.filter(({ text }) => text.includes('crashes before'))
    expect(crashes.map(({ text }) => text)).toEqual([
      'S1 crashes before it commits y←2. The entry has reached S2.',
      'S5 crashes before it commits x←3. The entry has reached no other server.',
      'S1 crashes before it commits y←4. The entry has reached no other server.',
    ])
    for (const { ms } of crashes) expect(ms).toBeGreaterThanOrEqual(3600)
  },
)

test('a plan without a victory rests until the user plays on, even after a rewind or a new name', async () => {
  const user = await open()
  await user.click({ kind: 'splitVote' })
  await user.watch(1000)
  renameScenario(user.run, 'A tie')
  await user.watch(30_000)
  const { now } = user.run.player
  expect(user.readState().playing).toBe(false)
  expect(user.captions.at(-1)?.text).toMatch(/split the vote in term 1\. The votes stand at 2 to 2 to 1/)
  seekToTime(user.run, 0)
  resumePlayback(user.run)
  await user.watch(30_000)
  expect(user.run.player.now).toBe(now)
  resumePlayback(user.run)
  await user.watch(30_000)
  expect(findPlanRest(user.run)).toBeNull()
  expect(user.readState().frame?.servers.some(({ role }) => role === 'leader')).toBe(true)
})

test('a server that cannot win rests at its defeat, and one Undo takes back the plan', async () => {
  const user = await open()
  await user.click(elect(1), crash(2, 3))
  await user.finish()
  const { scenario } = user.readState()
  await user.click(elect(4))
  await user.finish()
  expect(user.captions.at(-1)?.text).toBe(
    'S4 loses the election. S2 and S3 have more up-to-date logs and refuse to vote for it.',
  )
  expect(user.readState().playing).toBe(false)
  undoEdit(user.run)
  expect(user.readState().scenario).toBe(scenario)
})

test('Undo during an election returns to the rest before it, and Redo to the plan', async () => {
  const user = await open()
  await user.click(elect(1), crash(2, 3))
  await user.finish()
  const { now } = user.run.player
  await user.click(elect(4))
  await user.watch(1000)
  undoEdit(user.run)
  await user.watch(10_000)
  expect([user.run.player.now, findPlanRest(user.run)?.detail]).toEqual([
    now,
    'The entry has reached S2 and S3.',
  ])
  redoEdit(user.run)
  resumePlayback(user.run)
  await user.watch(40_000)
  expect([user.readState().playing, findPlanRest(user.run)?.headline]).toEqual([
    false,
    'S4 loses the election.',
  ])
})

test('a command that waits for a successor goes to the server that is elected after the click', async () => {
  const user = await open()
  await user.click(elect(1), crash(), 'send', elect(5))
  await user.finish()
  expect(user.readState().scenario.script.at(-1)?.act).toMatchObject({ kind: 'Command', server: 5 })
  expect(user.readState().frame?.servers[4]?.currentTerm).toBe(2)
})

test('a write that counted on a server that has lost does not end the rest', async () => {
  const user = await open()
  await user.click(elect(1), crash(2, 3), elect(4), crash())
  await user.finish()
  await user.watch(5000)
  expect(readToast()).toBe('There is no leader to take a write.')
  expect(findPlanRest(user.run)?.headline).toBe('S4 loses the election.')
})

test('one-click actions wait for the end of a plan, and then for a leader', async () => {
  const user = await open()
  await user.click(elect(1), crash(), { kind: 'restart', server: serverId(1) }, 'send')
  await user.finish()
  expect(user.readScript().slice(-3)).toEqual(['Crash', 'Restart', 'Command'])
  expect(readToast()).toBeUndefined()
})

test('the timers get no turn between a plain crash and an election that waits behind it', async () => {
  const user = await open()
  const restartS1 = { kind: 'restart', server: serverId(1) } as const
  await user.click(elect(1), 'crashLeader', elect(2), crash(), restartS1, elect(4))
  await user.finish()
  const { script } = user.readState().scenario
  const timeOf = (kind: string, server: number) =>
    script.findLast(({ act }) => act.kind === kind && 'server' in act && act.server === server)?.at
  expect(timeOf('TimeOut', 2)).toBe(timeOf('Crash', 1))
  expect(timeOf('TimeOut', 4)).toBe(timeOf('Restart', 1))
})

test.for([false, true])('another edit ends a plan and says so (later ones are kept: %s)', async (keeps) => {
  const user = await open()
  user.run.keepsLaterInterventions = keeps
  await user.click(elect(1))
  await user.finish()
  await user.click(crash(2), elect(2))
  expect(user.readScript()).toContain('Crash')
  addIntervention(user.run, { kind: 'Isolate', server: serverId(3) })
  await user.watch(20_000)
  expect(user.readScript()).not.toContain('Crash')
  expect(readToast()).toBe(
    'Your change ended the previous action before it had finished. Actions that were still waiting have been canceled.',
  )
  expect(user.readState().playing).toBe(true)
})

test('a refusal changes nothing, and cancels the actions that counted on it', async () => {
  const user = await open({ servers: 1 })
  await user.click(elect(1), crash(), 'send')
  await user.finish()
  expect(user.readScript()).toEqual(['TimeOut'])
  expect(readToast()).toMatch(/^S1 is a majority by itself.* have been canceled\.$/)
})

test('where later interventions are kept, a plan is offered after the last', async () => {
  const user = await open({ script: [scriptItemAtMs(900, crashServer(2))] })
  user.run.keepsLaterInterventions = true
  pausePlayback(user.run)
  await user.click(elect(2))
  expect(user.readScript()).toEqual(['Crash'])
  uiStore.getState().toast?.action?.run()
  await user.watch(1000)
  expect(user.readState().scenario.script.slice(0, 2)).toMatchObject([
    { act: { kind: 'Crash' } },
    { at: millis(900), act: { kind: 'Restart' } },
  ])
})
