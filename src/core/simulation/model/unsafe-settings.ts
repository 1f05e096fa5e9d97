// The page asks these questions at startup, so this file has no text. That is in scenario/bugs.

import { BUG_IDS, SAFETY_BUG_IDS } from '../../bugs/bugs.ts'
import type { Settings } from './settings.ts'

/**
 * Returns the settings whose values break Raft's safety guarantees. `clocks` are the servers' clock rates (1000 is
 * normal).
 */
export function findUnsafeSettingKeys(
  settings: Settings,
  clocks: readonly number[] = [],
): (keyof Settings)[] {
  const { membership, changeAfterOwnEntry, reads } = settings
  const found: (keyof Settings)[] = SAFETY_BUG_IDS.filter((rule) => settings[rule])
  if (membership === 'jump') found.push('membership')
  // Joint consensus does not need this rule: every leader needs a majority of the old members too.
  if (membership === 'single' && !changeAfterOwnEntry) found.push('changeAfterOwnEntry')
  if (reads === 'local' || (reads === 'lease' && differ(clocks))) found.push('reads')
  if (settings.replyBeforeFsync) found.push('replyBeforeFsync')
  if (settings.followerReads === 'stale') found.push('followerReads')
  return found
}

/** Whether `listActiveBugs` lists anything, even a bug that leaves Raft safe. */
export const hasActiveBug = (settings: Settings, clocks: readonly number[]): boolean =>
  BUG_IDS.some((rule) => settings[rule]) || findUnsafeSettingKeys(settings, clocks).length > 0

const differ = (clocks: readonly number[]): boolean => Math.min(...clocks) < Math.max(...clocks)
