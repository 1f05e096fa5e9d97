import { afterEach, expect, test, vi } from 'vitest'
import type { Lesson } from '#content/lessons/lesson.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { encodeLesson } from '../lessons/lesson-links.ts'
import { loadLesson, resolveLessonStep } from '../lessons/load-lesson.ts'
import { addLesson, updateLesson } from '../lessons/saved-lessons.ts'
import { currentRoute } from '../routing/navigation.ts'
import { setPageDocument } from '../routing/page-document.ts'
import { parsePastedLink } from '../routing/pasted-link.ts'
import { lessonUrlFragment, parseRoute } from '../routing/routes.ts'
import { mayNotRunPage, parseHostedAddress, parsePageAddress } from './hosted-address.ts'
import {
  buildPageUrl,
  findHostedPage,
  findPageStep,
  findPageStepNumber,
  recordSavedPage,
  setPageAddress,
} from './hosted-pages.ts'
import { buildPublicUrl, setHostedAddress } from './public-address.ts'

const PAGE = 'https://example.edu/raft/week-7.html'

afterEach(() => {
  setPageDocument(null)
  setHostedAddress('')
  vi.unstubAllGlobals()
})

const write = (...titles: string[]) =>
  `---\ntitle: Week 7\n---\n${titles.map((title) => `\n## ${title}\n> focus: text\n\nWords.\n`).join('')}`

async function load(id: string): Promise<Lesson> {
  const lesson = await loadLesson(id)
  return typeof lesson === 'string' ? expect.fail(lesson) : lesson
}

/** Saves a lesson, records that it was saved as a web page, and enters that page's address. */
async function publish(text: string): Promise<string> {
  const id = addLesson(text)
  recordSavedPage(id, { text, steps: (await load(id)).steps, hasNotes: false })
  setPageAddress(id, PAGE)
  return id
}

/** Returns the warning about a lesson's page, and where each step is on that page. */
async function inspect(id: string) {
  const lesson = await load(id)
  const page = findHostedPage(lesson) ?? expect.fail('no page')
  return { warning: page.warning, steps: lesson.steps.map((_, i) => findPageStep(page, lesson, i)) }
}

test.each([
  ['#/learn/m1.abc', '#/learn/m1.abc', ''],
  ['#/learn/m1.abc', '#/learn/m1.abc/figure', '#/page/figure'],
  ['#/learn/m1.abc', '#/learn/m1.abcd/figure', '#/learn/m1.abcd/figure'],
  ['#/assignment/h1.abc', '#/assignment/h1.abc/week-7/2', '#/page/week-7/2'],
  ['#w1.abc', '#w1.abc', ''],
  ['#w1.abc', '#w1.abc~w1.def', '#w1.abc~w1.def'],
  ['#/learn/two-leaders', '#/learn/two-leaders/partition', '#/learn/two-leaders/partition'],
])('the hosted page of %s shares %s as its address and “%s”', (fragment, shared, short) => {
  setPageDocument({ title: '', fragment })
  vi.stubGlobal('location', new URL(`${PAGE}?raw=1#/page`))
  expect(buildPublicUrl(shared)).toBe(`${PAGE}?raw=1${short}`)
})

test('a page on disk gives a hosted copy the whole document', () => {
  setPageDocument({ title: '', fragment: '#/learn/m1.abc' })
  vi.stubGlobal('location', new URL('file:///week-7.html#/page'))
  setHostedAddress('https://example.org/')
  expect(buildPublicUrl('#/learn/m1.abc/figure')).toBe('https://example.org/#/learn/m1.abc/figure')
  expect(findHostedPage({ id: 'm1.abc' })).toBeNull()
})

test.each(['#/page/figure', '#/page/figure).', '#/page/figure?utm_source=chat'])(
  '%s opens the step',
  (hash) => {
    setPageDocument({ title: '', fragment: '#/learn/m1.abc' })
    vi.stubGlobal('location', new URL(PAGE + hash))
    expect(currentRoute()).toMatchObject({ kind: 'lesson', id: 'm1.abc', stepId: 'figure' })
  },
)

test('a pasted link to a page is not taken for a page of this copy', () => {
  expect(parsePastedLink(`${PAGE}#/page/figure`)).toEqual({
    ok: false,
    sentence: sourceText('linkToSavedPage'),
  })
})

test('an edit makes the page stale until it is undone, but a speaker note does not', async () => {
  const text = write('One', 'Two')
  const id = await publish(text)
  updateLesson(id, write('One', 'New', 'Two'))
  expect(await inspect(id)).toEqual({ warning: sourceText('hostedPageChanged'), steps: ['one', null, 'two'] })
  updateLesson(id, `${text}\n<!-- Slow down. -->\n`)
  expect(await inspect(id)).toEqual({ warning: '', steps: ['one', 'two'] })
})

test('the address for typing has the number that a step has in the page, not in the edited lesson', async () => {
  const id = await publish(write('One', 'Two'))
  updateLesson(id, write('New', 'One', 'Two'))
  const lesson = await load(id)
  const page = findHostedPage(lesson) ?? expect.fail('no page')
  expect([0, 1, 2].map((i) => findPageStepNumber(page, lesson, i))).toEqual([null, 1, 2])
  expect(findPageStepNumber({ ...page, stepKeys: null }, lesson, 1)).toBeNull()
  setPageDocument({ title: '', fragment: '#/learn/m1.abc' })
  vi.stubGlobal('location', new URL(buildPageUrl(page, 1)))
  expect(currentRoute()).toMatchObject({ id: 'm1.abc', stepNumber: 1, namesFirstStep: true })
})

