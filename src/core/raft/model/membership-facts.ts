import type { LogIndex, Micros, ServerId } from '../../base/ids.ts'
import type { MembershipRefusalReason } from './commands.ts'
import type { Configuration } from './configuration.ts'

/**
 * What a server can report about configuration changes and about new servers catching up (§6, Thesis chapter
 * 4).
 */
export type MembershipFact =
  | {
      readonly kind: 'ConfigurationAppended'
      readonly index: LogIndex
      readonly was: Configuration
      readonly configuration: Configuration
    }
  | {
      readonly kind: 'ConfigurationAdopted'
      readonly index: LogIndex
      readonly was: Configuration
      readonly configuration: Configuration
    }
  | {
      readonly kind: 'ConfigurationRolledBack'
      readonly index: LogIndex
      readonly was: Configuration
      readonly configuration: Configuration
    }
  | {
      readonly kind: 'ChangeHeld'
      /** An earlier change is either `CatchingUp` its new servers, or is `AnotherChange` in the log. */
      readonly why: 'CatchingUp' | 'AnotherChange' | 'NoOwnEntry'
    }
  | { readonly kind: 'ChangeRefused'; readonly why: MembershipRefusalReason }
  | { readonly kind: 'ChangeNeedless' }
  | { readonly kind: 'CatchUpStarted'; readonly learners: readonly ServerId[]; readonly upTo: LogIndex }
  | {
      readonly kind: 'CatchUpRoundDone'
      readonly learners: readonly ServerId[]
      readonly round: number
      readonly took: Micros
      readonly fast: boolean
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
  | { readonly kind: 'TimeoutNowTaken'; readonly leader: ServerId }
  | {
      readonly kind: 'TimeoutNowIgnored'
      readonly leader: ServerId
      readonly why: 'StaleTerm' | 'Leader' | 'Learner' | 'NotAMember'
    }
  | { readonly kind: 'TransferAbandoned'; readonly to: ServerId }
