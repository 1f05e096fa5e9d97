import jsQR from 'jsqr'
import { expect, test } from 'vitest'
import { createQrCode, type QrCode, rateProjectedCode } from './qr.ts'

/** Renders the path to RGBA pixels, three per module. */
function rasterize({ path, width }: QrCode): Uint8ClampedArray {
  const size = width * 3
  const pixels = new Uint8ClampedArray(size * size * 4).fill(255)
  for (const [, x, y, length] of path.matchAll(/M(\d+) (\d+)h(\d+)v1h-\3z/g))
    for (let row = Number(y) * 3; row < Number(y) * 3 + 3; row++)
      for (let column = Number(x) * 3; column < (Number(x) + Number(length)) * 3; column++)
        pixels.fill(0, (row * size + column) * 4, (row * size + column) * 4 + 3)
  return pixels
}

const read = (code: QrCode) => jsQR(rasterize(code), code.width * 3, code.width * 3)?.data

test.for([40, 100, 644, 1500])('%i characters round-trip through a QR scanner', (length) => {
  const text = 'https://example.org/#/learn/two-leaders/3'.padEnd(length, '-a').slice(0, length)
  const code = createQrCode(text)
  expect(code !== null && read(code)).toBe(text)
})

test('up to 644 characters can be projected, up to 1732 for a camera that zooms, and up to 2953 encoded', {
  tags: 'slow',
}, () => {
  const rate = (length: number) => {
    const code = createQrCode('a'.repeat(length))
    return code === null ? null : rateProjectedCode(code)
  }
  expect([644, 645, 1732, 1733, 2953, 2954].map(rate)).toEqual([
    'scans',
    'needs zoom',
    'needs zoom',
    'too dense',
    'too dense',
    null,
  ])
})

test('a lesson URL gives a small code', () => {
  expect(createQrCode('https://example.org/whitewater/#/learn/is-a-majority-enough/5')?.width).toBe(41)
})
