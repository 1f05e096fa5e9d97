/** Types for the parts of gifenc that we use. The package ships none. */
declare module 'gifenc/dist/gifenc.esm.js' {
  /** A list of colors, each as `[red, green, blue]`. */
  type Palette = number[][]

  /** Chooses at most `colors` colors that approximate the RGBA bytes in `pixels`. */
  export function quantize(pixels: Uint8ClampedArray, colors: number): Palette
  /** Returns, for each pixel, the index of the nearest color in `palette`. */
  export function applyPalette(pixels: Uint8ClampedArray, palette: Palette): Uint8Array
  export function GIFEncoder(): {
    writeFrame(
      pixels: Uint8Array,
      width: number,
      height: number,
      options: {
        palette: Palette
        /** How long the frame is shown, in milliseconds. */
        delay: number
        transparent?: boolean
        transparentIndex?: number
        /** The GIF disposal method, which says what becomes of this frame when the next is drawn. */
        dispose?: number
      },
    ): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
}
