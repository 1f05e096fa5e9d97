import { type CSSProperties, useRef } from 'react'
import { useElementSize } from '#ui/hooks/browser.ts'
import { MarkupText } from '#ui/lesson/text/MarkupText.tsx'
import { makeAnchorsPublic } from './anchors.ts'
import type { Deck, DeckSlide } from './deck.ts'

const SLIDES_PER_SHEET = { one: 1, two: 2, six: 6, notes: 1 } as const
/** How slides are arranged on paper. */
export type PrintLayout = keyof typeof SLIDES_PER_SHEET

/** A slide that has been drawn. `slide` is `null` for the title slide. */
export interface PrintedSlide {
  readonly slide: DeckSlide | null
  readonly element: HTMLElement
}

/** A deck whose slides have been drawn. */
export interface PrintedDeck extends Deck {
  readonly slides: readonly PrintedSlide[]
}

interface Props {
  readonly deck: PrintedDeck
  readonly layout: PrintLayout
  readonly hasAnswers: boolean
}

/** Lays out the slides on sheets, each of which is one printed page. */
export function PrintSheets({ deck, layout, hasAnswers }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const { width } = useElementSize(box, {})
  const slides = deck.slides
    .filter(({ slide }) => hasAnswers || slide?.kind !== 'answer')
    .map(({ slide, element }) => {
      // The notes of a question tell the speaker its answer.
      const showsNotes = slide !== null && layout === 'notes' && (hasAnswers || slide.kind === 'plain')
      return (
        <div key={`${slide?.index} ${slide?.kind}`}>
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
  return (
    <div className="print-sheets" ref={box} data-layout={layout} style={{ '--room': width } as CSSProperties}>
      {Array.from({ length: Math.ceil(slides.length / perSheet) }, (_, i) => (
        <div key={i} className="print-sheet" data-theme="light">
          {slides.slice(i * perSheet, (i + 1) * perSheet)}
        </div>
      ))}
    </div>
  )
}
