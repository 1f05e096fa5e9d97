import { expect, test } from 'vitest'
import { COURSE_CHALLENGES } from '../../content/lessons/challenges.ts'
import { millis } from '../../core/base/ids.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '../../core/scenario/script-builders.ts'
import type { ScriptItem } from '../../core/simulation/script.ts'
import { Run } from '../../engine/client/run/run.ts'
import { InProcessSimulationWorker } from '../../engine/worker/testing/in-process-worker.ts'
import { CHALLENGE_GOAL_PREDICATES } from './challenges.ts'

/**
 * A solution for each challenge, and a time at which it is solved. Without interventions, S3 leads from 183
 * ms.
 */
const SOLUTIONS: Readonly<Record<string, { readonly script: readonly ScriptItem[]; readonly ms: number }>> = {
  'elect-s4': { script: [scriptItemAtMs(20, expireElectionTimer(4))], ms: 120 },
  'two-leaders-at-once': { script: [scriptItemAtMs(300, isolateServer(3))], ms: 700 },
  'race-ahead': { script: [scriptItemAtMs(300, isolateServer(1))], ms: 1500 },
  'hands-off': {
    script: [scriptItemAtMs(300, isolateServer(1)), scriptItemAtMs(900, HEAL_NETWORK)],
    ms: 1200,
  },
  'stop-all-commits': {
    script: [
      scriptItemAtMs(300, partitionNetwork([3, 1], [2, 4, 5])),
      scriptItemAtMs(310, clientRequest(3, buildPutCommand('x', '1'))),
    ],
    ms: 850,
  },
  'three-crashes': {
    script: [
      scriptItemAtMs(300, crashServer(1)),
      scriptItemAtMs(310, clientRequest(3, buildPutCommand('x', '1'))),
      scriptItemAtMs(400, restartServer(1)),
      scriptItemAtMs(420, crashServer(2)),
      scriptItemAtMs(430, clientRequest(3, buildPutCommand('x', '2'))),
      scriptItemAtMs(520, restartServer(2)),
      scriptItemAtMs(540, crashServer(4)),
      scriptItemAtMs(550, clientRequest(3, buildPutCommand('x', '3'))),
    ],
    ms: 700,
  },
  'longer-than-the-leader': {
    script: [
      scriptItemAtMs(300, isolateServer(3)),
      ...[1, 2, 3, 4].map((n) => scriptItemAtMs(310 + n, clientRequest(3, buildPutCommand('x', `${n}`)))),
      scriptItemAtMs(800, crashServer(3)),
      scriptItemAtMs(810, restartServer(3)),
    ],
    ms: 815,
  },
  'build-figure-8': {
    script: [
      scriptItemAtMs(300, partitionNetwork([3, 1], [2, 4, 5])),
      scriptItemAtMs(310, clientRequest(3, buildPutCommand('x', '1'))),
      scriptItemAtMs(360, crashServer(3)),
      scriptItemAtMs(365, HEAL_NETWORK),
      scriptItemAtMs(370, restartServer(3)),
      scriptItemAtMs(375, expireElectionTimer(3)),
      scriptItemAtMs(420, partitionNetwork([3, 1, 2], [4, 5])),
    ],
    ms: 520,
  },
  'read-the-past': {
    script: [
      scriptItemAtMs(250, clientRequest(3, buildPutCommand('x', '1'))),
      scriptItemAtMs(350, isolateServer(3)),
      scriptItemAtMs(400, expireElectionTimer(1)),
      scriptItemAtMs(480, clientRequest(1, buildPutCommand('x', '2'))),
      scriptItemAtMs(600, clientRequest(3, buildGetCommand('x'))),
    ],
    ms: 700,
  },
}

test.each(COURSE_CHALLENGES.map((challenge) => [challenge.title, challenge] as const))(
  '%s starts unsolved and can be solved',
  async (_, challenge) => {
    const { script, ms } = SOLUTIONS[challenge.id] ?? { script: [], ms: 0 }
    const [run, port] = [new Run(), new InProcessSimulationWorker()]
    run.state.setState({ playing: false })
    run.start(() => port)
    const isSolvedAt = async (time: number) => {
      void run.open({ ...challenge.scenario, script, view: { ...challenge.scenario.view, at: millis(time) } })
      await port.respondToAll()
      const { frame } = run.state.getState()
      return (
        frame !== null &&
        CHALLENGE_GOAL_PREDICATES[challenge.id]?.({ frame, facts: run.records.facts, script })
      )
    }
    expect(await isSolvedAt(10)).toBe(false)
    expect(await isSolvedAt(ms)).toBe(true)
  },
)
