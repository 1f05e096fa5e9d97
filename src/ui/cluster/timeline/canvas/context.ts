/** The context that the timeline draws on. An export passes a stand-in that records the calls as SVG. */
export type Context2D = CanvasRenderingContext2D

/**
 * Returns a software-rendered 2D context, or `null` if unavailable. The GPU does not help with small canvases
 * that change every frame.
 */
export const getContext2D = (canvas: HTMLCanvasElement): Context2D | null =>
  canvas.getContext('2d', { willReadFrequently: true })

const svgPathData = new WeakMap<Path2D, string>()

/** Creates a `Path2D` from SVG path data, and remembers the data for SVG export. */
export function createSvgExportablePath2D(data: string): Path2D {
  const path = new Path2D(data)
  svgPathData.set(path, data)
  return path
}

/** Returns the SVG path data of a path from `createSvgExportablePath2D`, or an empty string for any other path. */
export const getSvgPathData = (path: Path2D): string => svgPathData.get(path) ?? ''
