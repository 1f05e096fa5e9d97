// The band below an exported picture, which holds the page's caption.

import { currentLeader } from '#analysis/queries/cluster.ts'
import { joinSentences } from '#core/i18n/join.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import { buildCaptionText, type CaptionText } from '#narrator/caption-text.ts'
import { chooseOpening, formatOpening } from '#narrator/opening.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { getRunSource } from '#ui/caption/use-caption.ts'
import type { Box, Size } from '#ui/pictures/common/geometry.ts'
import { formatSvgColorAttributes } from '#ui/sharing/svg-export/svg-attributes.ts'
import { getTextWeight, measureTextInEms, renderTextAsSvg } from '#ui/sharing/svg-export/svg-text.ts'
import { type MeasureText, wrapText } from '#ui/sharing/svg-export/wrap-text.ts'

export type ExportCaption = Pick<CaptionText, 'headline' | 'detail'>

/** Returns the caption that the page shows at a moment, without any advice. */
export function getExportCaption(run: Run, moment: PlaybackMoment): ExportCaption {
  const subject = findCaptionSubject(moment)
  if (subject === null) {
    const { servers } = moment.frame
    const opening = chooseOpening(servers.length, currentLeader(servers)?.id)
    return { headline: run.capabilities.isStateKnown ? formatOpening(opening) : '', detail: '' }
  }
  const text = buildCaptionText(subject, moment, { ...getRunSource(run, subject), omitsAdvice: true })
  return { headline: text.headline, detail: text.idleDetail ?? text.detail }
}

export const CAPTION_BAND_HEIGHT_PX = 92
/** The band of the answer to "Why?" has room for four lines. */
export const ANSWER_BAND_HEIGHT_PX = 148
const PADDING_PX = { x: 28, y: 10 }
/** Two lines of this size fit in the band. */
const FONT_SIZE_PX = 24

/** Returns the band's SVG markup. `theme` is the computed style from which it takes its colors and font. */
export function renderCaptionBand(caption: ExportCaption, band: Box, theme: CSSStyleDeclaration): string {
  const { fontSize, pieces } = layOutCaption(
    caption,
    { width: band.width - 2 * PADDING_PX.x, height: band.height - 2 * PADDING_PX.y },
    measureTextInEms(theme.fontFamily),
  )
  const texts = pieces.map(({ text, isBold, x, y }) =>
    renderTextAsSvg({
      text,
      family: theme.fontFamily,
      weight: getTextWeight(isBold),
      size: fontSize,
      x: PADDING_PX.x + x,
      y: PADDING_PX.y + y,
      anchor: 'start',
      fill: theme.getPropertyValue(isBold ? '--ink' : '--ink-2'),
    }),
  )
  const rule = `<rect width="${band.width}" height="1"${formatSvgColorAttributes('fill', theme.getPropertyValue('--line'))}/>`
  return `<g transform="translate(${band.x} ${band.y})">${rule}${texts.join('')}</g>`
}

/**
 * Wraps a caption, and centers it vertically in `area`. A caption that does not fit gets a smaller font.
 * Each piece's `x` and `y` are the start of its baseline, in pixels.
 */
export function layOutCaption({ headline, detail }: ExportCaption, area: Size, measure: MeasureText) {
  const parts = [
    { text: headline, strong: true },
    { text: joinSentences(headline, detail).slice(headline.length) },
  ]
  for (let fontSize = FONT_SIZE_PX; ; fontSize *= 0.95) {
    const { pieces, widthEm, heightEm } = wrapText(parts, area.width / fontSize, measure)
    if (widthEm * fontSize > area.width || heightEm * fontSize > area.height) continue
    const top = (area.height - heightEm * fontSize) / 2
    return {
      fontSize,
      pieces: pieces.map(({ x, y, ...piece }) => ({ ...piece, x: x * fontSize, y: top + y * fontSize })),
    }
  }
}
