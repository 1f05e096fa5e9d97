import { expect, test } from 'vitest'
import { decodeFileText, readFileText } from './file-text.ts'

const decode = (latin1: string) => decodeFileText(Uint8Array.from(latin1, (byte) => byte.charCodeAt(0)))

test.for([
  ['PK\x03\x04\x14\0\0\0ada.json', /^This file is a ZIP archive/],
  ['PK\x03\x04\x14\0\0\0[Content_Types].xml', /^This file is an office document/],
  ['\xff\xd8\xff\xe0\0\x10JFIF', /^This file is an image/],
  ['%PDF-1.4\n1 0 obj', /^This file is a PDF document/],
  ['\x1f\x8b\x08\0\0\0', /^This file is not a text file\.$/],
  [`work.json${'\0'.repeat(91)}0000644`, /^This file is not a text file\.$/],
  ['title: Caf\xe9', /Save it as UTF-8/],
  ['{\0\n\0 \0 \0"\0', /Save it as UTF-8/],
  ['\0{\0\n\0 \0 \0"', /Save it as UTF-8/],
  ['\xff\xfe\0\0{\0\0\0\n\0\0\0 \0\0\0 \0\0\0', /Save it as UTF-8/],
] as const)('%j is refused for its real cause', ([bytes, cause]) => {
  expect(decode(bytes)).toMatchObject({ ok: false, sentence: expect.stringMatching(cause) })
})

test.for([
  ['', ''],
  ['a stray \0', 'a stray \0'],
  ['PK is a name', 'PK is a name'],
  ['\xff\xfea\0b\0c\0d\0', 'abcd'],
] as const)('%j is text', ([bytes, text]) => expect(decode(bytes)).toEqual({ ok: true, text }))

test('a file that no string could hold is refused unread', async () => {
  expect(await readFileText({ size: 3e9, arrayBuffer: () => expect.unreachable() })).toMatchObject({
    sentence: 'This file is too large: it is 3,000 MB, and the limit is 500 MB.',
  })
})
