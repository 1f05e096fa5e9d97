import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'

/** A solution for each challenge, by ID, as an older result file may hold it. Without interventions, S3 leads from 183 ms. */
export const CHALLENGE_SOLUTIONS: Readonly<Record<string, readonly ScriptItem[]>> = {
  'elect-s4': [scriptItemAtMs(20, expireElectionTimer(4))],
  'three-crashes': [
    scriptItemAtMs(300, crashServer(1)),
    scriptItemAtMs(310, clientRequest(3, buildPutCommand('x', '1'))),
    scriptItemAtMs(400, restartServer(1)),
    scriptItemAtMs(420, crashServer(2)),
    scriptItemAtMs(430, clientRequest(3, buildPutCommand('x', '2'))),
    scriptItemAtMs(520, restartServer(2)),
    scriptItemAtMs(540, crashServer(4)),
    scriptItemAtMs(550, clientRequest(3, buildPutCommand('x', '3'))),
  ],
  'longer-than-the-leader': [
    scriptItemAtMs(300, isolateServer(3)),
    ...[1, 2, 3, 4].map((n) => scriptItemAtMs(310 + n, clientRequest(3, buildPutCommand('x', `${n}`)))),
    scriptItemAtMs(800, crashServer(3)),
    scriptItemAtMs(810, restartServer(3)),
  ],
  'build-figure-8': [
    scriptItemAtMs(300, partitionNetwork([3, 1], [2, 4, 5])),
    scriptItemAtMs(310, clientRequest(3, buildPutCommand('x', '1'))),
    scriptItemAtMs(360, crashServer(3)),
    scriptItemAtMs(365, HEAL_NETWORK),
    scriptItemAtMs(370, restartServer(3)),
    scriptItemAtMs(375, expireElectionTimer(3)),
    scriptItemAtMs(420, partitionNetwork([3, 1, 2], [4, 5])),
  ],
}
