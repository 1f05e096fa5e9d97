import { expect, test } from 'vitest'
import { type RecoveryOptions, reproduceRecoveryFailure } from '#analysis/search/recovery.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { crashServer, expireElectionTimer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { restartWithDataLoss } from '#core/simulation/testing/intervention-builders.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { buildRecoveryScenario } from './recovery-scenario.ts'

function build(changes: Partial<Settings>, script: readonly ScriptItem[] = [], options?: RecoveryOptions) {
  const found = reproduceRecoveryFailure(
    {
      ...DEFAULT_SCENARIO,
      servers: 3,
      settings: { ...DEFAULT_SETTINGS, ...changes },
      script,
    },
    options,
  )
  if (found === null) throw new Error('the cluster recovered')
  const { scenario } = buildRecoveryScenario(found, '')
  expect(validateScenario(scenario)).toMatchObject({ ok: true })
  return { scenario, failure: found.failure, text: scenario.steps.map(({ text }) => text).join('\n') }
}

test('opens where the faults stop, and ends with the follower that is stuck', () => {
  const { scenario, failure, text } = build({}, [
    scriptItemAtMs(0, expireElectionTimer(1)),
    scriptItemAtMs(400, restartWithDataLoss(2, 'disk')),
    scriptItemAtMs(500, crashServer(3)),
  ])
  expect(scenario.script.slice(3).map(({ act }) => act.kind)).toEqual(['Restart', 'Command'])
  expect(scenario.view).toMatchObject({ at: millis(500), skip: 3 })
  expect(scenario.steps.at(-1)).toMatchObject({
    at: millis(500) + failure.timeLimit,
    targets: highlightServers(1, 2),
  })
  expect(text).toContain(sourceText('recoveryTimeout', { seconds: failure.timeLimit / 1_000_000 }))
  expect(text).toContain(sourceText('recoveryNotApplied', { leader: 'S1', servers: 'S2', count: 1 }))
  expect(text).toContain(
    sourceText('recoveryMatchIndexTooHigh', { server: 'S2', matchIndex: 1, lastIndex: 0 }),
  )
  expect(text).toContain(sourceText('recoveryDataLoss'))
})

test('leaves a server down, and says so, only if the failure depends on that', () => {
  const options = { leavesMinorityDown: true }
  const crash = scriptItemAtMs(0, crashServer(3))
  const splitVote = [1, 2].map((id) => scriptItemAtMs(0, expireElectionTimer(id)))
  const needed = build({ retryInSameTerm: true }, [crash, ...splitVote], options)
  expect(needed.scenario.script.map(({ act }) => act.kind)).not.toContain('Restart')
  expect(needed.text).toContain(sourceText('recoveryMinorityDown', { servers: 'S3', count: 1 }))
  expect(needed.text).not.toContain(sourceText('recoveryNoFaults'))
  expect(build({ ignoreElectionTimeout: true }, [crash], options).text).toContain(
    sourceText('recoveryNoFaults'),
  )
})

const CAUSES = ['recoverySlowHeartbeat', 'recoverySlowNetwork', 'recoveryNarrowTimeouts', 'recoveryDataLoss']

test.for([
  ['recoverySlowHeartbeat', 'recoveryUnstableLeader', { heartbeatInterval: millis(400) }],
  [
    'recoverySlowNetwork',
    'recoveryNoLeader',
    {
      latencyMin: millis(150),
      latencyMax: millis(400),
      electionTimeoutMin: millis(100),
      electionTimeoutMax: millis(280),
    },
  ],
  ['recoveryNarrowTimeouts', 'recoveryNoLeader', { electionTimeoutMax: millis(150) }],
] as const)('blames only the setting at fault: %s', ([cause, obstacle, settings]) => {
  const { text } = build(settings)
  expect(CAUSES.filter((id) => sourcePattern(id).test(text))).toEqual([cause])
  expect(text).toMatch(sourcePattern(obstacle))
})
