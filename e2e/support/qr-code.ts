import type { Page } from '@playwright/test'
import jsQR from 'jsqr'

/** Emulates a phone camera at the back of a room. */
const DOWNSCALE_FACTOR = 3

/**
 * Decodes the QR code in a screenshot of the page. Returns `null` if none is readable.
 * @param downscaleFactor Pass 1 for a code that is scanned from up close.
 */
export async function scanQrCode(page: Page, downscaleFactor = DOWNSCALE_FACTOR): Promise<string | null> {
  const screenshot = (await page.screenshot()).toString('base64')
  const { width, pixels } = await page.evaluate(
    async ([screenshot, factor]) => {
      const bytes = Uint8Array.from(atob(screenshot), (letter) => letter.charCodeAt(0))
      const image = await createImageBitmap(new Blob([bytes]))
      const [width, height] = [image.width, image.height].map((size) => Math.round(size / factor))
      const context = new OffscreenCanvas(width ?? 0, height ?? 0).getContext('2d')
      context?.drawImage(image, 0, 0, width ?? 0, height ?? 0)
      const { data = [] } = context?.getImageData(0, 0, width ?? 0, height ?? 0) ?? {}
      // Playwright passes one string much faster than a million numbers.
      return { width: width ?? 0, pixels: Array.from(data).join() }
    },
    [screenshot, downscaleFactor] as const,
  )
  const data = Uint8ClampedArray.from(pixels.split(','), Number)
  return jsQR(data, width, data.length / 4 / width)?.data ?? null
}
