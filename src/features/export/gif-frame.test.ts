import { expect, test } from 'vitest'
import { indexChangedPixels } from './gif-frame.ts'

const gray = (level: number) => new Uint32Array(Uint8Array.of(level, level, level, 255).buffer)[0] as number
const toColors = ({ palette, indexes }: ReturnType<typeof indexChangedPixels>) =>
  [...indexes].map((i) => palette[i])

test('the background comes back exactly, among many similar colors', () => {
  const before = Uint32Array.from({ length: 400 }, () => gray(0))
  const after = before.map((_, i) => gray(i < 200 ? 54 + i : 255))
  expect(toColors(indexChangedPixels(after, before)).slice(200)).toEqual(Array(200).fill([255, 255, 255]))
})

test('only changed pixels are drawn', () => {
  const before = Uint32Array.of(gray(0), gray(9))
  expect(toColors(indexChangedPixels(Uint32Array.of(gray(0), gray(7)), before))).toEqual([
    undefined,
    [7, 7, 7],
  ])
  expect(toColors(indexChangedPixels(before, before))).toEqual([undefined, undefined])
})
