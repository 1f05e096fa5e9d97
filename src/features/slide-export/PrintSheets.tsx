import { type CSSProperties, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { createQrCode } from '#services/sharing/qr.ts'
import { buildQrCodeUrl } from '#services/sharing/qr-target.ts'
import { useElementSize } from '#ui/hooks/browser.ts'
import { LessonSources } from '#ui/lesson/LessonSources.tsx'
import { MarkupText } from '#ui/lesson/MarkupText.tsx'
import type { Deck, DeckSlide } from './deck.ts'

const SLIDES_PER_SHEET = { one: 1, two: 2, six: 6, notes: 1 } as const
/** How slides are arranged on paper. */
export type PrintLayout = keyof typeof SLIDES_PER_SHEET

/** A deck whose slides have been drawn. */
export interface PrintedDeck extends Deck {
  readonly slides: readonly (DeckSlide & { readonly element: HTMLElement })[]
}

interface Props {
  readonly deck: PrintedDeck
  readonly layout: PrintLayout
  readonly hasAnswers: boolean
}

/** Lays out the title slide and the others on sheets, each of which is one printed page. */
export function PrintSheets({ deck, layout, hasAnswers }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const { width } = useElementSize(box, {})
  const slides = deck.slides
    .filter(({ kind }) => hasAnswers || kind !== 'answer')
    .map(({ index, kind, element }) => {
      // The notes of a question tell the speaker its answer.
      const showsNotes = layout === 'notes' && (hasAnswers || kind === 'plain')
      return (
        <div key={`${index} ${kind}`}>
          <div className="print-slide" ref={(frame) => frame?.replaceChildren(element)} />
          {showsNotes && (
            <p className="print-notes">
              <MarkupText text={deck.lesson.steps[index]?.notes ?? ''} />
            </p>
          )}
        </div>
      )
    })
  const all = [<TitleSlide key="title" deck={deck} />, ...slides]
  const perSheet = SLIDES_PER_SHEET[layout]
  return (
    <div className="print-sheets" ref={box} data-layout={layout} style={{ '--room': width } as CSSProperties}>
      {Array.from({ length: Math.ceil(all.length / perSheet) }, (_, i) => (
        <div key={i} className="print-sheet" data-theme="light">
          {all.slice(i * perSheet, (i + 1) * perSheet)}
        </div>
      ))}
    </div>
  )
}

function TitleSlide({ deck: { lesson, fragment } }: { readonly deck: Deck }) {
  return (
    <div className="print-slide">
      <div className="still-slide print-title">
        <div>
          <h2>{lesson.title}</h2>
          <p>{lesson.description}</p>
          <LessonSources sources={lesson.sources} />
        </div>
        {/* No other device can open a local file. */}
        {location.protocol !== 'file:' && <LessonQrCode to={fragment} />}
      </div>
    </div>
  )
}

/** A QR code that opens the live lesson, or a note on screen if there is no link that fits in one. */
function LessonQrCode({ to }: { readonly to: string | null }) {
  const url = to === null ? '' : buildQrCodeUrl(to)
  const code = url === '' ? null : createQrCode(url)
  if (code === null)
    return (
      <p className="print-no-qr-code">
        {t(/* id: printHasNoQrCode */ 'This is too long for a QR code, so the title slide has none.')}
      </p>
    )
  return (
    <a className="print-qr-code" href={url} style={{ '--modules': code.width } as CSSProperties}>
      <svg
        viewBox={`0 0 ${code.width} ${code.width}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label={t('QR code')}
      >
        <path d={code.path} />
      </svg>
      {t('See it run')}
    </a>
  )
}
