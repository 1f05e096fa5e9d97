/** A canvas of the page, or one that it has lent to a worker. */
export type Surface = HTMLCanvasElement | OffscreenCanvas
export type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** A picture that is told by orders, plain data, what it shows; so it can be painted in another thread. */
export interface Painting<Order> {
  take(order: Order): void
  /** Brings what the orders have come to onto the surface. */
  paint(): void
}

/** A class of paintings. The worker finds its own copy of the class by `kind`. */
export interface PaintingClass<Order> {
  readonly kind: string
  new (surface: Surface): Painting<Order>
}

/** What the painter's thread is sent. */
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
  /** Several at once: each crossing to another thread costs. */
  | { readonly kind: 'all'; readonly messages: readonly PainterMessage[] }

/** A pen for a surface. Nothing is gained by a graphics card here: pictures are small, and change in each frame. */
export const penOf = (surface: Surface): Pen | null =>
  surface.getContext('2d', { willReadFrequently: true }) as Pen | null

/** An empty picture to draw on once and copy often, in device pixels. */
export function sheet(width: number, height: number): Surface {
  if (typeof OffscreenCanvas !== 'undefined') return new OffscreenCanvas(width, height)
  return Object.assign(document.createElement('canvas'), { width, height })
}

const texts = new WeakMap<Path2D, string>()

/** A path from its text, which is remembered: pictures that are saved are written as text again. */
export function pathFrom(text: string): Path2D {
  const path = new Path2D(text)
  texts.set(path, text)
  return path
}

export const textOfPath = (path: Path2D): string => texts.get(path) ?? ''
