import type { LogIndex, Micros, ServerId } from '../base/ids.ts'
import type { Intervention, MessageId } from '../simulation/script.ts'

export const MAX_TOUR_STEPS = 100
export const MAX_QUESTION_OPTIONS = 9
export const MAX_HIGHLIGHT_TARGETS = 50
/** In UTF-16 units. */
export const MAX_STEP_TEXT_LENGTH = 600
export const MAX_STEP_NOTES_LENGTH = 2000

/** What a stop speaks of: it is ringed where it shows, and the rest steps back. */
export type HighlightTarget =
  | { readonly kind: 'server'; readonly server: ServerId }
  /** An entry of one server's log, or of every log that has it. */
  | { readonly kind: 'entry'; readonly server: ServerId | null; readonly index: LogIndex }
  | { readonly kind: 'link'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'message'; readonly message: MessageId }

/** What a stop shows beside the ring of servers. */
export type TourPanelId = 'logs' | 'timeline' | 'clients'

/** A question, asked before the answer can be seen. */
export type TourQuestion =
  | {
      readonly kind: 'choice'
      readonly text: string
      readonly options: readonly { readonly text: string; readonly reply: string }[]
      /** Which option is right; `null` where the answer stays open. */
      readonly right: number | null
    }
  | {
      readonly kind: 'servers'
      readonly text: string
      readonly right: readonly ServerId[]
      readonly reply: string
    }
  /** Who can win an election now? The cluster answers: each server starts one in a future of its own. */
  | { readonly kind: 'winners'; readonly text: string; readonly reply: string }
  | { readonly kind: 'number'; readonly text: string; readonly right: number; readonly reply: string }
  /** What if this were done now? A second run beside this one shows it, up to a time. */
  | {
      readonly kind: 'what if'
      readonly text: string
      readonly act: Intervention
      readonly until: Micros
      readonly reply: string
    }
  /** Something for the viewer to do; the script does it as soon as they have. */
  | {
      readonly kind: 'do'
      readonly text: string
      /** What the button says. */
      readonly button: string
      /** The server to click instead; `null` where only the button does it. */
      readonly server: ServerId | null
    }

/** A moment of a scenario to rest at: what to say of it, what to look at, and perhaps a question. */
export interface TourStep {
  readonly at: Micros
  /** How many of the events at exactly `at` are over; `null` for all of them. */
  readonly skip: number | null
  /** Plain text; `**what matters**` is strong. */
  readonly text: string
  readonly targets: readonly HighlightTarget[]
  readonly shows: readonly TourPanelId[]
  readonly question: TourQuestion | null
  /** What only the speaker sees. Files have it, links do not. */
  readonly notes: string
}
