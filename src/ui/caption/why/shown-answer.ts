// Chooses what "Why?" says at a moment: the caption's answer, the subject's, or both.

import { formatClaim } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import { explainSubject, isCaptionAbout, type SubjectAnswer } from '#narrator/about/explain-subject.ts'
import { type Answer, explainCaption } from '#narrator/explain-caption.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { getWhyStore } from '#services/actions/why.ts'
import { getRunSource } from '../use-caption.ts'
import { formatCommandRows } from './command-rows.ts'
import { getFoundFutures } from './entry-futures.ts'

export interface ShownAnswers {
  /** `null` if Raft has no part in the caption, or if the user asks about something else. */
  readonly caption: Answer | null
  readonly subject: SubjectAnswer | null
}

/** @param named The reason of the lesson's step that is shown in place of the caption. */
export function findShownAnswers(run: Run, moment: PlaybackMoment, named?: ReasonId): ShownAnswers {
  const { subject: asked } = getWhyStore(run).getState()
  const { capabilities } = run
  const plain = asked && explainSubject(moment, asked, capabilities)
  const found = plain?.uncommitted && getFoundFutures(run, moment, plain.uncommitted)
  const futures = found && { overwriter: found.loss?.leader ?? null, canCommit: found.commit !== null }
  const subject = asked && futures ? explainSubject(moment, asked, capabilities, futures) : plain
  // The caption's answer would come first, and push a client's unanswered commands down.
  const standsAlone =
    asked !== null &&
    subject !== null &&
    (named !== undefined || subject.rows.length > 0 || !isCaptionAbout(moment, asked))
  return { subject, caption: standsAlone ? null : explainShownCaption(run, moment, named) }
}

export function explainShownCaption(run: Run, moment: PlaybackMoment, named?: ReasonId): Answer | null {
  const subject = findCaptionSubject(moment)
  return explainCaption(
    moment,
    subject ? getRunSource(run, subject) : { capabilities: run.capabilities },
    named,
  )
}

/** Returns the answer as plain text, or `null` if there is none. With a subject, it is only about that. */
export function getAnswerText(run: Run, moment: PlaybackMoment): { headline: string; text: string } | null {
  const { caption, subject } = findShownAnswers(run, moment)
  if (subject !== null) {
    const [headline = '', ...sentences] = subject.claims.map(formatClaim)
    const rows = formatCommandRows(subject.rows).map(({ commands: command, state }) =>
      t('{command}: {state}.', { command, state }),
    )
    return { headline, text: joinSentences(...rows, ...sentences) }
  }
  if (caption === null) return null
  const { argument, blame = '', caveat, text } = caption
  const sentences = argument ? argument.claims.map(formatClaim) : [caveat ?? '', text]
  return { headline: (argument?.heading ?? caption).title, text: joinSentences(blame, ...sentences) }
}
