import type { Lesson } from '#content/lessons/lesson.ts'
import { ClusterThumbnail } from '#ui/course/ClusterThumbnail.tsx'
import './title-slide.css'

/** The first slide of a lesson in present mode. */
export function TitleSlideView({ lesson: { title, description } }: { lesson: Lesson }) {
  return (
    <main className="title-slide">
      <div>
        <h1>{title}</h1>
        {description !== '' && <p>{description}</p>}
      </div>
      <ClusterThumbnail notation="L1 f1 f1 f1 f1" />
    </main>
  )
}
