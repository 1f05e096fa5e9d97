import { ImageOff } from 'lucide-react'
import { type CSSProperties, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { LessonImage } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { imageStore, loadImage } from '#services/lessons/images.ts'
import './lesson-image.css'

interface Props {
  readonly image: LessonImage
  /** Whether the image only decorates, so that nothing needs to take its place if it is missing. */
  readonly isOptional?: boolean
}

/**
 * Shows a lesson's image as large as its container allows or, if it is missing or damaged, its description. The key
 * makes another image start with fresh state.
 */
export const LessonImageView = (props: Props) => <LoadedImage key={props.image.id} {...props} />

function LoadedImage({ image: { id, alt }, isOptional = false }: Props) {
  // `url` is undefined while the image's data loads, and `null` if this browser does not have it.
  const url = useStore(imageStore, (urls) => urls[id])
  // This is undefined until the browser has decoded the image, or has failed to.
  const [aspectRatio, setAspectRatio] = useState<number | 'damaged'>()
  useEffect(() => void loadImage(id), [id])
  if (url === null || aspectRatio === 'damaged')
    return isOptional ? null : (
      <div className="lesson-image-missing">
        <ImageOff aria-hidden="true" />
        <span>{alt}</span>
        <small>
          {url === null
            ? t(/* id: imageMissing */ 'This image is only in the lesson’s file.')
            : t(/* id: imageDamaged */ 'This image is damaged.')}
        </small>
      </div>
    )
  return (
    <div className="lesson-image-box" aria-busy={aspectRatio === undefined}>
      {url !== undefined && (
        <img
          className="lesson-image"
          src={url}
          alt={alt}
          draggable={false}
          style={{ '--aspect-ratio': aspectRatio } as CSSProperties}
          onLoad={({ currentTarget }) =>
            setAspectRatio(currentTarget.naturalWidth / currentTarget.naturalHeight)
          }
          onError={() => setAspectRatio('damaged')}
        />
      )}
    </div>
  )
}
