import type { Lesson } from '#content/lessons/lesson.ts'
import { ClusterThumbnail } from '#ui/course/ClusterThumbnail.tsx'
import './title-slide.css'

/** The first or last slide of a lesson in present mode. */
export function TitleSlideView({ title, description }: Pick<Lesson, 'title' | 'description'>) {
  return (
    <div className="title-slide">
      <div>
        <h1>{title}</h1>
        {description !== '' && <p>{description}</p>}
      </div>
      <ClusterThumbnail notation="L1 f1 f1 f1 f1" />
    </div>
  )
}
