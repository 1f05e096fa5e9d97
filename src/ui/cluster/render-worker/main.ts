// The worker that draws the timeline canvases. Each is drawn at most once per animation frame.

import { assert, unreachable } from '#core/base/assert.ts'
import type { CanvasRenderer, RenderWorkerMessage } from '../../canvas/renderer.ts'
import { TimelineRenderer } from '../timeline/canvas/timeline-renderer.ts'

/** How long to wait for the UI font before drawing text in a fallback font. */
const FONT_TIMEOUT_MS = 3000

const renderers = new Map<number, CanvasRenderer<never>>()
const dirty = new Set<CanvasRenderer<never>>()
/**
 * The IDs of renderers that draw text. They wait for the font to load, so as not to cache text in a fallback
 * font.
 */
const needsFont = new Set<number>()
let fontLoaded = Promise.resolve()

self.onmessage = ({ data }: MessageEvent<RenderWorkerMessage>) => onMessage(data)

function onMessage(message: RenderWorkerMessage): void {
  if (message.kind === 'all') {
    for (const batched of message.messages) onMessage(batched)
  } else if (message.kind === 'font') {
    fontLoaded = loadFont(message.family, message.source, message.weight)
  } else {
    if (message.kind === 'open' && message.rendererKind === TimelineRenderer.kind) needsFont.add(message.id)
    if (needsFont.has(message.id)) void fontLoaded.then(() => dispatch(message))
    else dispatch(message)
  }
}

function dispatch(message: Exclude<RenderWorkerMessage, { kind: 'all' | 'font' }>): void {
  switch (message.kind) {
    case 'open': {
      const type = [TimelineRenderer].find(({ kind }) => kind === message.rendererKind)
      assert(type !== undefined, 'the renderer kind is registered in the worker')
      renderers.set(message.id, new type(message.surface))
      return
    }
    case 'command': {
      const renderer = renderers.get(message.id)
      if (renderer === undefined) return
      renderer.receive(message.command as never)
      if (dirty.size === 0) requestAnimationFrame(renderDirty)
      dirty.add(renderer)
      return
    }
    case 'close':
      renderers.delete(message.id)
      return
    default:
      unreachable(message)
  }
}

function renderDirty(): void {
  const pending = [...dirty]
  dirty.clear()
  for (const renderer of pending) renderer.paint()
}

/**
 * Loads a font into the worker, which does not inherit the page's fonts. Resolves even on failure or timeout.
 */
async function loadFont(family: string, source: string, weight: string): Promise<void> {
  const { fonts } = self as unknown as { fonts: FontFaceSet }
  const font = new FontFace(family, `url("${source}")`, { weight })
  fonts.add(font)
  const timeout = new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS))
  await Promise.race([font.load(), timeout]).catch(() => undefined)
}
