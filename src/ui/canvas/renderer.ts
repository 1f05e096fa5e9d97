/** A DOM canvas or an offscreen canvas. */
export type AnyCanvas = HTMLCanvasElement | OffscreenCanvas
/** The 2D context of a DOM canvas or an offscreen canvas. */
export type Context2D = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** Draws on one canvas. It is driven by structured-cloneable commands, so that it can run in a worker. */
export interface CanvasRenderer<Command> {
  receive(command: Command): void
  /** Draws the state that results from the commands received so far. */
  paint(): void
}

/** A canvas renderer's constructor. The render worker looks up its own copy of the class by `kind`. */
export interface CanvasRendererClass<Command> {
  readonly kind: string
  new (surface: AnyCanvas): CanvasRenderer<Command>
}

/** A message from the main thread to the render worker. */
export type RenderWorkerMessage =
  | { readonly kind: 'font'; readonly family: string; readonly source: string; readonly weight: string }
  | {
      readonly kind: 'open'
      readonly id: number
      readonly rendererKind: string
      readonly surface: OffscreenCanvas
    }
  | { readonly kind: 'command'; readonly id: number; readonly command: unknown }
  | { readonly kind: 'close'; readonly id: number }
  /** A batch of messages, to reduce `postMessage` overhead. */
  | { readonly kind: 'all'; readonly messages: readonly RenderWorkerMessage[] }

/**
 * Returns a software-rendered 2D context, or `null` if unavailable. The GPU does not help with small canvases
 * that change every frame.
 */
export const getContext2D = (surface: AnyCanvas): Context2D | null =>
  surface.getContext('2d', { willReadFrequently: true }) as Context2D | null

/** Creates a blank, detached canvas for caching a drawing. The size is in device pixels. */
export function createBufferCanvas(width: number, height: number): AnyCanvas {
  if (typeof OffscreenCanvas !== 'undefined') return new OffscreenCanvas(width, height)
  return Object.assign(document.createElement('canvas'), { width, height })
}

const svgPathData = new WeakMap<Path2D, string>()

/** Creates a `Path2D` from SVG path data, and remembers the data for SVG export. */
export function createSvgExportablePath2D(data: string): Path2D {
  const path = new Path2D(data)
  svgPathData.set(path, data)
  return path
}

/** Returns the SVG path data of a path from `createSvgExportablePath2D`, or an empty string for any other path. */
export const getSvgPathData = (path: Path2D): string => svgPathData.get(path) ?? ''
