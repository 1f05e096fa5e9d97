import { useEffect, useState } from 'react'
import { notifyChunkLoadError, showToast } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { renderBoardImage } from './picture.ts'
import { loadFontAsBase64, saveAsPng, saveAsSvg, svgDataUrl } from './save-picture.ts'
import type { AnalyzedBoard } from './use-answers.ts'

/** Previews the logs as an image, with or without the answers, and downloads it as SVG or PNG. */
export function BoardImageExport({ analysis }: { analysis: AnalyzedBoard | null }) {
  const [font, setFont] = useState<string | null>(null)
  const [colored, setColored] = useState(true)
  const [solved, setSolved] = useState(false)
  useEffect(() => {
    loadFontAsBase64().then(setFont, notifyChunkLoadError)
  }, [])
  const image =
    font === null || analysis === null
      ? null
      : renderBoardImage(analysis.board, { colored, solution: solved ? analysis.answer : null, font })
  const save = async (saveAs: typeof saveAsPng) => {
    if (image === null) return
    await saveAs(image).catch(() => showToast('The picture could not be made. Try SVG instead.', 'bad'))
  }
  return (
    <section className="board-sheet" aria-label="Picture for a sheet">
      {image !== null && (
        <img className="board-image" src={svgDataUrl(image.svg)} alt="The logs as they will be saved" />
      )}
      <label className="board-choice">
        <input type="checkbox" checked={solved} onChange={() => setSolved(!solved)} /> With the answers
      </label>
      <label className="board-choice">
        <input type="checkbox" checked={!colored} onChange={() => setColored(!colored)} /> Black on white
      </label>
      <span className="board-actions">
        <Button onClick={() => image && saveAsSvg(image)}>Save as SVG</Button>
        <Button onClick={() => void save(saveAsPng)}>Save as PNG</Button>
      </span>
    </section>
  )
}
