/** Types for the parts of gifenc that we use. The package ships none. */
declare module 'gifenc' {
  type Palette = number[][]

  export function quantize(pixels: Uint8ClampedArray, colors: number): Palette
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
        dispose?: number
      },
    ): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
}
