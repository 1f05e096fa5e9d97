import type { LogIndex, Micros, ServerId } from '../../base/ids.ts'
import type { MembershipRefusalReason } from './commands.ts'
import type { Configuration } from './configuration.ts'

/** What a server can report about configuration changes and about new servers catching up (§6, Thesis chapter 4). */
export type MembershipFact =
  /** The leader appended a configuration entry at `index`. */
  | {
      readonly kind: 'ConfigurationAppended'
      readonly index: LogIndex
      readonly oldConfiguration: Configuration
      readonly configuration: Configuration
    }
  /** A follower stored a configuration entry and began to use it. */
  | {
      readonly kind: 'ConfigurationAdopted'
      readonly index: LogIndex
      readonly oldConfiguration: Configuration
      readonly configuration: Configuration
    }
  /** A follower deleted the entry at `index`, which held `oldConfiguration`, and went back to `configuration`. */
  | {
      readonly kind: 'ConfigurationRolledBack'
      readonly index: LogIndex
      readonly oldConfiguration: Configuration
      readonly configuration: Configuration
    }
  /**
   * The leader told the client to retry a change later.
   * - `CatchingUp`: the new servers of an earlier change are still catching up.
   * - `AnotherChange`: an earlier change is in the log, but is not complete.
   * - `NoOwnEntry`: the leader has not committed an entry in its term yet.
   */
  | {
      readonly kind: 'ChangeHeld'
      readonly why: 'CatchingUp' | 'AnotherChange' | 'NoOwnEntry'
    }
  | { readonly kind: 'ChangeRefused'; readonly why: MembershipRefusalReason }
  /** The requested configuration is already in effect. */
  | { readonly kind: 'ChangeNeedless' }
  /** The leader began to send the joining servers its log, through `upTo`, before it gives them a vote. */
  | { readonly kind: 'CatchUpStarted'; readonly learners: readonly ServerId[]; readonly upTo: LogIndex }
  /** `isCaughtUp` means that the round took less than the minimum election timeout. */
  | {
      readonly kind: 'CatchUpRoundDone'
      readonly learners: readonly ServerId[]
      readonly round: number
      readonly took: Micros
      readonly isCaughtUp: boolean
    }
  | { readonly kind: 'CatchUpGivenUp'; readonly learners: readonly ServerId[]; readonly rounds: number }

/** What a server can report about a leadership transfer (Thesis §3.10). */
export type LeadershipTransferFact =
  /** `behind` means that the leader waits for the target to catch up. */
  | {
      readonly kind: 'TransferStarted'
      readonly to: ServerId
      readonly behind: boolean
    }
  | {
      readonly kind: 'TransferRefused'
      readonly to: ServerId
      readonly why: 'NotLeader' | 'NotAVoter' | 'Itself' | 'UnderWay'
    }
  | { readonly kind: 'TimeoutNowSent'; readonly to: ServerId }
  /** The target received TimeoutNow and is starting an election. */
  | { readonly kind: 'TimeoutNowTaken'; readonly leader: ServerId }
  | {
      readonly kind: 'TimeoutNowIgnored'
      readonly leader: ServerId
      readonly why: 'StaleTerm' | 'Leader' | 'Learner' | 'NotAMember'
    }
  /** The transfer timed out, and the leader accepts commands again. */
  | { readonly kind: 'TransferAbandoned'; readonly to: ServerId }
