import { type CSSProperties, useRef } from 'react'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { MarkupText } from '#ui/lesson/text/MarkupText.tsx'
import { makeAnchorsPublic } from './anchors.ts'
import type { Deck, DeckSlide } from './deck.ts'
import './print.css'

const SLIDES_PER_SHEET = { one: 1, two: 2, six: 6, notes: 1 } as const
/** How slides are arranged on paper. */
export type PrintLayout = keyof typeof SLIDES_PER_SHEET

/** A slide that has been drawn as `element`. `slide` identifies it in the lesson, and is `null` for the title slide. */
export interface PrintedSlide {
  readonly slide: DeckSlide | null
  readonly element: HTMLElement
}

/** A lesson whose slides have been drawn. */
export interface PrintedDeck extends Deck {
  readonly slides: readonly PrintedSlide[]
}

interface Props {
  readonly deck: PrintedDeck
  readonly layout: PrintLayout
  /** A question has two slides, one that asks and one that answers. This says whether to print the second. */
  readonly hasAnswers: boolean
}

/** Lays out the slides on sheets, each of which is one printed page. On screen, the sheets are the print preview. */
export function PrintSheets({ deck, layout, hasAnswers }: Props) {
  const box = useRef<HTMLDivElement>(null)
  // The style sheet gets this width as `--room`, and scales the preview to fit it.
  const { width } = useElementSize(box, {})
  const slides = deck.slides
    .filter(({ slide }) => hasAnswers || slide?.kind !== 'answer')
    .map(({ slide, element }, i) => {
      // A question's speaker notes give away its answer, so they are printed only if the answers are.
      const showsNotes = slide !== null && layout === 'notes' && (hasAnswers || slide.kind === 'plain')
      return (
        <div key={i}>
          <div className="print-slide" ref={(frame) => frame?.replaceChildren(element)} />
          {showsNotes && (
            <p className="print-notes" ref={(notes) => void (notes && makeAnchorsPublic(notes))}>
              <MarkupText text={deck.lesson.steps[slide.index]?.notes ?? ''} />
            </p>
          )}
        </div>
      )
    })
  const perSheet = SLIDES_PER_SHEET[layout]
  const sheets = Array.from({ length: Math.ceil(slides.length / perSheet) }, (_, i) =>
    slides.slice(i * perSheet, (i + 1) * perSheet),
  )
  return (
    <div className="print-sheets" ref={box} data-layout={layout} style={{ '--room': width } as CSSProperties}>
      {sheets.map((sheet, i) => (
        <div key={i} className="print-sheet" data-theme="light">
          {sheet}
        </div>
      ))}
    </div>
  )
}
