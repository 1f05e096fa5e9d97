import { MAX_IMAGE_URL_LENGTH } from '#content/lessons/image-text.ts'
import { t } from '#core/i18n/translate.ts'
import { readAsDataUrl } from '#services/persistence/files.ts'
import { isAnimated, toLightSvg } from './image-formats.ts'

const MAX_FILE_MB = 30
const MAX_MEGAPIXELS = 120
/** The width of a full-HD projector. */
const MAX_SIDE_PX = 1920
/** A PNG that is longer than this as a data URL is most likely a photo, which JPEG suits better. */
const MAX_PNG_URL_LENGTH = 400_000
const JPEG_QUALITY = 0.85
/** By how much an image that is still too large is scaled down at each attempt. */
const SHRINK_FACTOR = 0.75

/** Whether the user meant a file as a picture, even if it is in a format that browsers do not know. */
export const isPictureFile = ({ type, name }: File): boolean =>
  type.startsWith('image/') || /\.(png|jpe?g|gif|webp|svg|hei[cf]|tiff?|[ew]mf|eps|pdf)$/i.test(name)

/**
 * The data URL of a PNG, JPEG or GIF that fits in a lesson, or a sentence that says why there is none. `notice` says
 * what the image has lost, and is usually empty.
 */
export type ImportedImage = { readonly url: string; readonly notice: string } | { readonly error: string }

/**
 * Reads an image in any format that the browser can show. Never rejects.
 *
 * The image is redrawn on a canvas, which scales it down, turns it upright, and leaves out its metadata and any scripts
 * that an SVG file may have.
 */
export async function importImage(file: File): Promise<ImportedImage> {
  const tooLarge = t(
    /* id: imageTooLarge */ '“{name}” is too large. An image can have up to {size} MB and {megapixels} megapixels.',
    { name: file.name, size: MAX_FILE_MB, megapixels: MAX_MEGAPIXELS },
  )
  if (file.size > MAX_FILE_MB * 1e6) return { error: tooLarge }
  try {
    const original = await readAsDataUrl(file)
    const bytes = atob(original.slice(original.indexOf(',') + 1))
    const isVector = file.type === SVG_TYPE
    // Slides always show an image on white, so an SVG must not use its dark-mode colors.
    const image = await loadImageElement(
      isVector ? `data:${SVG_TYPE};base64,${btoa(toLightSvg(bytes))}` : original,
    )
    if (image.naturalWidth * image.naturalHeight > MAX_MEGAPIXELS * 1e6) return { error: tooLarge }
    // Keep a GIF as it is if it is small enough, because redrawing it would lose any animation.
    if (original.startsWith(GIF_URL_START) && original.length <= MAX_IMAGE_URL_LENGTH)
      return { url: original, notice: '' }
    return { url: redraw(image, isVector), notice: isAnimated(bytes) ? describeLostAnimation(file) : '' }
  } catch {
    return {
      error: t(
        /* id: imageUnreadable */ '“{name}” is damaged, or is not an image that this browser can read. Use PNG, JPEG, GIF, WebP or SVG.',
        { name: file.name },
      ),
    }
  }
}

const describeLostAnimation = ({ name }: File): string =>
  t(
    /* id: animationLost */ '“{name}” was added as a still image. To keep the animation, use a GIF of up to 1 MB.',
    { name },
  )

const SVG_TYPE = 'image/svg+xml'
/** `R0lG` is the base64 of the signature “GIF”, so a file that merely has the extension does not match. */
const GIF_URL_START = 'data:image/gif;base64,R0lG'

/**
 * Loads an image into an element, in which an SVG runs no scripts and loads nothing. It waits for `load` instead of
 * calling `decode`, so that the caller can check the size before the pixels are unpacked.
 */
const loadImageElement = (src: string): Promise<HTMLImageElement> =>
  new Promise((resolve, reject) => {
    const image = Object.assign(new Image(), { onload: () => resolve(image), onerror: reject, src })
  })

/**
 * Draws an image at ever smaller sizes until its data URL fits in a lesson, and returns that URL.
 * @throws If the image has no size or no visible pixel, which is how some damaged files load.
 */
function redraw(image: HTMLImageElement, isVector: boolean): string {
  const { naturalWidth: width, naturalHeight: height } = image
  const scaleToFit = MAX_SIDE_PX / Math.max(width, height)
  // Only a vector image gains from being enlarged.
  const initialScale = isVector ? scaleToFit : Math.min(1, scaleToFit)
  for (let scale = initialScale; ; scale *= SHRINK_FACTOR) {
    const canvas = document.createElement('canvas')
    canvas.width = Math.ceil(width * scale)
    canvas.height = Math.ceil(height * scale)
    const context = canvas.getContext('2d', { willReadFrequently: true })
    if (context === null) throw new Error('the browser has no canvas to spare')
    context.imageSmoothingQuality = 'high'
    context.drawImage(image, 0, 0, canvas.width, canvas.height)
    const url = encode(context)
    if (url.length <= MAX_IMAGE_URL_LENGTH) return url
  }
}

/** Returns a canvas as a PNG data URL, or as a JPEG if the PNG is large and the JPEG is smaller. */
function encode(context: CanvasRenderingContext2D): string {
  const { canvas } = context
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height)
  // Each pixel has four bytes: red, green, blue and alpha.
  const isAlpha = (index: number) => index % 4 === 3
  if (!data.some((value, i) => isAlpha(i) && value > 0)) throw new Error('the image is blank')
  const png = canvas.toDataURL('image/png')
  if (png.length <= MAX_PNG_URL_LENGTH) return png
  // JPEG has no transparency, so paint white behind the image, as a slide would.
  context.globalCompositeOperation = 'destination-over'
  context.fillStyle = 'white'
  context.fillRect(0, 0, canvas.width, canvas.height)
  const jpeg = canvas.toDataURL('image/jpeg', JPEG_QUALITY)
  return jpeg.length < png.length ? jpeg : png
}
