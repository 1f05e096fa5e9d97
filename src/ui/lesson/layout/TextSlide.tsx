import { type PointerEvent, useRef } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { parseTextBlocks } from '#content/narration/text-blocks.ts'
import { useShrinkTextToFit } from '../../components/hooks/use-shrink-text-to-fit.ts'
import { LessonImageView } from '../text/LessonImageView.tsx'
import { MarkupText } from '../text/MarkupText.tsx'
import './text-slide.css'

/** The smallest factor by which a long text shrinks to fit. The style sheet also sets a smallest size in pixels. */
const MIN_TEXT_SCALE = 0.5
/** The most characters that go below an image. A longer paragraph would take too much of the image's height. */
const MAX_CAPTION_LENGTH = 160

interface Props {
  readonly step: Pick<LessonStep, 'title' | 'text' | 'image'>
  /** Called on a click or tap. Everything around the image counts as the text. */
  readonly onPartClick?: ((part: 'text' | 'image') => void) | undefined
}

/**
 * Shows a step of a lesson that has no cluster: its title, its text and any image, as large as the space allows. A
 * title alone is centered. A short paragraph goes below the image, and any other text beside it.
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

/** Whether a text is at most one short paragraph, and so fits below an image. */
function isCaption(text: string): boolean {
  const blocks = parseTextBlocks(text)
  const isPlainParagraph = blocks.length <= 1 && blocks.every(({ kind }) => kind === 'paragraph')
  return isPlainParagraph && text.length <= MAX_CAPTION_LENGTH
}
