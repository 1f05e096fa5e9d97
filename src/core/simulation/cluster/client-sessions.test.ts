import { describe, expect, it } from 'vitest'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../testing/observed-run.ts'

const settings = { latencyMin: 10_000, latencyMax: 10_000, sessions: true }
const names = (run: RecordingTestSimulation) =>
  run.factsOfKind('ClientSent').map(({ command }) => command.kind)

describe('a client with sessions (Thesis §6.3)', () => {
  it('opens a session before its first command and reuses it', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1')),
      scriptItemAt(61, clientPutIntervention('2')),
      scriptItemAt(300, clientPutIntervention('3')),
    ]
    const run = new RecordingTestSimulation({ settings, script }).until(500)
    expect(names(run)).toEqual(['OpenSession', 'Put', 'Put', 'Put'])
    const sent = run.flights.flatMap(({ message }) => (message.kind === 'ClientRequest' ? [message] : []))
    expect(sent.map(({ session }) => session)).toEqual([null, 1, 1, 1])
    expect(run.factsOfKind('ClientAnswered').map(({ result }) => result.kind)).toEqual([
      'SessionOpened',
      'Done',
      'Done',
      'Done',
    ])
  })

  it('has a command applied once when it retries after a lost reply', () => {
    // The answer leaves S1 at 130 ms.
    const drop = scriptItemAt(135, { kind: 'Drop', message: { from: 1, to: 11, n: 2, copy: 0 } })
    const script = [...ELECT_S1_SCRIPT, scriptItemAt(60, clientPutIntervention('1')), drop]
    const given = { settings: { ...settings, clientTimeout: 100_000 }, script }
    const run = new RecordingTestSimulation(given).until(800)
    expect(run.factsOfKind('ClientTimedOut')).toHaveLength(1)
    expect(run.factsOfKind('CommandSkipped')).toMatchObject([{ why: 'Repeated' }])
    expect(run.factsOfKind('ClientAnswered').at(-1)).toMatchObject({ result: { kind: 'Done' } })
  })

  // Otherwise every command would wait until it timed out.
  it('requests another session if opening the first one times out', () => {
    const crashes = [1, 2, 3].map((server) => scriptItemAt(0, { kind: 'Crash', server }))
    const later = scriptItemAt(300, clientPutIntervention('2'))
    const patient = { ...settings, clientTimeout: 100_000, clientPatience: 450_000 }
    const run = new RecordingTestSimulation({
      settings: patient,
      script: [...crashes, scriptItemAt(1, clientPutIntervention('1')), later],
    })
    run.until(510)
    expect(run.factsOfKind('ClientGaveUp').map(({ command }) => command.kind)).toEqual(['Put', 'OpenSession'])
    expect(run.world.clients[0]?.pending.map(({ command }) => command.kind)).toEqual(['Put', 'OpenSession'])
  })

  it('abandons a command whose session expired and opens a new session', () => {
    const settled = { ...settings, mostSessions: 1 }
    // The workload client's session evicts the first one.
    const steady = scriptItemAt(200, { kind: 'Change', settings: { clientRate: 20 } })
    const stop = scriptItemAt(290, { kind: 'Change', settings: { clientRate: 0 } })
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(60, clientPutIntervention('1')),
      steady,
      stop,
      scriptItemAt(400, clientPutIntervention('2')),
      scriptItemAt(500, clientPutIntervention('3')),
    ]
    const run = new RecordingTestSimulation({ settings: settled, script }).until(800)
    expect(run.factsOfKind('ClientLostSession')).toMatchObject([{ client: 11, command: { value: '2' } }])
    const mine = run.factsOfKind('ClientAnswered').filter(({ client }) => client === 11)
    expect(mine.map(({ command }) => command.kind)).toEqual(['OpenSession', 'Put', 'OpenSession', 'Put'])
  })
})
