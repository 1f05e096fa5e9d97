import { describe, expect, it } from 'vitest'
import { millis } from '../base/ids.ts'
import type { ScriptItem } from '../simulation/model/script.ts'
import { restartWithoutTail } from '../simulation/testing/intervention-builders.ts'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../simulation/testing/observed-run.ts'
import { RunChecker } from './run-checker.ts'

type Settings = NonNullable<ConstructorParameters<typeof RecordingTestSimulation>[0]>['settings']

/** Runs three servers, led by S1, until `end` ms. Returns the run and the kinds of checker findings. */
function play(settings: Settings, script: readonly ScriptItem[], end: number) {
  const run = new RecordingTestSimulation({
    settings: { noOp: true, latencyMin: 10_000, latencyMax: 10_000, ...settings },
    script: [...ELECT_S1_SCRIPT, ...script],
  })
  const checker = new RunChecker(run.world)
  const findings: string[] = []
  while (run.world.nextAt() <= millis(end) && run.world.advance()) {
    expect(checker.afterEvent(run.world)).toBeNull()
    findings.push(...checker.findings.map(({ kind }) => kind))
  }
  return { run, findings, results: run.factsOfKind('ClientAnswered').map(({ result }) => result) }
}

const timesOf = ({ facts }: RecordingTestSimulation, kind: string): number[] =>
  facts.flatMap(({ at, fact }) => (fact.kind === kind ? [at / 1000] : []))

const onEach = (at: number, kind: 'Crash' | 'Restart') =>
  [1, 2, 3].map((server) => scriptItemAt(at, { kind, server }))
const PUT = scriptItemAt(400, clientPutIntervention('1'))
const GET = scriptItemAt(3000, { kind: 'Command', server: null, command: { kind: 'Get', key: 'x' } })
const LOST_WRITE = ['CommittedStays', 'LeaderCompleteness', 'StateMachineSafety', 'Linearizability']

it('a vote in a new term waits for one disk write', () => {
  // The candidate's write, the request, the voter's write and the reply.
  expect(timesOf(play({ diskLatency: 7000 }, [], 100).run, 'BecameLeader')).toEqual([1 + 7 + 10 + 7 + 10])
})

describe('a power cut', () => {
  const cutAt = (at: number) => [PUT, ...onEach(at, 'Crash'), ...onEach(at + 100, 'Restart'), GET]

  it('loses nothing when servers sync before they reply', () => {
    const { findings, results } = play({ diskLatency: 10_000 }, cutAt(461), 3500)
    expect(findings).toEqual([])
    expect(results[1]).toMatchObject({ value: '1' })
  })

  it.each([0, 10_000])('loses an acknowledged write that was not synced (disk latency %i)', (diskLatency) => {
    const { run, findings, results } = play({ diskLatency, replyBeforeFsync: true }, cutAt(461), 3500)
    expect(findings).toEqual(LOST_WRITE)
    expect(results[1]).toMatchObject({ value: null })
    expect(run.world.committedTerms).toEqual([{ index: 1, term: 2 }])
  })

  it('loses nothing once the page cache has been flushed', () => {
    const { run, findings, results } = play({ replyBeforeFsync: true }, cutAt(1100), 3500)
    expect(timesOf(run, 'CacheFlushed').slice(0, 3)).toEqual([1021, 1031, 1031])
    expect(findings).toEqual([])
    expect(results[1]).toMatchObject({ value: '1' })
  })
})

