import { range } from 'd3-array'
import { rescheduleScriptItem } from '#analysis/compare/script-diff.ts'
import { buildDemonstrationScenario } from '#content/algorithm/demonstrations/demonstrations.ts'
import { logIndex, type Micros, millis } from '#core/base/ids.ts'
import { SAFETY_BUG_IDS } from '#core/bugs/bugs.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import type { Frame, RunRecordsDelta } from '#engine/protocol/protocol.ts'
import { buildFrame } from '#engine/worker/frame.ts'
import { pickRandomIntervention, SeededTestRandom } from '#engine/worker/testing/random-interventions.ts'
import { createRandomRun } from '#narrator/testing/fault-runs.ts'
import type { Pair } from './check-comparison.ts'

/** Returns a random run, and a copy with a few random edits. Both may have a bug, or a fault before they diverge. */
export function createRandomPair(seed: number): Pair {
  const random = new SeededTestRandom(seed)
  if (seed % 4 === 3) return createRepairedPair(random)
  const run = createRandomRun(seed)
  const bug = random.below(4) === 0 && { [random.pick(SAFETY_BUG_IDS)]: true }
  const clientRate = random.pick([0, 0, 0, 15])
  let original: SimulationConfig = { ...run, settings: { ...run.settings, ...bug, clientRate } }
  let at = random.below(millis(300))
  const edit = (setup: SimulationConfig) => {
    at += random.below(millis(random.pick([5, 100, 400])))
    return addRandomIntervention(setup, at as Micros, random)
  }
  for (const _ of range(random.below(3))) original = edit(original)
  let variant = original
  for (const _ of range(1 + random.below(3))) variant = edit(variant)
  const extension = random.pick(['preVote', 'checkQuorum', 'noOp'] as const)
  if (random.below(8) === 0)
    variant = { ...variant, settings: { ...variant.settings, [extension]: !variant.settings[extension] } }
  return random.below(5) === 0 ? [variant, original] : [original, variant]
}

/** Returns a bug's demonstration, and a copy in which the bug is turned off sooner or later. Random runs seldom end. */
function createRepairedPair(random: SeededTestRandom): Pair {
  const bug = random.pick(BUGS)
  const broken = buildDemonstrationScenario(bug)
  const at = random.below(millis(150)) as Micros
  const repaired = addIntervention(broken, at, { kind: 'Change', settings: bug.safeSettings })
  return random.below(2) === 0 ? [broken, repaired] : [repaired, addRandomIntervention(broken, at, random)]
}

function addRandomIntervention(
  setup: SimulationConfig,
  at: Micros,
  random: SeededTestRandom,
): SimulationConfig {
  const history = createSafetyCheckedHistory(setup)
  history.goTo({ kind: 'time', at })
  const frame = buildFrame(history, 0, at, true, { first: logIndex(1), columns: 1 }, {} as RunRecordsDelta)
  const act = random.below(3) === 0 ? pickRandomIntervention(random, frame) : pickLeaderFault(random, frame)
  return addIntervention(setup, at, act)
}

function addIntervention(setup: SimulationConfig, at: Micros, act: Intervention): SimulationConfig {
  const item = { at, skip: 0, act }
  return { ...setup, script: rescheduleScriptItem([...setup.script, item], item, at) }
}

/** Most sentences are about changes of leader, which few of all the interventions cause. */
function pickLeaderFault(random: SeededTestRandom, { servers }: Frame): Intervention {
  const { id: server, state } = random.pick([
    ...servers.filter(({ role }) => role === 'leader'),
    random.pick(servers),
  ])
  if (state !== 'up') return { kind: state === 'down' ? 'Restart' : 'Resume', server }
  const kind = random.pick(['Crash', 'Pause', 'Isolate', 'TimeOut', 'Heal'] as const)
  return kind === 'Heal' ? { kind } : { kind, server: kind === 'TimeOut' ? random.pick(servers).id : server }
}