test('the code of a heading that yields no ID opens its step after others are added', async () => {
  const id = await publish(write('选举', '日志', '日志'))
  const { steps: handedOut } = await inspect(id)
  const revised = write('引言', '选举', '日志', '日志').replace('Words.', 'Words.\n\n<!-- Slow down. -->')
  updateLesson(id, revised)
  expect((await inspect(id)).steps).toEqual([null, ...handedOut])
  const shared = await load(await encodeLesson(revised))
  const opened = handedOut.map((step) => {
    const route = parseRoute(lessonUrlFragment(shared.id, step ?? undefined))
    return route.kind === 'lesson' && resolveLessonStep(shared, route).stepNumber
  })
  expect(opened).toEqual([2, 3, 4])
})

test('an address is used for its own lesson only, with a warning if no page was saved here', async () => {
  const id = addLesson(write('Three'))
  setPageAddress(id, `${PAGE}?raw=1`)
  const page = findHostedPage(await load(id)) ?? expect.fail('no page')
  expect(page.warning).toBe(sourceText('hostedPageUnknown'))
  expect(buildPageUrl(page, 'three')).toBe(`${PAGE}?raw=1#/page/three`)
  expect(findHostedPage(await load(addLesson(write('Four'))))).toBeNull()
  expect(findHostedPage(await load(await encodeLesson(write('Five'))))).toBeNull()
  setPageAddress(id, '')
  expect(findHostedPage(await load(id))).toBeNull()
})

test.each([
  ['example.edu/raft/week-7.html#/page/figure', PAGE],
  ['https://example.edu/raft/week-7', 'https://example.edu/raft/week-7'],
  ['https://example.edu/files/7/download?verifier=x', 'https://example.edu/files/7/download?verifier=x'],
  ['https://ada.github.io/cs425/', 'https://ada.github.io/cs425/'],
])('reads %j as the web page %s', (text, address) => {
  expect(parsePageAddress(text)).toEqual({ ok: true, address })
})

test.each([
  ['week-7.html', 'invalid'],
  ['javascript:alert(1)', 'invalid'],
  ['file:///home/ada/week-7.html', 'local'],
  ['https://example.org/raft/#/learn/m1.abc', 'app'],
  ['example.org/raft', 'app'],
])('rejects %j as a web page, because it is %s', (text, problem) => {
  expect(parsePageAddress(text, 'https://example.org/raft/')).toEqual({ ok: false, problem })
})

test('accepts a page whose address was also entered as that of a hosted copy', () => {
  expect(parsePageAddress(PAGE, PAGE)).toEqual({ ok: true, address: PAGE })
})

test.each([
  ['github.com/Ada/whitewater', 'https://ada.github.io/whitewater/'],
  ['https://www.github.com/ada/whitewater.git', 'https://ada.github.io/whitewater/'],
  ['https://github.com/ada/whitewater/settings/pages', 'https://ada.github.io/whitewater/'],
  ['https://github.com/ada/cs425/blob/main/raft/week-7.html', 'https://ada.github.io/cs425/raft/week-7.html'],
  ['https://github.com/ada/cs425/blob/main/docs/week-7.html', 'https://ada.github.io/cs425/week-7.html'],
  ['https://github.com/ada/ada.github.io/blob/main/week-7.html', 'https://ada.github.io/week-7.html'],
  [
    'https://raw.githubusercontent.com/ada/cs425/refs/heads/main/a.html',
    'https://ada.github.io/cs425/a.html',
  ],
  ['https://github.com/ada', null],
  ['https://gitlab.com/ada/cs425/-/blob/main/week-7.html', null],
])('%s is a repository, whose site may be %s', (text, suggestion) => {
  for (const parse of [parseHostedAddress, parsePageAddress])
    expect(parse(text)).toEqual({ ok: false, problem: 'repository', suggestion })
})

test.each([
  'https://drive.google.com/file/d/1AbC/view?usp=sharing',
  'www.dropbox.com/scl/fi/abc/week-7.html?dl=0',
  'https://1drv.ms/u/s!AbC',
  'https://school-my.sharepoint.com/:u:/g/personal/ada/EAbC',
  'https://school.app.box.com/s/abc',
  'https://school.instructure.com/files/7/download',
  'https://canvas.example.edu/courses/12/files/345?module_item_id=6',
  'https://gist.githubusercontent.com/ada/1/raw/week-7.html',
])('%s is refused, because its host does not run pages', (text) => {
  for (const parse of [parseHostedAddress, parsePageAddress])
    expect(parse(text)).toEqual({ ok: false, problem: 'fileHost' })
})

test.each([
  ['https://example.edu/files/7/download?verifier=x', true],
  ['https://moodle.example.edu/mod/resource/view.php?id=7', true],
  ['https://learn.example.edu/bbcswebdav/pid-1/week-7.html', true],
  ['https://example.edu/courses/425/files/week-7.html', false],
  ['https://sandbox.com/files/week-7.html', false],
])('%s is accepted, and whether it gets a warning is %s', (text, isDoubtful) => {
  expect([parsePageAddress(text).ok, mayNotRunPage(text)]).toEqual([true, isDoubtful])
})
