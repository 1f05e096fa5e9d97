import type { BugHarm, BugId, BugNameOf } from '../../bugs/bugs.ts'
import type { BugPatch } from '../../bugs/patch.ts'
import type { Settings } from '../../simulation/model/settings.ts'
import type { Demonstration } from './demonstration.ts'

/**
 * A deliberate departure from Raft that the user can turn on, to see which guarantee breaks. Most bugs have an on/off
 * setting of their own, whose key is a `BugId`. The others are unsafe values of ordinary settings, such as local reads.
 * The fields from `BugPatch` name the section of the paper and the rules that the bug violates or affects.
 */
export interface Bug extends BugText, Pick<BugPatch, 'section' | 'rules' | 'alsoAffects'> {
  readonly name: BugName
  /** The correct behavior, such as "Apply only committed entries". It labels a switch that turns the rule on. */
  readonly requirement: string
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

/** The part of a bug that explains it to the user: its text, and a scripted run that shows its effect. */
export interface BugText {
  /** The bug as a short imperative, such as "Vote twice in a term". */
  readonly label: string
  /** What a server does instead, and the harm that follows or the reason why none does. */
  readonly about: string
  /** The warning that the settings show while the bug is on. Without it, they show a general one about `harm`. */
  readonly warning?: string
  readonly demonstration: Demonstration
}

/** The name of a bug on the command line. Never change an existing name. */
export type BugName =
  | BugNameOf<BugId>
  | 'jump-between-configurations'
  | 'change-before-own-entry'
  | 'read-locally'
  | 'stale-follower-reads'
  | 'drifting-clocks'
  | 'reply-before-fsync'
  | 'no-sessions'
