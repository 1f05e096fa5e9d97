import { describe, expect, it } from 'vitest'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../testing/observed-run.ts'

const settings = { latencyMin: 10_000, latencyMax: 10_000 }

describe('a client (§8)', () => {
  it('follows a redirect and remembers the leader', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1', 3)),
      scriptItemAt(200, clientPutIntervention('2', null)),
    ]
    const run = new RecordingTestSimulation({ settings, script }).until(400)
    expect(run.factsOfKind('ClientRedirected')).toMatchObject([{ server: 3, leader: 1 }])
    expect(run.factsOfKind('ClientSent')).toMatchObject([{ server: 3 }, { server: 1 }])
    expect(run.factsOfKind('ClientAnswered')).toMatchObject([
      { server: 1, took: 60_000 },
      { server: 1, took: 40_000 },
    ])
  })

  it('uses a redirect for its next command even before it has a result', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1', 3)),
      scriptItemAt(82, clientPutIntervention('2', null)),
    ]
    const run = new RecordingTestSimulation({ settings, script }).until(90)
    expect(run.factsOfKind('ClientSent')).toMatchObject([{ server: 3 }, { server: 1 }])
    expect(run.factsOfKind('ClientAnswered')).toEqual([])
  })

  it('forgets a leader that does not answer', () => {
    const crash = scriptItemAt(120, { kind: 'Crash', server: 1 })
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1', 1)),
      crash,
      scriptItemAt(121, clientPutIntervention('2', null)),
    ]
    const run = new RecordingTestSimulation({
      settings: { ...settings, clientTimeout: 50_000 },
      script,
    }).until(171)
    expect(run.factsOfKind('ClientSent').map(({ server }) => server)).toEqual([1, 1, 2])
  })

  it('forgets a leader that has stepped down', () => {
    const restart = [
      scriptItemAt(120, { kind: 'Crash', server: 1 }),
      scriptItemAt(121, { kind: 'Restart', server: 1 }),
    ]
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1', 1)),
      ...restart,
      scriptItemAt(122, clientPutIntervention('2', null)),
    ]
    const run = new RecordingTestSimulation({ settings, script }).until(202)
    expect(run.factsOfKind('ClientToldNoLeader')).toMatchObject([{ server: 1 }])
    expect(run.factsOfKind('ClientSent').map(({ server }) => server)).toEqual([1, 1, 2])
  })

  it('backs off and tries the next server when no leader is known', () => {
    const run = new RecordingTestSimulation({
      settings,
      script: [scriptItemAt(5, clientPutIntervention('1', 3))],
    }).until(200)
    expect(run.factsOfKind('ClientToldNoLeader')[0]).toMatchObject({ server: 3 })
    const sent = run.facts.filter(({ fact }) => fact.kind === 'ClientSent')
    expect(sent.slice(0, 2).map((record) => record.at)).toEqual([5000, 85_000])
    expect(sent[1]?.fact).toMatchObject({ server: 1, attempt: 2 })
  })

  it('tries the next server after a timeout', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, { kind: 'Crash', server: 1 }),
      scriptItemAt(70, clientPutIntervention('1', 1)),
    ]
    const run = new RecordingTestSimulation({
      settings: { ...settings, clientTimeout: 100_000 },
      script,
    }).until(171)
    expect(run.factsOfKind('ClientTimedOut')).toMatchObject([{ server: 1, waited: 100_000 }])
    expect(run.factsOfKind('ClientSent').at(-1)).toMatchObject({ server: 2, attempt: 2 })
  })

  it('times out immediately on a ClientTimeOut intervention', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, { kind: 'Crash', server: 1 }),
      scriptItemAt(70, clientPutIntervention('1', 1)),
    ]
    const timeOut = scriptItemAt(90, { kind: 'ClientTimeOut', client: 11, serial: 1 })
    const run = new RecordingTestSimulation({ settings, script: [...script, timeOut] }).until(90)
    expect(run.factsOfKind('ClientTimedOut')).toMatchObject([{ server: 1, waited: 20_000 }])
  })

  it('gives up after clientPatience', () => {
    const crashes = [1, 2, 3].map((server) => scriptItemAt(0, { kind: 'Crash', server }))
    const patient = { ...settings, clientTimeout: 100_000, clientPatience: 350_000 }
    const run = new RecordingTestSimulation({
      settings: patient,
      script: [...crashes, scriptItemAt(1, clientPutIntervention('1', 1))],
    }).until(1000)
    expect(run.factsOfKind('ClientSent').map(({ server }) => server)).toEqual([1, 2, 3, 1])
    expect(run.factsOfKind('ClientGaveUp')).toMatchObject([{ waited: 400_000 }])
    expect(run.world.clients[0]).toMatchObject({ pending: [], done: [{ state: 'given up' }] })
  })

  it('ignores a duplicate reply', () => {
    // The answer leaves S1 at 90 ms and arrives at 100 ms.
    const twice = scriptItemAt(95, { kind: 'Duplicate', message: { from: 1, to: 11, n: 1, copy: 0 } })
    const run = new RecordingTestSimulation({
      settings,
      script: [...ELECT_S1_SCRIPT, scriptItemAt(60, clientPutIntervention('1', 1)), twice],
    }).until(200)
    expect(run.factsOfKind('ClientAnswered')).toHaveLength(1)
    expect(run.factsOfKind('ClientReplyIgnored')).toMatchObject([{ client: 11, serial: 1, server: 1 }])
  })
})

describe('the workload client', () => {
  it.each([1, 5, 20])('sends %i commands a second', (clientRate) => {
    const run = new RecordingTestSimulation({
      settings: { ...settings, clientRate },
      script: ELECT_S1_SCRIPT,
    }).until(10_000)
    const fresh = run.factsOfKind('ClientSent').filter(({ attempt }) => attempt === 1)
    expect(fresh).toHaveLength(10 * clientRate)
    expect(run.factsOfKind('ClientAnswered').length).toBeGreaterThanOrEqual(fresh.length - 2)
  })

  it('stops and resumes when clientRate changes', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(1000, { kind: 'Change', settings: { clientRate: 0 } }),
      scriptItemAt(2000, { kind: 'Change', settings: { clientRate: 10 } }),
    ]
    const run = new RecordingTestSimulation({ settings: { ...settings, clientRate: 10 }, script }).until(3000)
    const times = run.facts.flatMap(({ at, fact }) =>
      fact.kind === 'ClientSent' && fact.attempt === 1 ? [at / 1000] : [],
    )
    expect(times.filter((time) => time > 1000 && time <= 2000)).toEqual([])
    expect(times.filter((time) => time <= 1000).length).toBeGreaterThanOrEqual(9)
    expect(times.filter((time) => time > 2000).length).toBeGreaterThanOrEqual(9)
  })

  it('has at most ten commands open', () => {
    const crashes = [1, 2, 3].map((server) => scriptItemAt(0, { kind: 'Crash', server }))
    const run = new RecordingTestSimulation({
      settings: { ...settings, clientRate: 50 },
      script: crashes,
    }).until(2000)
    expect(run.world.clients[1]?.pending).toHaveLength(10)
  })
})
