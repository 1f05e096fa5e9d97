// The list of deliberate bugs, and queries over it. The page loads this folder on demand, and the simulation worker
// never does.

import { BUG_IDS, BUG_TRAITS, type BugId, formatBugName } from '../../bugs/bugs.ts'
import { BUG_DEFINITIONS } from '../../bugs/definitions.ts'
import type { RuleId } from '../../raft/model/rules.ts'
import type { Settings } from '../../simulation/model/settings.ts'
import { findUnsafeSettingKeys } from '../../simulation/model/unsafe-settings.ts'
import type { Bug } from './bug.ts'
import { BUG_REQUIREMENTS } from './requirements.ts'
import { BUG_TEXT } from './text.ts'
import { UNSAFE_SETTING_BUGS } from './unsafe-settings.ts'

/** Every bug, in display order: those with a setting of their own, and then the unsafe values of ordinary settings. */
export const BUGS: readonly Bug[] = [...BUG_IDS.map(assembleBug), ...UNSAFE_SETTING_BUGS]

/** Joins a bug's text, traits and definition. They are in separate modules because they load at different times. */
function assembleBug(id: BugId): Bug {
  const { section, rules, alsoAffects = [] } = BUG_DEFINITIONS[id]
  return {
    ...BUG_TEXT[id],
    name: formatBugName(id),
    requirement: BUG_REQUIREMENTS[id],
    harm: BUG_TRAITS[id].harm,
    section,
    rules,
    alsoAffects,
    key: id,
    unsafeSettings: { [id]: true },
    safeSettings: { [id]: false },
  }
}

/** Returns the bugs that show what goes wrong without a rule of the Algorithm panel. */
export const listBugsBreakingRule = (id: RuleId): readonly Bug[] =>
  BUGS.filter(({ rules }) => rules.includes(id))

/** Whether a bug can change the outcome of a rule of the Algorithm panel. */
export const affectsRule = ({ rules, alsoAffects = [] }: Bug, id: RuleId): boolean =>
  rules.includes(id) || alsoAffects.includes(id)

/** Whether the settings enable a bug. `clocks` are the servers' clock rates (1000 is normal). */
export function isBugActive(
  { key, unsafeSettings, needsClockDrift }: Bug,
  settings: Settings,
  clocks: readonly number[],
): boolean {
  const keys = Object.keys(unsafeSettings) as (keyof Settings)[]
  if (keys.some((name) => settings[name] !== unsafeSettings[name])) return false
  // A lease is unsafe only if the clocks run at different rates, which `findUnsafeSettingKeys` checks.
  return needsClockDrift === undefined || findUnsafeSettingKeys(settings, clocks).includes(key)
}

/**
 * Returns the bugs that these settings and clock rates enable. Omits "no client sessions", because
 * sessions are an optional extension that the paper's figures do not use.
 */
export const listActiveBugs = (settings: Settings, clocks: readonly number[]): readonly Bug[] =>
  BUGS.filter((bug) => bug.key !== 'sessions' && isBugActive(bug, settings, clocks))
