import { useEffect, useState } from 'react'
import { say, sayMissing } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { pictureOf } from './picture.ts'
import { addressOf, loadFont, saveAsPng, saveAsSvg } from './save-picture.ts'
import type { Answered } from './use-answers.ts'

/** The logs as a picture for a sheet or slides, with or without the answers. */
export function SavePicture({ answered }: { answered: Answered | null }) {
  const [font, setFont] = useState<string | null>(null)
  const [colored, setColored] = useState(true)
  const [solved, setSolved] = useState(false)
  useEffect(() => {
    loadFont().then(setFont, sayMissing)
  }, [])
  const picture =
    font === null || answered === null
      ? null
      : pictureOf(answered.board, { colored, solution: solved ? answered.answer : null, font })
  const save = async (way: typeof saveAsPng) => {
    if (picture === null) return
    await way(picture).catch(() => say('The picture could not be made. Try SVG instead.', 'bad'))
  }
  return (
    <section className="board-sheet" aria-label="Picture for a sheet">
      {picture !== null && (
        <img className="board-picture" src={addressOf(picture.svg)} alt="The logs as they will be saved" />
      )}
      <label className="board-choice">
        <input type="checkbox" checked={solved} onChange={() => setSolved(!solved)} /> With the answers
      </label>
      <label className="board-choice">
        <input type="checkbox" checked={!colored} onChange={() => setColored(!colored)} /> Black on white
      </label>
      <span className="board-ways">
        <Button onClick={() => picture && saveAsSvg(picture)}>Save as SVG</Button>
        <Button onClick={() => void save(saveAsPng)}>Save as PNG</Button>
      </span>
    </section>
  )
}
