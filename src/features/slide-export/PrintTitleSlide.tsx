import type { CSSProperties } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getLinkReach } from '#services/sharing/public-address.ts'
import { createQrCode } from '#services/sharing/qr.ts'
import { TitleSlide } from '#ui/lesson/layout/TitleSlide.tsx'
import { LessonSources } from '#ui/lesson/step/LessonSources.tsx'
import type { Deck } from './deck.ts'
import { findDeckUrl, getLessonLinkLabel } from './links.ts'
import './print.css'

/**
 * The first slide of a printed lesson. Links cannot be clicked on paper, so it spells out the addresses of the lesson's
 * sources, and has a QR code that opens the lesson.
 */
export function PrintTitleSlide({ deck }: { readonly deck: Deck }) {
  const { lesson, hostedPage } = deck
  // A QR code is useless if the lesson can be opened only on this computer.
  const isReachable = Boolean(hostedPage) || getLinkReach().kind !== 'local'
  return (
    <TitleSlide {...lesson} heading="h2" footnote={<LessonSources sources={lesson.sources} />}>
      {isReachable && <LessonQrCode url={findDeckUrl(deck)} label={getLessonLinkLabel(deck)} />}
    </TitleSlide>
  )
}

/** A QR code that opens the live lesson, or a note on screen if there is no link that fits in one. */
function LessonQrCode({ url, label }: { readonly url: string | null; readonly label: string }) {
  const code = url === null ? null : createQrCode(url)
  if (url === null || code === null)
    return (
      <p className="print-no-qr-code">
        {t(/* id: printHasNoQrCode */ 'This is too long for a QR code, so the title slide has none.')}
      </p>
    )
  // `code.width` counts modules, the small squares of a QR code. The style sheet sizes the code by that count.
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
      {label}
    </a>
  )
}
