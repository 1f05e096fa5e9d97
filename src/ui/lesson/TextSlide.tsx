import { useRef } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { useShrinkTextToFit } from '../hooks/use-shrink-text-to-fit.ts'
import { MarkupText } from './MarkupText.tsx'
import './text-slide.css'

/** The style sheet also sets a smallest size in pixels. */
const MIN_TEXT_SCALE = 0.5

/** The picture of a text step: its title and its text, as large as the room allows. A title alone is centered. */
export function TextSlide({ step: { title, text } }: { readonly step: Pick<LessonStep, 'title' | 'text'> }) {
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box, MIN_TEXT_SCALE)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: A long text scrolls.
    <div className="text-slide" ref={box} tabIndex={0}>
      <div data-title-only={text.trim() === '' || undefined}>
        {title !== '' && <h2>{title}</h2>}
        <p>
          <MarkupText text={text} />
        </p>
      </div>
    </div>
  )
}
