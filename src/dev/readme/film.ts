import type { Locator, Page } from '@playwright/test'
import { createGifWriter } from '#features/export/gif-frame.ts'
import { type Box, lerpPoint, type Point, smoothstep } from '#ui/pictures/common/geometry.ts'
import { locate } from '../../../e2e/support/gestures.ts'

const FRAME_MS = 70
const MAX_TICKS = 1500
const POINTER = `<svg id="pointer" viewBox="-20 -20 50 50" width="50"
  style="position:fixed; left:-20px; top:-20px; z-index:9999; pointer-events:none">
  <circle r="15" fill="#0003"/>
  <path d="M0 0v22l5.5-5 4 9 4-2-4-8.5h7.5z" stroke="#fff" stroke-width="1.5"/>
</svg>`

/** Films a page and the mouse on it. The page's clock must be paused, and moves only from one frame to the next. */
export class Film {
  private readonly page: Page
  private readonly clip: Box
  private readonly screenshots: Buffer[] = []
  private pointer: Point
  private isPressed = false
  private tickCount = 0

  /** @param clip The part of the viewport to film, in whole pixels. */
  constructor(page: Page, clip: Box, pointer: Point) {
    this.page = page
    this.clip = clip
    this.pointer = pointer
  }

  async wait(ms: number): Promise<void> {
    for (let elapsed = 0; elapsed < ms; elapsed += FRAME_MS) await this.shoot()
  }

  /** Films until `target` appears, at a whole multiple of the page's speed. */
  async waitFor(target: Locator, speed: number): Promise<void> {
    while (!(await target.isVisible())) await this.shoot(speed)
  }

  /** Lets time pass off camera until `target` appears. */
  async skipTo(target: Locator): Promise<void> {
    while (!(await target.isVisible())) await this.tick()
  }

  async moveTo(to: Point, ms = 500): Promise<void> {
    const from = this.pointer
    const frameCount = Math.round(ms / FRAME_MS)
    for (let frame = 1; frame <= frameCount; frame++) {
      this.pointer = lerpPoint(from, to, smoothstep(frame / frameCount))
      await this.page.mouse.move(this.pointer.x, this.pointer.y)
      await this.shoot()
    }
  }

  async click(target: Locator): Promise<void> {
    await this.moveTo(await locate(target))
    await this.page.mouse.down()
    this.isPressed = true
    await this.wait(200)
    await this.page.mouse.up()
    this.isPressed = false
  }

  async encodeGif(): Promise<Uint8Array> {
    const gif = createGifWriter(this.clip, FRAME_MS)
    for (const screenshot of this.screenshots) gif.addFrame(await decodePng(this.page, screenshot))
    return gif.finish()
  }

  private async tick(): Promise<void> {
    if (++this.tickCount > MAX_TICKS) throw new Error('The film waits for something that never comes.')
    await this.page.clock.fastForward(FRAME_MS)
  }

  private async shoot(speed = 1): Promise<void> {
    for (let i = 0; i < speed; i++) await this.tick()
    await this.page.evaluate(
      ({ html, x, y, isPressed }) => {
        if (document.querySelector('#pointer') === null) document.body.insertAdjacentHTML('beforeend', html)
        document.querySelector('#pointer')?.setAttribute('transform', `translate(${x} ${y})`)
        document.querySelector('#pointer circle')?.setAttribute('opacity', isPressed ? '1' : '0')
      },
      { html: POINTER, ...this.pointer, isPressed: this.isPressed },
    )
    // CSS animations ignore the paused clock.
    this.screenshots.push(await this.page.screenshot({ animations: 'disabled', clip: this.clip }))
  }
}

/** Returns an image's RGBA pixels. The browser decodes it, because Node cannot. */
async function decodePng(page: Page, png: Buffer): Promise<Uint32Array> {
  const dataUrl = await page.evaluate(async (bytes) => {
    const image = await createImageBitmap(new Blob([bytes]))
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
    if (context === null) throw new Error('The browser has no canvas.')
    context.drawImage(image, 0, 0)
    const reader = new FileReader()
    reader.readAsDataURL(new Blob([context.getImageData(0, 0, image.width, image.height).data]))
    await new Promise((resolve) => reader.addEventListener('load', resolve))
    return String(reader.result)
  }, new Uint8Array(png))
  return new Uint32Array(
    new Uint8Array(Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64')).buffer,
  )
}
