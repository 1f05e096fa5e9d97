import { millis, serverId } from '#core/base/ids.ts'
import { buildScenario, LONG_CLIENT_TIMEOUTS } from '#core/scenario/build-scenario.ts'
import { advanceWorldTo, afterEventsAt } from '#core/simulation/history/position.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { TraceWriter } from '../model/writing/trace-writer.ts'

/** The scenario behind the example trace: S3 lacks an entry but is elected, because voters do not compare logs. */
const FAULTY_SCENARIO = buildScenario({
  name: 'Votes without comparing logs',
  seed: 3,
  servers: 3,
  settings: { ...LONG_CLIENT_TIMEOUTS, voteWithoutComparing: true },
  script: [
    // S1 starts the first election, and then receives a command.
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
    // S3 is cut off, so it misses the second command.
    scriptItemAtMs(200, isolateServer(3)),
    scriptItemAtMs(220, clientRequest(1, buildPutCommand('x', '4'))),
    // S3 reconnects, and starts an election before it can catch up.
    scriptItemAtMs(330, HEAL_NETWORK),
    scriptItemAtMs(331, expireElectionTimer(3)),
  ],
  view: { ...afterEventsAt(millis(0)), selection: { kind: 'server', server: serverId(1) } },
})

const TRACE_DURATION = millis(500)

/**
 * Returns the NDJSON trace behind "Try an example": a simulated three-server cluster that ignores the election
 * restriction (Raft §5.4.1).
 */
export function generateExampleTrace(): string {
  const world = new World(FAULTY_SCENARIO)
  const lines: string[] = []
  const writer = new TraceWriter(world, (line) => lines.push(`${JSON.stringify(line)}\n`))
  world.observer = writer
  advanceWorldTo(world, TRACE_DURATION)
  writer.end()
  return lines.join('')
}
