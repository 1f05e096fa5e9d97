import type { BugHarm, BugId, BugNameOf } from '../../bugs/bugs.ts'
import type { BugPatch } from '../../bugs/patch.ts'
import type { Settings } from '../../simulation/model/settings.ts'
import type { Demonstration } from './demonstration.ts'

/**
 * A deliberate departure from Raft that the user can turn on, to see which guarantee breaks. Most have a setting of their
 * own, whose key is a `BugId`. The rest are unsafe values of ordinary settings, such as local reads.
 */
export interface Bug extends BugText, Pick<BugPatch, 'section' | 'rules' | 'alsoAffects'> {
  readonly name: BugName
  readonly harm: BugHarm
  /** The setting that controls it. */
  readonly key: keyof Settings
  /** The setting values that turn it on. */
  readonly unsafeSettings: Partial<Settings>
  /** The setting values that turn it off. */
  readonly safeSettings: Partial<Settings>
  /** Set if it is unsafe only when the servers' clocks run at different rates. */
  readonly needsClockDrift?: true
}

/** The part of a bug that explains it, in words and by a run. */
export interface BugText {
  /** The bug, as a short command. */
  readonly label: string
  /** The correct behavior, worded so that a switch beside it is on while the rule is enforced. */
  readonly requirement: string
  /** What a server does instead, and the harm that follows or the reason why none does. */
  readonly about: string
  /** Appears while the bug is on, in place of a general warning. */
  readonly warning?: string
  readonly demonstration: Demonstration
}

/** The name of a bug on the command line. Never change one. */
export type BugName =
  | BugNameOf<BugId>
  | 'jump-between-configurations'
  | 'change-before-own-entry'
  | 'read-locally'
  | 'stale-follower-reads'
  | 'drifting-clocks'
  | 'reply-before-fsync'
  | 'no-sessions'