describe('a lost log tail', () => {
  const lose = (server: number, count = 1) => scriptItemAt(500, restartWithoutTail(server, count))

  it('keeps the term and vote, and is repaired only by the next leader', () => {
    const script = [PUT, lose(3), scriptItemAt(1000, { kind: 'TimeOut', server: 2 })]
    expect(play({}, script, 999).run.server(3)).toMatchObject({
      currentTerm: 1,
      votedFor: 1,
      log: { length: 1 },
    })
    const { run, findings } = play({}, script, 1500)
    expect(run.server(3).store.get('x')).toBe('1')
    expect(findings).toEqual([])
  })

  it('on one server loses a write that only a bare majority stored', () => {
    const crash = scriptItemAt(500, { kind: 'Crash', server: 1 })
    const script = [scriptItemAt(300, { kind: 'Cut', from: 1, to: 3 }), PUT, lose(2), crash, GET]
    const { findings, results } = play({ electionTimeoutMin: 250_000 }, script, 4000)
    expect(findings).toEqual(LOST_WRITE)
    expect(results[1]).toMatchObject({ value: null })
  })

  it('leaves a server alone if its snapshot covers the whole log', () => {
    const { run } = play({ snapshotAt: 1 }, [lose(3)], 600)
    expect(run.factsOfKind('NothingToDo')).toMatchObject([{ why: { kind: 'NoEntriesOnDisk' } }])
    expect(run.factsOfKind('ServerCrashed')).toEqual([])
  })

  it('stops at the snapshot, even if entries are retained behind it', () => {
    const { run } = play(
      { snapshotAt: 2, retainedEntries: 5 },
      [PUT, scriptItemAt(440, clientPutIntervention('2')), lose(3, 9)],
      500,
    )
    expect(run.factsOfKind('LogTailLost')).toMatchObject([{ first: 3, last: 3 }])
  })
})

describe('a stalled disk', () => {
  const stall = (at: number, ms: number) =>
    scriptItemAt(at, { kind: 'StallDisk', server: 1, duration: ms * 1000 })
  const script = [stall(300, 3000), PUT]

  it('silences the leader, which is replaced', () => {
    const { run } = play({}, script, 1500)
    expect(run.leaders()).not.toContain(1)
    expect(timesOf(run, 'ClientAnswered')).toHaveLength(1)
  })

  it.each([0, 100])('blocks every command if heartbeats bypass it (%i commands per second)', (clientRate) => {
    const { run } = play({ heartbeatsBypassDisk: true, checkQuorum: true, clientRate }, script, 4000)
    expect(timesOf(run, 'BecameCandidate')).toEqual([1])
    expect(timesOf(run, 'DiskRecovered')).toEqual([3300])
    expect(timesOf(run, 'Committed').find((at) => at > 340)).toBe(3320)
  })

  it('does not block a leader that writes in parallel (Thesis §10.2.1)', () => {
    expect(
      timesOf(play({ heartbeatsBypassDisk: true, parallelWrite: true }, script, 1000).run, 'ClientAnswered'),
    ).toEqual([440])
  })

  it('recovers on time while its server is down, or early on request', () => {
    expect(timesOf(play({}, [stall(300, 500), ...onEach(400, 'Crash')], 1000).run, 'DiskRecovered')).toEqual([
      800,
    ])
    expect(timesOf(play({}, [stall(300, 500), stall(350, 0)], 1000).run, 'DiskRecovered')).toEqual([350])
  })
})

describe('entries retained behind a snapshot', () => {
  const settings = { clientRate: 50, snapshotAt: 5, snapshotChunk: 4 }
  const script = [
    scriptItemAt(200, { kind: 'Crash', server: 3 }),
    scriptItemAt(1000, { kind: 'Restart', server: 3 }),
  ]
  const installs = (retainedEntries: number) =>
    play({ ...settings, retainedEntries }, script, 3000).run.factsOfKind('SnapshotInstalled').length

  it('end a snapshot loop', () => {
    expect(installs(0)).toBeGreaterThan(3)
    expect(installs(30)).toBe(1)
    expect(installs(60)).toBe(0)
  })

  it('are off by default, and the leader reports each further snapshot of the loop', () => {
    const reasons = play(settings, script, 2000)
      .run.factsOfKind('SnapshotSent')
      .map(({ why }) => why)
    expect(reasons.filter((why) => why === 'TooFarBehind')).toHaveLength(1)
    expect(reasons).toContain('CompactedAgain')
  })

  it('survive a restart', () => {
    const { run } = play({ ...settings, retainedEntries: 8 }, onEach(1000, 'Crash'), 1000)
    const { log, snapshot } = run.server(1)
    expect(snapshot?.lastIncludedIndex).toBe(log.lastCompactedIndex + 8)
  })
})
