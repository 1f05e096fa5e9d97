import type { ClientId, LogIndex, ServerId, Term } from '../base/ids.ts'
import type { MessageId } from '../simulation/model/script.ts'

/** What the user has pointed at, and *Why?* is about. It names the thing, and so holds at every position of a run. */
export type WhySubject =
  /**
   * A place in one server's log. `term` names the entry that is meant, which that server may have deleted or may not
   * have yet. Without it, the subject is whichever entry the server has or lacks there.
   */
  | { readonly kind: 'entry'; readonly server: ServerId; readonly index: LogIndex; readonly term?: Term }
  | { readonly kind: 'server'; readonly server: ServerId; readonly part?: 'stateMachine' }
  /** A message, which may have arrived or been lost. */
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'client'; readonly client: ClientId }

/** The questions of *Ask*: who can win an election, and whether the cluster can make progress. Links store an index. */
export const ASK_QUESTIONS = ['winners', 'progress'] as const

/** One of `ASK_QUESTIONS`. */
export type AskQuestion = (typeof ASK_QUESTIONS)[number]

/**
 * The answers that are on screen, as a link, a file or saved work holds them in its `view`, such as
 * `"why": { "kind": "client", "client": 11 }` for C1. A scenario with one opens paused, with that answer showing. A
 * `selection` alone opens no answer, and a lesson's link holds none.
 */
export interface OpenAnswers {
  /** What *Why?* is about, if it is open. */
  readonly why?: WhySubject | { readonly kind: 'caption' }
  /** The question that is expanded in *Ask*. An embed, a comparison and a step with an open question ignore it. */
  readonly ask?: AskQuestion
}
