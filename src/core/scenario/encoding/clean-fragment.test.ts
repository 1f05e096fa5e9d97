import { expect, test } from 'vitest'
import { cleanUrlFragment } from './clean-fragment.ts'
import { decodeUrlFragment, encodeUrlFragment } from './url-fragment.ts'

const ENDINGS = [
  '',
  '_',
  '__',
  '___',
  '\\_',
  '\\_\\_',
  '%5C_',
  '_.',
  '._',
  ')_',
  '_)',
  ',_',
  '*_',
  '_**',
  '/_',
]

test('removes Markdown’s underscores after encoded data, and keeps those that are part of it', async () => {
  const fragments = await Promise.all(
    [1, 2, 3, 4, 5, 6, 7].flatMap((length) =>
      [0, 255].map((byte) => encodeUrlFragment('w', new Uint8Array(length).fill(byte))),
    ),
  )
  fragments.push(
    await encodeUrlFragment(
      'w',
      Uint8Array.from({ length: 256 }, (_, i) => i),
    ),
  )
  expect(fragments.filter((fragment) => fragment.endsWith('__')).length).toBeGreaterThan(0)
  for (const data of fragments.map((fragment) => fragment.slice(2)))
    for (const fragment of [`#w${data}`, `#w${data}~w${data}`, `#/learn/m${data}`, `#/assignment/h${data}`])
      for (const ending of ENDINGS) {
        expect(cleanUrlFragment(fragment + ending), ending).toBe(fragment)
        expect(cleanUrlFragment(fragment.replace(/[_.~-]/g, '\\$&') + ending), ending).toBe(fragment)
      }
})

test('data opens without the final underscore that Markdown drops, but not without another character', async () => {
  const [ones, zeros] = [Uint8Array.of(255, 255, 255, 255), new Uint8Array(4)]
  const decodeShortened = async (bytes: Uint8Array<ArrayBuffer>) =>
    decodeUrlFragment('w', (await encodeUrlFragment('w', bytes)).slice(0, -1))
  expect(await decodeShortened(ones)).toEqual(ones)
  expect(await decodeShortened(zeros)).toBe('cut short')
})

test.for([
  '#/teach',
  '#/learn/two-leaders',
  '#/learn/two-leaders/3',
  '#/learn/m1.aB_/12',
  '#/scenario/figure-8',
  '#/experiments/back-off',
  '#/board/112.11.1',
  '#/board/112.1~Node_20_a',
  '#/board/112.1~a_29_',
  '#/board/11Cx_3d_1-y_3d_2',
])('removes the underscores after %s', (fragment) => {
  for (const ending of ENDINGS) expect(cleanUrlFragment(fragment + ending), ending).toBe(fragment)
})
