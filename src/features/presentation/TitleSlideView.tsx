import type { TitleSlide } from '#services/lectures/title-slide.ts'
import { ClusterThumbnail } from '#ui/course/ClusterThumbnail.tsx'
import { usePresentationZoom } from '#ui/presentation/hooks.ts'
import './title-slide.css'

/** The first slide of a lecture in present mode. */
export function TitleSlideView({ slide: { title, about } }: { slide: TitleSlide }) {
  usePresentationZoom()
  return (
    <main className="title-slide">
      <div>
        <h1>{title}</h1>
        {about !== '' && <p>{about}</p>}
      </div>
      <ClusterThumbnail notation="L1 f1 f1 f1 f1" />
    </main>
  )
}
