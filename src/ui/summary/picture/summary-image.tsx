// Turns a summary into a standalone SVG image.

import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { trackWork } from '#engine/client/pending-work.ts'
import { addOffscreenContainer, type ExportImageTheme } from '../../sharing/svg-export/offscreen.ts'
import { serializeSvgElement } from '../../sharing/svg-export/serialize-svg.ts'
import { type SvgImage, toSvgImage } from '../../sharing/svg-export/svg-image.ts'
import { getTextWeight, loadExportFonts, measureTextInEms } from '../../sharing/svg-export/svg-text.ts'
import { PanelPicture } from './PanelPicture.tsx'
import { layOutSheet, SHEET_FONT_SIZE, type SheetContents } from './summary-sheet.ts'

/**
 * Returns the most recently rendered image, and whether the one for these arguments is still to come. A failure is
 * thrown to the nearest error boundary.
 */
export function useSummaryImage(
  {
    summary,
    title,
    note,
  }: Omit<SheetContents, 'summary'> & { readonly summary: SheetContents['summary'] | null },
  theme: ExportImageTheme,
): { image: SvgImage | null; isOutdated: boolean } {
  const inputs = [summary, title, note, theme]
  const [last, setLast] = useState<{ image: SvgImage; inputs: typeof inputs } | null>(null)
  useEffect(() => {
    if (summary === null) return
    let isCanceled = false
    const render = async () => {
      await loadExportFonts()
      if (isCanceled) return
      const image = renderSummaryImage({ summary, title, note }, theme)
      setLast({ image, inputs: [summary, title, note, theme] })
    }
    trackWork(render()).catch((error) =>
      setLast(() => {
        throw error
      }),
    )
    return () => {
      isCanceled = true
    }
  }, [summary, title, note, theme])
  return { image: last?.image ?? null, isOutdated: !last?.inputs.every((input, i) => input === inputs[i]) }
}

/** It renders with `flushSync`, so do not call it from a React effect or during rendering. */
function renderSummaryImage(contents: SheetContents, theme: ExportImageTheme): SvgImage {
  const container = addOffscreenContainer(theme)
  const root = createRoot(container)
  try {
    const style = getComputedStyle(container)
    const sheet = layOutSheet(contents, measureTextInEms(style.fontFamily))
    flushSync(() => root.render(<SheetDrawing {...sheet} />))
    return toSvgImage([...container.children].map(serializeSvgElement), {
      width: sheet.width,
      height: sheet.height,
      title: contents.title,
      background: style.getPropertyValue('--bg'),
    })
  } finally {
    root.unmount()
    container.remove()
  }
}

const CARD_RADIUS_PX = 10
const CARD_BORDERS = {
  plain: { stroke: 'var(--line-strong)', strokeWidth: 1 },
  violation: { stroke: 'var(--bad)', strokeWidth: 3 },
} as const

const SheetDrawing = ({ cards, texts }: ReturnType<typeof layOutSheet>) => (
  <svg aria-hidden="true">
    {cards.map(({ panel, box, picture }, i) => (
      <g key={i}>
        <rect
          {...box}
          rx={CARD_RADIUS_PX}
          style={{ fill: 'var(--surface)', ...CARD_BORDERS[panel.hasViolation ? 'violation' : 'plain'] }}
        />
        <g transform={`translate(${picture.x} ${picture.y})`}>
          <PanelPicture panel={panel} fontSize={SHEET_FONT_SIZE} maxWidth={picture.width} />
        </g>
      </g>
    ))}
    {texts.map(({ text, isBold, x, y, fontSize, color }, i) => (
      <text key={i} x={x} y={y} style={{ fontSize, fontWeight: getTextWeight(isBold), fill: color }}>
        {text}
      </text>
    ))}
  </svg>
)
