// @module-tag slow
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { World } from '#core/simulation/world.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { uiStore } from '../ui-state/ui-store.ts'
import { seekToRuleEffect, toggleBreakpoint } from './breakpoints.ts'
import { clearBreakpoints, resumePlayback, seekToEvent, seekToTime } from './playback.ts'

stubAnimationFrames()

const BUSY: Scenario = { ...DEFAULT_SCENARIO, settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 } }

/** Returns the event counts just after the first events with one of these facts, from a separate simulation. */
function listEventsWith(kinds: readonly Fact['kind'][], count: number): number[] {
  const world = new World(BUSY)
  const found = new Set<number>()
  const ignore = () => undefined
  const fact = ({ kind }: Fact) => kinds.includes(kind) && found.add(world.eventCount)
  world.observer = { fact, event: ignore, sent: ignore, ended: ignore, redirected: ignore }
  while (found.size < count) world.advance()
  return [...found]
}

async function openRun(autoRate = 64) {
  const run = new Run(BUSY)
  const worker = new InProcessSimulationWorker()
  run.player.pause()
  run.state.setState({ autoRate })
  run.player.start()
  run.start(() => worker)
  const settle = async () => {
    await new Promise((resolve) => setTimeout(resolve, 0))
    await worker.respondToAll()
    return run.state.getState()
  }
  /** Plays until playback pauses or the given simulated time has passed. */
  const play = async (untilMs = 5000) => {
    resumePlayback(run)
    while (run.state.getState().playing && run.player.now < millis(untilMs)) {
      runStubbedAnimationFrames()
      await worker.respondToAll()
    }
    return settle()
  }
  const jump = (rule: RuleId, direction: 1 | -1) => {
    void seekToRuleEffect(run, rule, direction)
    return settle()
  }
  await settle()
  return { run, settle, play, jump }
}

test.each([1, 4, 64])(
  'at %i× speed, playback pauses exactly where each rule takes effect',
  async (autoRate) => {
    const { run, play } = await openRun(autoRate)
    toggleBreakpoint(run, 'requestVote.grant')
    toggleBreakpoint(run, 'leader.commit')
    for (const eventCount of listEventsWith(['VoteGranted', 'Committed'], 7)) {
      const { frame, playing, ruleStop } = await play()
      expect([frame?.eventCount, playing, run.player.now]).toEqual([eventCount, false, frame?.lastEventAt])
      expect(ruleStop).toMatchObject({ event: eventCount - 1, isBreakpoint: true })
      expect(uiStore.getState().toast?.text).toMatch(/^Paused at a breakpoint/)
    }
    clearBreakpoints(run)
    expect(await play(run.player.now / 1000 + 150)).toMatchObject({ playing: true, ruleStop: null })
    expect(uiStore.getState().toast).toBeNull()
    run.close()
  },
)

test('a seek passes breakpoints, and replaying stops at them again', async () => {
  const { run, play, settle } = await openRun()
  toggleBreakpoint(run, 'candidate.majority')
  seekToTime(run, millis(3000))
  expect(await settle()).toMatchObject({ frame: { time: millis(3000) }, ruleStop: null })
  seekToEvent(run, 0)
  await settle()
  expect([(await play()).frame?.eventCount]).toEqual(listEventsWith(['BecameLeader'], 1))
  run.close()
})

test('jumping visits each time that a rule took effect, in both directions', async () => {
  const { run, jump } = await openRun()
  const commits = listEventsWith(['Committed'], 40)
  for (const eventCount of commits)
    expect((await jump('leader.commit', 1)).frame?.eventCount).toBe(eventCount)
  expect(run.state.getState().ruleStop).toMatchObject({ rule: 'leader.commit', isBreakpoint: false })
  for (const eventCount of commits.toReversed().slice(1))
    expect((await jump('leader.commit', -1)).frame?.eventCount).toBe(eventCount)
  expect((await jump('leader.commit', -1)).frame?.eventCount).toBe(commits[0])
  expect(uiStore.getState().toast?.text).toBe('This rule did not take effect earlier in this run.')
  run.close()
})

test('a search ahead that finds nothing stays in place and says how far it went', async () => {
  const { run, jump } = await openRun()
  expect((await jump('appendEntries.truncate', 1)).frame?.eventCount).toBe(0)
  expect(uiStore.getState().toast?.text).toMatch(/^The search stopped at \d+ ms without finding/)
  run.close()
})

test('an earlier event is replayed with the same rules that it had as the latest one', async () => {
  const { run, jump, settle } = await openRun()
  const lastEvent = (await jump('leader.commit', 1)).frame?.lastEvent
  seekToTime(run, millis(3000))
  await settle()
  const response = run.request({ kind: 'event', event: lastEvent?.event ?? -1 })
  await settle()
  expect(await response).toEqual({ executed: lastEvent })
  run.close()
})
