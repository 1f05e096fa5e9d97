// Converts a scenario from an older link, file or save to the current format. This happens before validation, so the
// input can be anything, and malformed parts are left for validation to report. The page's other conversions are in
// services/compatibility. This one is in core because the command line needs it.

import { dequal } from 'dequal'
import { isJsonObject } from '../base/json.ts'
import { NO_BUGS } from '../bugs/bugs.ts'
import { t } from '../i18n/translate.ts'
import { MAX_STEP_TEXT_LENGTH } from './step.ts'
import { upgradeConditions } from './upgrade-conditions.ts'

/** The deliberate bugs that the app no longer has, by setting key, with their numbers in links. Never reuse either. */
export const REMOVED_BUG_NUMBERS: Readonly<Record<string, number>> = {
  keepOldVotes: 43,
  ignoreElectedLeader: 159,
  acceptOldTermSnapshot: 193,
  matchSnapshotByIndex: 198,
  acceptCommandsDuringTransfer: 211,
  transferBeforeCatchUp: 212,
  dropLowerTermPreVotes: 222,
}

/**
 * Brings an unvalidated scenario up to date. Returns the same object if there is nothing to do.
 * - Its steps are converted.
 * - Its fixed playback speed, `view.slowdown`, is dropped.
 * - The settings of removed bugs are dropped if they are off.
 * - Bugs that it has no setting for are turned off.
 */
export function upgradeScenario(scenario: unknown): unknown {
  if (!isJsonObject(scenario)) return scenario
  const { view, settings, script, steps } = scenario
  const oldSteps = Array.isArray(steps) ? steps : []
  const newSteps = oldSteps.map(upgradeStep)
  const hasOldSteps = newSteps.some((step, i) => step !== oldSteps[i])
  const hasFixedSpeed = isJsonObject(view) && 'slowdown' in view
  const lacksBugSettings = isJsonObject(settings) && Object.keys(NO_BUGS).some((key) => !(key in settings))
  const isOld = hasOldSteps || hasFixedSpeed || lacksBugSettings || findRemovedBug(scenario) !== undefined
  if (!isOld) return scenario
  if (!isJsonObject(view) || !isJsonObject(settings) || !Array.isArray(script)) return scenario
  const { slowdown: _, ...currentView } = view
  return {
    ...scenario,
    ...(hasOldSteps && { steps: newSteps }),
    view: currentView,
    settings: { ...NO_BUGS, ...dropUnusedBugs(settings) },
    script: script.map((item) =>
      isJsonObject(item?.act?.settings)
        ? { ...item, act: { ...item.act, settings: dropUnusedBugs(item.act.settings) } }
        : item,
    ),
  }
}

/**
 * Drops the removed picture `clients` from a step, and converts the conditions of its goal. A question that the app can
 * no longer ask becomes part of the step's text. Returns the same object if there is nothing to do.
 */
function upgradeStep(step: unknown): unknown {
  if (!isJsonObject(step)) return step
  const { shows, question, text } = step
  if (Array.isArray(shows) && shows.includes('clients'))
    return upgradeStep({ ...step, shows: shows.filter((id) => id !== 'clients') })
  if (!isJsonObject(question)) return step
  const goal = upgradeConditions(question['goal'])
  // The question kind `do` was removed. A goal is `null` if it needs a condition that was removed.
  if (question['kind'] === 'do' || goal === null)
    return {
      ...step,
      question: null,
      text: `${text}\n\n${question['text']}`.trim().slice(0, MAX_STEP_TEXT_LENGTH),
    }
  return dequal(goal, question['goal']) ? step : { ...step, question: { ...question, goal } }
}

/** Returns the error message for an upgraded scenario that turns on a removed bug, or `null` if it does not. */
export function describeRemovedBug(scenario: unknown): string | null {
  const name = findRemovedBug(scenario)
  if (name === undefined) return null
  return t(
    /* id: usesRemovedBug */ 'This scenario breaks a rule with “{name}”, which Whitewater no longer offers. You can introduce the same bug in Build Raft.',
    { name },
  )
}

/** Returns the key of the first removed bug that the scenario has a setting for, whether it is on or off. */
const findRemovedBug = (scenario: unknown): string | undefined =>
  listSettings(scenario).flatMap(Object.keys).find(isRemovedBug)

const isRemovedBug = (key: string): boolean => Object.hasOwn(REMOVED_BUG_NUMBERS, key)

/** Drops the removed bugs that are off. Those that are on stay, so that `describeRemovedBug` can report them. */
const dropUnusedBugs = (settings: object): object =>
  Object.fromEntries(Object.entries(settings).filter(([key, isOn]) => !isRemovedBug(key) || isOn))

/** Returns a scenario's initial settings, and those that its script changes. */
function listSettings(scenario: unknown): object[] {
  if (!isJsonObject(scenario)) return []
  const script = Array.isArray(scenario['script']) ? scenario['script'] : []
  return [scenario['settings'], ...script.map((item) => item?.act?.settings)].filter(isJsonObject)
}
