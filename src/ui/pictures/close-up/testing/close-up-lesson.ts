import { millis, serverId } from '#core/base/ids.ts'
import { buildScenario, LONG_CLIENT_TIMEOUTS } from '#core/scenario/build-scenario.ts'
import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import type { HighlightTarget, PictureId, ScenarioStep } from '#core/scenario/step.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'

/** Builds the targets that highlight fields or variables. */
export const fields = (...names: CloseUpField[]): HighlightTarget[] =>
  names.map((name) => ({ kind: 'field', name }))

/** Builds the target that opens the latest message from one server to another. */
export const link = (from: number, to: number): HighlightTarget => ({
  kind: 'link',
  from: serverId(from),
  to: serverId(to),
})

/** Builds a step without text. */
export const stepAt = (ms: number, shows: PictureId[], ...targets: HighlightTarget[]): ScenarioStep => ({
  at: millis(ms),
  skip: null,
  text: '',
  targets,
  shows,
  question: null,
  notes: '',
})

/** S1 is elected at 37 ms and commits x←1. It appends y←2 at 259 ms and commits it at 281 ms. S3 crashes at 400 ms. */
export const TWO_WRITES = buildScenario({
  name: 'Two writes',
  seed: 4,
  servers: 3,
  settings: LONG_CLIENT_TIMEOUTS,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(240, clientRequest(1, buildPutCommand('y', '2'))),
    scriptItemAtMs(400, crashServer(3)),
  ],
})
