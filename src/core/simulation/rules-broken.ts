import { BREAKABLE_RULES } from '../raft/settings.ts'
import type { SimulationConfig } from './script.ts'
import type { Settings } from './settings.ts'

/**
 * Whether the run has so far used a broken rule, an unsafe membership setting or a storage fault, so that
 * Raft's invariants may not hold. Unsafe local reads do not count, because they change no state.
 */
export function hasBrokenRaftAssumptions({
  setup,
  scriptDone,
}: {
  readonly setup: SimulationConfig
  readonly scriptDone: number
}): boolean {
  let { settings } = setup
  if (hasUnsafeSetting(settings)) return true
  for (const { act } of setup.script.slice(0, scriptDone)) {
    if (act.kind === 'RestartWithout') return true
    if (act.kind !== 'Change') continue
    settings = { ...settings, ...act.settings }
    if (hasUnsafeSetting(settings)) return true
  }
  return false
}

const hasUnsafeSetting = (settings: Settings): boolean =>
  BREAKABLE_RULES.some((rule) => settings[rule]) ||
  settings.membership === 'jump' ||
  // Joint consensus is safe without this rule, because every election needs a majority of the old members.
  (settings.membership === 'single' && !settings.changeAfterOwnEntry)
