/** A DOM canvas or an offscreen canvas. */
export type Surface = HTMLCanvasElement | OffscreenCanvas
/** The 2D context of a DOM canvas or an offscreen canvas. */
export type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** Draws on one canvas. It is driven by structured-cloneable commands, so that it can run in a worker. */
export interface Painting<Order> {
  take(order: Order): void
  /** Draws the state that results from the commands received so far. */
  paint(): void
}

/** A canvas renderer's constructor. The render worker looks up its own copy of the class by `kind`. */
export interface PaintingClass<Order> {
  readonly kind: string
  new (surface: Surface): Painting<Order>
}

/** A message from the main thread to the render worker. */
export type PainterMessage =
  | { readonly kind: 'font'; readonly family: string; readonly source: string; readonly weight: string }
  | {
      readonly kind: 'open'
      readonly id: number
      readonly what: string
      readonly surface: OffscreenCanvas
    }
  | { readonly kind: 'order'; readonly id: number; readonly order: unknown }
  | { readonly kind: 'close'; readonly id: number }
  /** A batch of messages, to reduce `postMessage` overhead. */
  | { readonly kind: 'all'; readonly messages: readonly PainterMessage[] }

/**
 * Returns a software-rendered 2D context, or `null` if unavailable. The GPU does not help with small canvases
 * that change every frame.
 */
export const penOf = (surface: Surface): Pen | null =>
  surface.getContext('2d', { willReadFrequently: true }) as Pen | null

/** Creates a blank, detached canvas for caching a drawing. The size is in device pixels. */
export function sheet(width: number, height: number): Surface {
  if (typeof OffscreenCanvas !== 'undefined') return new OffscreenCanvas(width, height)
  return Object.assign(document.createElement('canvas'), { width, height })
}

const texts = new WeakMap<Path2D, string>()

/** Creates a `Path2D` from SVG path data, and remembers the data for SVG export. */
export function pathFrom(text: string): Path2D {
  const path = new Path2D(text)
  texts.set(path, text)
  return path
}

/** Returns the SVG path data of a path from `createExportablePath`, or an empty string for any other path. */
export const textOfPath = (path: Path2D): string => texts.get(path) ?? ''
