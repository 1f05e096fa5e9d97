import { expect, test } from 'vitest'
import { readPowerPoint } from '#dev/testing/read-powerpoint.ts'
import type { PowerPointSlide, Shape, TextRun } from './shapes.ts'
import { MAX_URL_LENGTH } from './usable-url.ts'
import { writePowerPoint } from './write-powerpoint.ts'

const box = { x: 96, y: 192, width: 960, height: 48 }
const run = (text: string, style: Partial<TextRun> = {}): TextRun => ({ text, fontSize: 32, ...style })
const title = (text: string): Shape => ({ kind: 'title', box, paragraphs: [{ runs: [run(text)] }] })
const body = (...runs: TextRun[]): Shape => ({ kind: 'body', box, paragraphs: [{ runs }] })

async function write(slides: readonly Partial<PowerPointSlide>[], language = 'en') {
  const complete = slides.map((slide) => ({ shapes: [title('Title')], section: 'All', notes: '', ...slide }))
  const file = readPowerPoint(await writePowerPoint(complete, { title: '<Week> & 3\u0007', language }))
  expect(file.problems).toEqual([])
  return file
}

const values = (elements: readonly Element[] | undefined, name: string) =>
  elements?.map((it) => it.getAttribute(name))

test('the title and the text are placeholders, where the slide has them', async () => {
  const { slides } = await write([
    { shapes: [title('Terms'), body(run('One '), run('vote', { isBold: true }))] },
    {},
  ])
  const [first, second] = slides
  expect(first?.paragraphs).toEqual(['Terms', 'One vote'])
  expect(values(first?.find('p:ph'), 'type')).toEqual(['title', 'body'])
  expect(values(first?.find('a:rPr'), 'b')).toEqual(['1', null, '1'])
  // 192 pixels are 2 inches, of 914,400 units each. The first offset is that of the whole slide.
  expect(values(first?.find('a:off'), 'y')).toEqual(['0', '1828800', '1828800'])
  // An empty placeholder would say "Click to add text".
  expect(values(second?.find('p:ph'), 'type')).toEqual(['title'])
})

test('each list item is one paragraph with a real marker, however many runs it has', async () => {
  const paragraphs = [
    {
      runs: [run('One', { isBold: true }), run(' vote')],
      list: { marker: 4, level: 0, indent: 61.3 },
    },
    {
      runs: [run('so'), run(' one leader', { isItalic: true })],
      list: { marker: 'bullet', level: 1, indent: 99 },
    },
    { runs: [run('Two')], list: { marker: 4, level: 0, indent: 61.3 } },
    { runs: [run('The end')] },
  ] as const
  const [slide] = (await write([{ shapes: [title('Rules'), { kind: 'body', box, paragraphs }] }])).slides
  expect(slide?.paragraphs).toEqual(['Rules', 'One vote', 'so one leader', 'Two', 'The end'])
  expect(slide?.find('a:pPr').map((it) => [it.getAttribute('lvl'), it.lastElementChild?.localName])).toEqual([
    [null, 'buNone'],
    [null, 'buAutoNum'],
    ['1', 'buChar'],
    [null, 'buAutoNum'],
    [null, 'buNone'],
  ])
  expect(values(slide?.find('a:buAutoNum'), 'startAt')).toEqual(['4', '4'])
})

test('a table with short rows and empty cells is complete', async () => {
  const rows = [[[], [run('Raft')]], [[run('Gaps', { url: 'https://example.org/' })]]].map((cells) => ({
    height: 40,
    cells,
  }))
  const table: Shape = { kind: 'table', box, columnWidths: [300, 200], rows }
  const [slide] = (await write([{ shapes: [title('Paxos'), table, table] }])).slides
  expect(
    slide
      ?.find('a:tc')
      .slice(0, 4)
      .map(({ textContent }) => textContent.trim()),
  ).toEqual(['', 'Raft', 'Gaps', ''])
  expect(slide?.links).toContain('https://example.org/')
})

test('markup characters survive, and those that XML forbids are dropped', async () => {
  const [text, kept] = ['<a:t> & "$1" \u0000\u000b\uffff🙂', '<a:t> & "$1" 🙂']
  const picture: Shape = { kind: 'picture', box, altText: text, image: 'data:image/png;base64,AAAA' }
  const { slides, sections } = await write([
    { shapes: [title(text), picture], section: text, notes: `${text}\n\nMore` },
  ])
  expect(slides[0]).toMatchObject({ title: kept, altText: kept, notes: [kept, '', 'More'] })
  expect(sections).toEqual([[kept, 1]])
})

test('each picture keeps its own file, whether it is a diagram or a lesson’s image', async () => {
  const picture = (image: string | Uint8Array): Shape => ({ kind: 'picture', box, altText: '', image })
  const [first, second, third] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)]
  const { slides } = await write([
    { shapes: [title(''), picture(first), picture('data:image/gif;base64,CQkJ'), picture(second)] },
    { shapes: [title(''), picture(third)] },
  ])
  expect(slides.map(({ pictures }) => pictures.map(({ file }) => [...(file ?? [])]))).toEqual([
    [[1], [9, 9, 9], [2]],
    [[3]],
  ])
})

test('a link that Office could not open stays text', async () => {
  const urls = [
    'https://a.org/?b&c',
    'file:///raft.html#/learn',
    `https://a.org/${'x'.repeat(MAX_URL_LENGTH)}`,
  ]
  const [slide] = (await write([{ shapes: [title(''), body(...urls.map((url) => run('link', { url })))] }]))
    .slides
  expect(slide?.links).toEqual([urls[0]])
})

test('a section that returns later is another section', async () => {
  const { sections } = await write(['Votes', 'Votes', 'Logs', 'Votes'].map((section) => ({ section })))
  expect(sections).toEqual([
    ['Votes', 2],
    ['Logs', 1],
    ['Votes (3)', 1],
  ])
})

test('Chinese text is marked as such, and leaves its font to the theme', async () => {
  const [slide] = (await write([{ shapes: [title('选举'), body(run('一票'))] }], 'zh-CN')).slides
  expect(values(slide?.find('a:rPr'), 'lang')).toEqual(['zh-CN', 'zh-CN'])
  expect(slide?.find('a:ea')).toEqual([])
})
