import type { LessonStep } from '#content/lessons/lesson.ts'
import { MarkupText } from './MarkupText.tsx'
import './text-slide.css'

/** The picture of a text step: its title and its text, as large as the room allows. A title alone is centered. */
export const TextSlide = ({ step: { title, text } }: { readonly step: LessonStep }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: A long text scrolls.
  <div className="text-slide" tabIndex={0}>
    <div data-title-only={text.trim() === '' || undefined}>
      {title !== '' && <h2>{title}</h2>}
      <p>
        <MarkupText text={text} />
      </p>
    </div>
  </div>
)
