import { type LogIndex, logIndex, type Micros, type ServerId, serverId } from '../base/ids.ts'
import type { ExactPosition, StoredPosition } from '../simulation/history/position.ts'
import type { Intervention, MessageId } from '../simulation/model/script.ts'
import type { GoalQuestion } from './goal.ts'

/** The maximum number of steps in one scenario. */
export const MAX_SCENARIO_STEPS = 100
/** The maximum number of options in a multiple-choice question. */
export const MAX_QUESTION_OPTIONS = 9
/** The maximum number of elements that one step can highlight. */
export const MAX_HIGHLIGHT_TARGETS = 50
/** The maximum length of a step's text, question or reply, in UTF-16 code units. */
export const MAX_STEP_TEXT_LENGTH = 1200
/** The maximum length of a step's speaker notes, in UTF-16 code units. */
export const MAX_STEP_NOTES_LENGTH = 2000

/** Stands for "none of them" in an answer that otherwise lists server IDs. */
export const NO_SERVER_ANSWER = 0

/** A server, log entry, link or message that a step highlights while everything else is dimmed. */
export type HighlightTarget =
  | { readonly kind: 'server'; readonly server: ServerId }
  /** An entry in one server's log, or in every log if `server` is `null`. */
  | { readonly kind: 'entry'; readonly server: ServerId | null; readonly index: LogIndex }
  | { readonly kind: 'link'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'message'; readonly message: MessageId }
  /** A message field or server variable in a close-up. `name` is one of `CLOSE_UP_FIELDS`. */
  | { readonly kind: 'field'; readonly name: string }
  /** Like `field`, but the value is hidden until the step's question is answered. */
  | { readonly kind: 'blank'; readonly name: string }
  /** The letter that labels this step's logs in the `stages` close-up, which sets logs side by side like Figure 8. */
  | { readonly kind: 'stage'; readonly name: string }

/** The close-ups that draw Figures 1, 4, 5 and 11 of the paper. They can show any position in any run. */
const FIGURE_IDS = ['state-machines', 'roles', 'terms', 'joint-consensus'] as const
/** One of `FIGURE_IDS`. */
export type FigureId = (typeof FIGURE_IDS)[number]

/** Whether a picture is one of the paper's figures. */
export const isFigureId = (id: string): id is FigureId => FIGURE_IDS.some((figure) => figure === id)

/** The pictures that a step can show in place of the ring, or beside it if the step also shows `ring`. */
export const CLOSE_UP_IDS = [
  'message',
  'variables',
  'storage',
  'snapshot',
  'history',
  'stages',
  ...FIGURE_IDS,
] as const
/** One of `CLOSE_UP_IDS`. */
export type CloseUpId = (typeof CLOSE_UP_IDS)[number]

/** Everything that a step can ask to show. Links store an index into this list, so only append to it. */
export const PICTURE_IDS = ['logs', 'timeline', 'ring', ...CLOSE_UP_IDS] as const
/** One of `PICTURE_IDS`. */
export type PictureId = (typeof PICTURE_IDS)[number]

/** What the user decides in place of a server. Links store an index into this list, so only append to it. */
export const DECISION_KINDS = ['vote', 'append', 'commit', 'reply', 'snapshot'] as const
/** One of `DECISION_KINDS`. */
export type DecisionKind = (typeof DECISION_KINDS)[number]

/** Asks the user to handle the next message from `sender` in place of `server`. See `buildDecisionQuestion`. */
export interface DecisionQuestion {
  readonly kind: 'decide'
  readonly text: string
  readonly server: ServerId
  readonly sender: ServerId
  readonly decision: DecisionKind
  /** The correct answer: what the Raft core does with the message, encoded as a `DecisionAnswer`. */
  readonly right: number
  /** The position just after the server has handled the message. Playback goes there once the answer is revealed. */
  readonly until: ExactPosition
  readonly reply: string
}

/** What the two majorities that the user picks stand for. Links store an index into this list. */
export const MAJORITY_SUBJECTS = ['any', 'entry'] as const

/** Asks the user to pick two majorities, and marks the servers that they share. It has no wrong answer. */
export interface MajoritiesQuestion {
  readonly kind: 'majorities'
  readonly text: string
  /**
   * With `entry`, the first majority stores an entry and the second elects a leader, and the user can then watch a
   * run with these majorities. With `any`, they have no particular roles.
   */
  readonly subject: (typeof MAJORITY_SUBJECTS)[number]
  readonly reply: string
}

/** A question or task for the user. `right` is the correct answer, and `reply` is the feedback shown afterward. */
export type Question =
  | GoalQuestion
  | DecisionQuestion
  | MajoritiesQuestion
  | {
      readonly kind: 'choice'
      readonly text: string
      readonly options: readonly { readonly text: string; readonly reply: string }[]
      /** The index of the correct option, or `null` for an open question. */
      readonly right: number | null
    }
  | {
      readonly kind: 'servers'
      readonly text: string
      readonly right: readonly ServerId[]
      readonly reply: string
    }
  /** Asks which servers can win an election now. The answer is computed by simulating each election. */
  | { readonly kind: 'winners'; readonly text: string; readonly reply: string }
  | { readonly kind: 'number'; readonly text: string; readonly right: number; readonly reply: string }
  /**
   * Asks the user what the action `act`, such as a crash, would change. The runs with and without it are then shown
   * side by side. `until` is the time at which the comparison ends.
   */
  | {
      readonly kind: 'what if'
      readonly text: string
      readonly act: Intervention
      readonly until: Micros
      readonly reply: string
    }

/**
 * One page of a lesson or scenario: a position at which playback pauses, with text, highlights and an optional
 * question.
 */
export interface ScenarioStep extends StoredPosition {
  /** The explanation shown at this step, in the subset of Markdown that `parseMarkup` reads. */
  readonly text: string
  /** What to highlight. */
  readonly targets: readonly HighlightTarget[]
  /** The pictures to show. By default, a step shows the ring. */
  readonly shows: readonly PictureId[]
  readonly question: Question | null
  /** Speaker notes. They are stored in files but not in share URLs. */
  readonly notes: string
}

/** Copies the fields of `ScenarioStep`, dropping any others that the object has, which a scenario cannot store. */
export const pickScenarioStep = ({
  at,
  skip,
  text,
  targets,
  shows,
  question,
  notes,
}: ScenarioStep): ScenarioStep => ({
  at,
  skip,
  text,
  targets,
  shows,
  question,
  notes,
})

/** Builds the targets that highlight the given servers in a step. */
export const highlightServers = (...ids: readonly number[]): readonly HighlightTarget[] =>
  ids.map((id) => ({ kind: 'server', server: serverId(id) }))

/** Builds the targets that highlight a log index on the given servers, or on all servers if none are given. */
export const highlightEntry = (index: number, ...servers: readonly number[]): readonly HighlightTarget[] =>
  servers.length === 0
    ? [{ kind: 'entry', server: null, index: logIndex(index) }]
    : servers.map((id) => ({ kind: 'entry', server: serverId(id), index: logIndex(index) }))
