import { type PointerEvent, useRef } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { parseTextBlocks } from '#content/narration/text-blocks.ts'
import { useShrinkTextToFit } from '../../hooks/use-shrink-text-to-fit.ts'
import { LessonImageView } from '../text/LessonImageView.tsx'
import { MarkupText } from '../text/MarkupText.tsx'
import './text-slide.css'

/** The style sheet also sets a smallest size in pixels. */
const MIN_TEXT_SCALE = 0.5
/** A longer paragraph would take too much of an image's height, in characters. */
const MAX_CAPTION_LENGTH = 160

interface Props {
  readonly step: Pick<LessonStep, 'title' | 'text' | 'image'>
  /** Called on a click or tap. Everything around the image counts as the text. */
  readonly onPartClick?: ((part: 'text' | 'image') => void) | undefined
}

/**
 * The picture of a text step: its title, its text and any image, as large as the room allows. A title alone is
 * centered. A short paragraph goes below the image, and any other text beside it.
 */
export function TextSlide({ step, onPartClick }: Props) {
  const { title, text, image } = step
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box, MIN_TEXT_SCALE)
  const reportClick = ({ target }: PointerEvent) =>
    onPartClick?.(target instanceof HTMLImageElement ? 'image' : 'text')
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: A long text scrolls.
    <div className="text-slide" ref={box} tabIndex={0} onPointerUp={reportClick}>
      <div
        data-title-only={(text.trim() === '' && !image) || undefined}
        data-image={image && (isCaption(text) ? 'above' : 'beside')}
      >
        {title !== '' && <h2>{title}</h2>}
        {image && <LessonImageView image={image} />}
        <p>
          <MarkupText text={text} />
        </p>
      </div>
    </div>
  )
}

function isCaption(text: string): boolean {
  const [first, second] = parseTextBlocks(text)
  return (
    text.length <= MAX_CAPTION_LENGTH && second === undefined && (first?.kind ?? 'paragraph') === 'paragraph'
  )
}
