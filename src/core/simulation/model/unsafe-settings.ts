// Finds the settings that deliberately break Raft, so that the UI can warn about them. The page needs this at startup,
// so the names and descriptions of those settings are kept elsewhere, in scenario/bugs, and are loaded later.

import { BUG_IDS, SAFETY_BUG_IDS } from '../../bugs/bugs.ts'
import type { Settings } from './settings.ts'

/**
 * Returns the names of the settings whose values break Raft's safety guarantees.
 * @param clockRates The speed of each server's clock. Lease reads are unsafe if the speeds differ (Thesis §6.4.1).
 */
export function findUnsafeSettingKeys(
  settings: Settings,
  clockRates: readonly number[] = [],
): (keyof Settings)[] {
  const { membership, changeAfterOwnEntry, reads } = settings
  const unsafeKeys: (keyof Settings)[] = SAFETY_BUG_IDS.filter((rule) => settings[rule])
  // `jump` switches straight from the old configuration to the new one, which allows two majorities (Figure 10).
  if (membership === 'jump') unsafeKeys.push('membership')
  // A single-server change is safe only after the leader has committed an entry of its own term. Joint consensus does
  // not need that rule, because every leader needs a majority of the old members too.
  if (membership === 'single' && !changeAfterOwnEntry) unsafeKeys.push('changeAfterOwnEntry')
  if (reads === 'local' || (reads === 'lease' && hasClockDrift(clockRates))) unsafeKeys.push('reads')
  if (settings.replyBeforeFsync) unsafeKeys.push('replyBeforeFsync')
  if (settings.followerReads === 'stale') unsafeKeys.push('followerReads')
  return unsafeKeys
}

/** Whether any setting is unsafe or any deliberate bug is turned on, even a bug that leaves Raft safe. */
export const hasActiveBug = (settings: Settings, clockRates: readonly number[]): boolean =>
  BUG_IDS.some((rule) => settings[rule]) || findUnsafeSettingKeys(settings, clockRates).length > 0

const hasClockDrift = (clockRates: readonly number[]): boolean =>
  Math.min(...clockRates) < Math.max(...clockRates)
