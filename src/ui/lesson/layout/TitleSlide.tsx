import { type ReactNode, useRef } from 'react'
import type { TitleSlideFields } from '#content/lessons/lesson.ts'
import { useShrinkTextToFit } from '../../components/hooks/use-shrink-text-to-fit.ts'
import { ClusterThumbnail } from '../../pictures/ClusterThumbnail.tsx'
import { LessonImageView } from '../text/LessonImageView.tsx'
import './title-slide.css'

/** The smallest factor by which long text shrinks to fit. */
const MIN_TEXT_SCALE = 0.5
/** A leader and four followers in term 1. The style sheet hides this drawing if the lesson's own image is shown. */
const DEFAULT_CLUSTER = 'L1 f1 f1 f1 f1'

interface Props extends TitleSlideFields {
  /** The element for the title. It is the page's heading in present mode. */
  readonly heading?: 'h1' | 'h2'
  /** Shown below the lines of text. */
  readonly footnote?: ReactNode
  /** Called on a click or tap on one of the lines. */
  readonly onLineClick?: (line: 'title' | 'description' | 'author' | 'course') => void
  /** Shown below the picture. */
  readonly children?: ReactNode
}

/** The first or last slide of a lesson. It fills its container, which must give it a size, and scales with it. */
export function TitleSlide(props: Props) {
  const {
    title,
    description,
    author,
    course,
    image,
    heading: Heading = 'h1',
    footnote,
    onLineClick,
    children,
  } = props
  const textBox = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(textBox, MIN_TEXT_SCALE)
  return (
    <div className="title-slide">
      <div className="title-slide-layout">
        <div className="title-slide-words" ref={textBox}>
          <Heading className="title-slide-title" onPointerUp={() => onLineClick?.('title')}>
            {title}
          </Heading>
          {description && (
            <p className="title-slide-description" onPointerUp={() => onLineClick?.('description')}>
              {description}
            </p>
          )}
          {author && (
            <p className="title-slide-author" onPointerUp={() => onLineClick?.('author')}>
              {author}
            </p>
          )}
          {course && (
            <p className="title-slide-course" onPointerUp={() => onLineClick?.('course')}>
              {course}
            </p>
          )}
          {footnote}
        </div>
        <div className="title-slide-picture">
          {image && <LessonImageView image={image} isOptional />}
          <ClusterThumbnail notation={DEFAULT_CLUSTER} />
          {children}
        </div>
      </div>
    </div>
  )
}
