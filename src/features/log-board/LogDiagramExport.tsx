import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { notifyChunkLoadError, showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import FONT from '#ui/fonts/inter.woff2?url'
import { rasterizeToPng, svgToDataUrl } from '#ui/images/svg-image.ts'
import { type LogDiagramSvg, renderLogDiagramSvg } from './board-image.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/** Previews the user's logs as an image, optionally with their analysis, and saves it as SVG or PNG. */
export function LogDiagramExport({ analysis }: { analysis: AnalyzedLogs | null }) {
  const [font, setFont] = useState<string | null>(null)
  const [colored, setColored] = useState(true)
  const [solved, setSolved] = useState(false)
  useEffect(() => {
    loadFontAsBase64().then(setFont, notifyChunkLoadError)
  }, [])
  const image =
    font === null || analysis === null
      ? null
      : renderLogDiagramSvg(analysis.board, { colored, solution: solved ? analysis.result : null, font })
  const save = async (saveAs: typeof saveAsPng) => {
    if (image === null) return
    await saveAs(image).catch(() => showToast(t('The PNG could not be created. Try SVG instead.'), 'bad'))
  }
  return (
    <section className="board-sheet" aria-label={t('Export image')}>
      {image !== null && (
        <img className="board-image" src={svgToDataUrl(image.svg)} alt={t('Preview of the exported image')} />
      )}
      <label className="board-choice">
        <input type="checkbox" checked={solved} onChange={() => setSolved(!solved)} /> {t('Include answers')}
      </label>
      <label className="board-choice">
        <input type="checkbox" checked={!colored} onChange={() => setColored(!colored)} />{' '}
        {t('Black and white')}
      </label>
      <span className="board-actions">
        <Button disabled={image === null} onClick={() => image && saveAsSvg(image)}>
          {t('Save as SVG')}
        </Button>
        <Button disabled={image === null} onClick={() => void save(saveAsPng)}>
          {t('Save as PNG')}
        </Button>
      </span>
    </section>
  )
}

async function loadFontAsBase64(): Promise<string> {
  const bytes = new Uint8Array(await (await fetch(FONT)).arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

const saveAsSvg = ({ svg }: LogDiagramSvg): void => downloadFile('logs.svg', svg, 'image/svg+xml')

/** PNG pixels per SVG unit, high enough for printing. */
const PNG_SCALE = 3

const saveAsPng = async (image: LogDiagramSvg): Promise<void> =>
  downloadFile('logs.png', await rasterizeToPng(image, PNG_SCALE), 'image/png')
