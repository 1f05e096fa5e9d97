import * as fc from 'fast-check'
import { describe, expect, it, test } from 'vitest'
import { fromBase64url, toBase64url } from './base64url.ts'
import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'
import { crc32, deflate, inflate } from './url-fragment.ts'

const ascii = (text: string) => Uint8Array.from(text, (character) => character.charCodeAt(0))

describe('ByteWriter and ByteReader', () => {
  it.each([
    [0, 1],
    [127, 1],
    [128, 2],
    [16_383, 2],
    [16_384, 3],
    [0xffff_ffff, 5],
    [Number.MAX_SAFE_INTEGER, 8],
  ])('encode the varint %i in %i bytes', (value, length) => {
    const bytes = new ByteWriter().varint(value).toBytes()
    expect([bytes.length, new ByteReader(bytes).varint()]).toEqual([length, value])
  })

  it('round-trip every value type', async () => {
    await fc.assert(
      fc.property(fc.nat(0xffff_ffff), fc.maxSafeNat(), fc.string({ unit: 'grapheme' }), (word, n, text) => {
        const time = n % 1e12
        const bytes = new ByteWriter().uint32(word).varint(n).time(time).text(text).toBytes()
        const from = new ByteReader(bytes)
        expect([from.uint32(), from.varint(), from.time(), from.text()]).toEqual([word, n, time, text])
        expect(from.atEnd).toBe(true)
      }),
      { seed: 1 },
    )
  })

  it.each([[[]], [[255]], [[255, 255, 255, 255, 255, 255, 255, 255, 127]]])(
    'reject the invalid varint %j',
    (bytes) => {
      expect(() => new ByteReader(Uint8Array.from(bytes)).varint()).toThrow(DecodeError)
    },
  )
})

describe('base64url', () => {
  it.each([
    ['', ''],
    ['f', 'Zg'],
    ['fo', 'Zm8'],
    ['foo', 'Zm9v'],
    ['foob', 'Zm9vYg'],
    ['fooba', 'Zm9vYmE'],
    ['foobar', 'Zm9vYmFy'],
    ['\xfb\xff\xbf', '-_-_'],
  ])('encodes %j as %s (RFC 4648 §10)', (plain, coded) => {
    expect(toBase64url(ascii(plain))).toBe(coded)
    expect(fromBase64url(coded)).toEqual({ bytes: ascii(plain), whole: true })
  })

  it.each(['Zh', 'Zm9', 'Z', 'Zm9vY'])('detects that %s is truncated', (coded) => {
    expect(fromBase64url(coded)?.whole).toBe(false)
  })

  it.each(['Zg==', 'Zm 9', 'Zm+v'])('rejects %s', (coded) => {
    expect(fromBase64url(coded)).toBeNull()
  })
})

test('crc32 matches the standard check value', () => {
  expect(crc32(ascii('123456789'))).toBe(0xcbf43926)
  expect(crc32(ascii('6789'), crc32(ascii('12345')))).toBe(0xcbf43926)
})

describe('deflate', () => {
  it('round-trips through inflate', async () => {
    const bytes = ascii('the same again and the same again and the same again')
    const small = await deflate(bytes)
    expect(small?.length).toBeLessThan(bytes.length)
    expect(await inflate(small as Uint8Array, 100)).toEqual(bytes)
  })

  it('inflate rejects oversized and corrupt data', async () => {
    const small = (await deflate(new Uint8Array(1000))) as Uint8Array
    expect(await inflate(small, 1000)).toHaveLength(1000)
    expect(await inflate(small, 999)).toBeNull()
    expect(await inflate(small.slice(0, -1), 1000)).toBeNull()
    expect(await inflate(Uint8Array.of(7, 7, 7), 1000)).toBeNull()
  })
})
