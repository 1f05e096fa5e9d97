import { expect, test } from 'vitest'
import { millis, serverId } from '../base/ids.ts'
import { decodeBookmark, encodeBookmark } from './bookmark-codec.ts'

const POSITION = { at: millis(5), skip: 1 }

test.for([
  ['store', undefined],
  ['S2/store', { level: 'detail', selected: serverId(2) }],
  ['any/store', { level: 'detail', selected: null }],
  ['main/store', { level: 'main', selected: null }],
  ['main-0/store', { level: 'main', selected: null, untoldCount: 0 }],
  ['main-2/store', { level: 'main', selected: null, untoldCount: 2 }],
  ['any-2/store', { level: 'detail', selected: null, untoldCount: 2 }],
] as const)('the stored stage %s is read and written', ([stage, telling]) => {
  const bookmark = { ...POSITION, stage: 'store', telling } as const
  expect(encodeBookmark(bookmark)).toEqual({ ...POSITION, stage })
  expect(decodeBookmark({ ...POSITION, stage })).toEqual(bookmark)
  expect(decodeBookmark(bookmark)).toEqual(bookmark)
})

test.for(['fromALaterVersion', 'S2/', 'other/store'])('%s is a stage that never occurs', (stage) => {
  expect(decodeBookmark({ ...POSITION, stage })).toMatchObject({ ...POSITION, stage: 'unknown' })
})
