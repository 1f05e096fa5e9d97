import { useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { ShapeList } from '#ui/pictures/logs/ShapeDrawing.tsx'
import { StaticLogsDrawing } from '#ui/pictures/logs/StaticLogs.tsx'
import { serializeSvgElement } from '#ui/sharing/svg-export/serialize-svg.ts'
import { rasterizeToPng, toSvgImage } from '#ui/sharing/svg-export/svg-image.ts'
import { loadExportFonts } from '#ui/sharing/svg-export/svg-text.ts'
import { layOutBoardImage } from './board-image.ts'
import { CommitSwatch } from './CommitSwatch.tsx'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'

const MARGIN_PX = 16
/** PNG pixels per SVG unit, high enough for printing. */
const PNG_SCALE = 2

/** A dialog that previews the user's logs as an image, optionally with their analysis, and saves it as SVG or PNG. */
export function LogDiagramExport({ analysis }: { analysis: AnalyzedLogs | null }) {
  const preview = useRef<HTMLDivElement>(null)
  const [isColored, setColored] = useState(true)
  const [hasAnswers, setHasAnswers] = useState(false)
  const image = analysis === null ? null : layOutBoardImage(analysis, hasAnswers)
  const save = async (format: 'svg' | 'png') => {
    await loadExportFonts()
    // The file is made from the SVG element of the preview, so the two always match.
    const drawing = preview.current?.firstElementChild
    if (image === null || !drawing) return
    const file = toSvgImage(
      [`<g transform="translate(${MARGIN_PX} ${MARGIN_PX})">${serializeSvgElement(drawing)}</g>`],
      {
        width: image.width + 2 * MARGIN_PX,
        height: image.height + 2 * MARGIN_PX,
        title: t('Logs of {count, plural, one {# server} other {# servers}}', { count: image.rows.length }),
      },
    )
    if (format === 'svg') return downloadFile('logs.svg', file.svg, 'image/svg+xml')
    try {
      downloadFile('logs.png', await rasterizeToPng(file, PNG_SCALE), 'image/png')
    } catch {
      showToast(t('The PNG could not be created. Try SVG instead.'), 'bad')
    }
  }
  return (
    <DialogFrame
      title={t('Export image')}
      shape="small"
      footer={
        <span className="button-row">
          <Button disabled={image === null} onClick={() => void save('svg')}>
            {t('Save as SVG')}
          </Button>
          <Button disabled={image === null} onClick={() => void save('png')}>
            {t('Save as PNG')}
          </Button>
        </span>
      }
    >
      {image !== null && (
        <div
          className="board-image"
          role="img"
          aria-label={t('Preview of the exported image')}
          data-theme={isColored ? 'light' : 'black'}
          translate="no"
          ref={preview}
        >
          <StaticLogsDrawing scene={image}>
            <ShapeList shapes={image.texts} minFontSize={image.minFontSize} />
            {image.swatches.map(({ status, x, y }) => (
              <g key={status} transform={`translate(${x} ${y})`}>
                <CommitSwatch status={status} />
              </g>
            ))}
          </StaticLogsDrawing>
        </div>
      )}
      <label>
        <input type="checkbox" checked={hasAnswers} onChange={() => setHasAnswers(!hasAnswers)} />{' '}
        {t('Include answers')}
      </label>
      <label>
        <input type="checkbox" checked={!isColored} onChange={() => setColored(!isColored)} />{' '}
        {t('Black and white')}
      </label>
    </DialogFrame>
  )
}
