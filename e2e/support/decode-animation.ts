import type { Page } from '@playwright/test'

/** A picture in shades of gray, from 0 for black to 255, row by row. It is `GRAY_WIDTH_PX` wide. */
export type GrayPicture = Buffer
export const GRAY_WIDTH_PX = 670

interface Animation {
  readonly width: number
  readonly seconds: number
  /** What it shows at each of the requested times. */
  readonly pictures: readonly GrayPicture[]
}

/**
 * Has the browser's own decoders read a video, a GIF or a PNG, which is the same at all times.
 * @param times In seconds.
 */
export async function decodeAnimation(
  page: Page,
  file: Buffer,
  times: readonly number[],
): Promise<Animation> {
  // The app's Content Security Policy blocks video, and `ImageDecoder` needs a secure context, which this one is.
  const reader = await page.context().newPage()
  await reader.route('**/blank', (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await reader.goto('/blank')
  const result = await reader.evaluate(decode, {
    base64: file.toString('base64'),
    times,
    grayWidth: GRAY_WIDTH_PX,
  })
  await reader.close()
  return { ...result, pictures: result.pictures.map((text) => Buffer.from(text, 'latin1')) }
}

/** Runs in the page. Pictures are returned as strings of bytes, which are much faster to pass than arrays. */
async function decode(input: { base64: string; times: readonly number[]; grayWidth: number }) {
  const { base64, times, grayWidth } = input
  const text = atob(base64)
  const data = Uint8Array.from(text, (letter) => letter.charCodeAt(0))
  const toGray = async (source: ImageBitmapSource) => {
    const bitmap = await createImageBitmap(source, { resizeWidth: grayWidth, resizeQuality: 'high' })
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')
    context?.drawImage(bitmap, 0, 0)
    const rgba = context?.getImageData(0, 0, bitmap.width, bitmap.height).data ?? []
    let gray = ''
    // Green stands in for brightness.
    for (let i = 1; i < rgba.length; i += 4) gray += String.fromCharCode(rgba[i] ?? 0)
    return gray
  }
  const pictures: string[] = []
  const imageType = /^.?(GIF|PNG)/.exec(text)?.[1]
  if (imageType === undefined) {
    const video = Object.assign(document.createElement('video'), {
      src: URL.createObjectURL(new Blob([data])),
    })
    const until = (event: string) => new Promise((resolve) => video.addEventListener(event, resolve))
    await until('loadeddata')
    for (const time of times) {
      video.currentTime = time
      await until('seeked')
      pictures.push(await toGray(video))
    }
    return { width: video.videoWidth, seconds: video.duration, pictures }
  }
  const decoder = new ImageDecoder({ data, type: `image/${imageType.toLowerCase()}` })
  await Promise.all([decoder.completed, decoder.tracks.ready])
  let [width, endMicros] = [0, 0]
  for (let frameIndex = 0; frameIndex < (decoder.tracks.selectedTrack?.frameCount ?? 0); frameIndex++) {
    const { image } = await decoder.decode({ frameIndex })
    width = image.displayWidth
    endMicros += image.duration || Infinity
    for (const [i, time] of times.entries()) if (1e6 * time < endMicros) pictures[i] ??= await toGray(image)
    image.close()
  }
  return { width, seconds: endMicros / 1e6, pictures }
}
