import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { parseLessonFile } from '../user-lessons/lesson-file.ts'
import { createImageId, embedImages, extractImages, MAX_IMAGE_URL_LENGTH } from './image-text.ts'

const URL = 'data:image/png;base64,AAAA'
const ID = createImageId(URL)
/** The step's body starts on line 7. */
const toFile = (body: string, field = '') => `---\ntitle: A\n${field}\n---\n## B\n\n${body}\n`
const read = (file: string) => parseLessonFile(extractImages(file).text)

test.for([
  `![Two logs][logs]\n\n[Logs]: <${URL}>`,
  `![Two logs][]\n\n[two logs]: ${URL}`,
  `![Two logs](${URL})`,
])('a handwritten image opens: %s', (body) => {
  expect([...extractImages(toFile(body)).images]).toEqual([[ID, URL]])
  expect(read(toFile(body))).toMatchObject({
    lesson: { steps: [{ scene: null, text: '', image: { id: ID, alt: 'Two logs' } }] },
  })
})

test.for(['', '\n', '\n\n', '\n\n<!-- A note -->'])(
  'a text that ends in %j comes back from its file unchanged',
  (ending) => {
    const other = `${URL}BBBB`
    const images = new Map([URL, other].map((url) => [createImageId(url), url]))
    const text = [...images.keys()].map((id) => `![][${id}]`).join('\n\n') + ending
    expect(extractImages(embedImages(text, (id) => images.get(id)))).toEqual({ text, images })
  },
)

test('a file cannot give its own data to the ID of another image', () => {
  const { text, images } = extractImages(toFile(`![][${ID}]\n\n[${ID}]: data:image/png;base64,BBBB`))
  expect([text.includes(ID), images.has(ID)]).toEqual([false, false])
})

test.for([
  ['from another site', '![](https://example.com/a.png)'],
  ['that is an SVG', '![](data:image/svg+xml;base64,AAAA)'],
  ['defined as HTML', '[a]: data:text/html;base64,AAAA'],
  ['that nothing shows', `[a]: ${URL}`],
  ['that is too large', `![](${URL}${'A'.repeat(MAX_IMAGE_URL_LENGTH)})`],
  ['within a sentence', `See ![](${URL}) here.`],
])('an image %s is a mistake at its line', ([, body = '']) =>
  expect(read(toFile(body))).toEqual({ ok: false, line: 7, sentence: sourceText('unsupportedImage') }),
)

test('the title slide’s image cannot be on another site', () =>
  expect(read(toFile('', 'image: https://example.com/a.png'))).toMatchObject({ ok: false, line: 3 }))

test('code is left as it is', () => {
  const file = toFile(`\`\`\`\n![a][b] ![](${URL})\n[b]: ${URL}\n\`\`\``)
  expect(extractImages(file)).toEqual({ text: file, images: new Map() })
})

test('a step has one image, and then no run', () => {
  expect(read(toFile(`![](${URL})\n\n![](${URL})`))).toMatchObject({
    line: 9,
    sentence: sourceText('secondImage'),
  })
  expect(read(toFile(`> at: 5 ms\n\n![](${URL})`))).toMatchObject({
    sentence: sourceText('fieldNeedsCluster', { name: 'at' }),
  })
})

test.for(['![a][b]', 'Sources:\n[1]: Data: Ongaro 2014'])(
  'text that only resembles an image stays text: %s',
  (text) =>
    expect(read(toFile(text))).toMatchObject({ lesson: { steps: [{ text: text.replace('\n', ' ') }] } }),
)

test.for([' ```go\nx\n```', '~~~ `a`\nx\n~~~', '```\n```js\n```'])('an image after %j is found', (code) =>
  expect([...extractImages(toFile(`${code}\n\n![Two logs](${URL})`)).images]).toEqual([[ID, URL]]),
)
