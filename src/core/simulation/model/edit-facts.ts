import type { LogIndex, Micros, NodeId, ServerId } from '../../base/ids.ts'
import type { RemovedEntries } from '../../raft/model/log.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { EditableVariable, MessageField } from './edit.ts'

/** Reports an edit. `isTolerated` is false if Raft's safety guarantees may no longer hold after it. */
export type EditFact = { readonly isTolerated: boolean } & (
  | {
      readonly kind: 'VariableEdited'
      readonly server: ServerId
      readonly name: EditableVariable
      /** The follower, if the variable is nextIndex or matchIndex. */
      readonly peer?: ServerId
      /** The old value. Like the new `value`, it is `null` only for a votedFor that holds no vote. */
      readonly before: number | null
      readonly value: number | null
      /** Set if a change of term ended the server's leadership. */
      readonly wasLeader?: true
    }
  /** The log changed from index `first` on, and now ends at `lastIndex`. */
  | (RemovedEntries & {
      readonly kind: 'LogEdited'
      readonly server: ServerId
      readonly first: LogIndex
      readonly lastIndex: LogIndex
      /** Whether commitIndex and the state machine went back to before `first`. */
      readonly isRolledBack: boolean
    })
  /** The election timer was set to expire in `remaining` µs. */
  | {
      readonly kind: 'TimerEdited'
      readonly server: ServerId
      readonly remaining: Micros
      /** Set if it would have run out in that very microsecond, which is when a plan turns a timer back. */
      readonly wasDue?: true
    }
  /** For the field `entries`, `before` and `value` are numbers of entries. */
  | {
      readonly kind: 'MessageEdited'
      readonly from: NodeId
      readonly to: NodeId
      readonly message: MessageKind
      readonly field: MessageField | 'entries'
      readonly before: number | boolean
      readonly value: number | boolean
    }
)

/** Why an edit had no effect, apart from the reasons that it shares with other actions, such as crashes. */
export type EditNoEffectReason =
  /** The new value equals the old one. */
  | { readonly kind: 'SameValue' }
  /** A crashed server has only its persistent state. */
  | { readonly kind: 'NoVolatileState'; readonly server: ServerId }
  /** Only a leader has nextIndex and matchIndex. */
  | { readonly kind: 'NoLeaderState'; readonly server: ServerId }
  | { readonly kind: 'NotAPeer'; readonly server: ServerId; readonly peer: ServerId }
  | { readonly kind: 'NoElectionTimer'; readonly server: ServerId }
  /** The edit needs the log to reach `index`, but it ends at `lastIndex`. */
  | {
      readonly kind: 'PastEndOfLog'
      readonly server: ServerId
      readonly index: LogIndex
      readonly lastIndex: LogIndex
    }
  /** The edit reaches into the snapshot, which ends at `lastIndex`. */
  | { readonly kind: 'InSnapshot'; readonly server: ServerId; readonly lastIndex: LogIndex }
  | {
      readonly kind: 'NoSuchField'
      readonly from: NodeId
      readonly message: MessageKind
      readonly field: MessageField | 'entries'
    }
