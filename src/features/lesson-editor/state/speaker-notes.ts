import type { LessonStep } from '#content/lessons/lesson.ts'
import { formatCitation } from '#content/narration/paper-sections.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { RunSlide } from './rest-slides.ts'

/**
 * Returns the steps of a deck, each with its answer to "Why?" at the top of its notes. A reason that comes up again gets
 * only its rule, and the title of the slide that has the argument.
 */
export const addSpeakerNotes = (deck: readonly RunSlide[]): LessonStep[] =>
  deck.map(({ step, answer }, i) => {
    if (answer === null) return step
    const { id, caveat, title, citation, text } = answer
    const earlier = deck.slice(0, i).find((slide) => slide.answer?.id === id)
    const rule = joinSentences(caveat ?? '', title, citation ? `(${formatCitation(citation)})` : '')
    const reason = earlier
      ? t('The reason is in the notes of “{title}”.', { title: earlier.step.title })
      : text
    return { ...step, notes: `${rule}\n${reason}\n\n${step.notes}`.trim() }
  })
