// @module-tag slow
import { act, render, waitFor } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { BLANK_LESSON, BLANK_STEP, type Lesson } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { formatNodeName, millis, serverId, term } from '#core/base/ids.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { EmbedPage } from '#features/embed/EmbedPage.tsx'
import { LessonEditor } from '#features/lesson-editor/views/LessonEditor.tsx'
import { openSpeakerWindowChannel } from '#features/presentation/speaker/channel.ts'
import { renderSlides } from '#features/slide-export/render-slides.tsx'
import * as teach from '#features/teach/TeachPage.tsx'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { navigate } from '#services/routing/navigation.ts'
import { startTraceCheck, unloadTraceFile } from '#tools/trace/state/trace-check.ts'
import { clickButton, clickLink, expectText, region } from './testing/controls.ts'
import { renderApp, renderScenario, settled } from './testing/render-app.tsx'

vi.stubGlobal(
  'IntersectionObserver',
  class {
    readonly observe: () => void
    readonly disconnect = vi.fn()
    constructor(report: (entries: object[]) => void) {
      this.observe = () => report([{ isIntersecting: true }])
    }
  },
)
Object.assign(document, { fonts: { status: 'loaded' } })

const firstServerName = () => formatNodeName(serverId(1))
const find = (selector: string) => () => document.querySelector(selector)

/** Returns a scenario in which only the first server has a name. */
function scenarioWith(name: string): Scenario {
  const server = { currentTerm: term(0), votedFor: null, log: [] }
  return { ...FRESH_SCENARIO, servers: 3, initial: [{ ...server, name }, server, server] }
}

const lessonOf = (...scenes: Scenario[]): Lesson => ({
  ...BLANK_LESSON,
  title: 'Names',
  steps: scenes.map((scene, i) => ({ ...BLANK_STEP, id: `step-${i}`, title: 'Look', scene })),
})

async function goTo(fragment: string): Promise<void> {
  act(() => navigate(fragment))
  await settled()
}

test('no page renders with the names or numbering of the previous one', async () => {
  onTestFinished(() => act(unloadTraceFile))
  vi.spyOn(teach, 'TeachPage').mockImplementation(() => <h1>{`${firstServerName()} ${displayIndex(1)}`}</h1>)
  const expectDefaultsOnNextPage = async () => {
    await goTo('#/teach')
    await expectText(find('h1'), 'S1 1')
  }
  await renderScenario(scenarioWith('Ann'), 1)
  await expectDefaultsOnNextPage()
  await goTo('#/trace')
  const events = [
    { node: 'Tom', event: 'start', commit: -1, log: [] },
    { node: 'Tom', event: 'propose', role: 'leader', term: 1, index: 0, commit: 0, log: [1] },
  ]
  const data = new TextEncoder().encode(events.map((event) => JSON.stringify(event)).join('\n')).buffer
  act(() => startTraceCheck('a.log', { files: [{ name: 'a.log', data }], mapping: {} }))
  await settled()
  await expectText(find('.ring-pane'), 'Tom')
  expect(displayIndex(1)).toBe(0)
  await clickLink('Explore')
  await expectText(find('.ring-pane'), 'Ann')
  expect(displayIndex(1)).toBe(1)
  // The page has been loaded by now, so it renders while the previous one is still mounted.
  await expectDefaultsOnNextPage()
  await goTo('#/trace')
  await expectDefaultsOnNextPage()
})

test('both runs of a comparison use the scenario’s names', async () => {
  const isolate = { kind: 'Isolate', server: serverId(1) } as const
  const question = { kind: 'what if', text: 'Cut off?', act: isolate, until: millis(900), reply: '' } as const
  const step = { at: millis(1), skip: null, text: 'Look.', targets: [], shows: [], question, notes: '' }
  await renderScenario({ ...scenarioWith('Ann'), steps: [step] }, 1)
  await clickButton('Compare runs')
  await expectText(() => region('Original'), 'Ann')
  await expectText(() => region('What if'), 'Ann')
  await clickButton('Leave comparison')
})

test('an embed uses the names of each scenario that it loads', async () => {
  history.replaceState(null, '', await encodeScenarioLink(scenarioWith('Ann'), null))
  render(<EmbedPage />)
  await expectText(find('.embed'), 'Ann')
  await goTo(await encodeScenarioLink(scenarioWith('Bob'), null))
  await expectText(find('.embed'), 'Bob')
})

test('the editor’s thumbnail of the selected step uses its names', async () => {
  render(<LessonEditor initial={{ text: formatLesson(lessonOf(scenarioWith('Ann'))) }} stepNumber={1} />)
  await settled()
  await expectText(find('.thumbnail-slide .ring-pane'), 'Ann')
})

test('the speaker’s slide and answer follow the names, and the timer keeps running', async () => {
  const run = await renderApp('#/speaker/abc')
  const channel = openSpeakerWindowChannel('speaker', 'abc', vi.fn())
  onTestFinished(channel.close)
  const present = async (name: string) => {
    const scene = scenarioWith(name)
    const question = { kind: 'servers', text: 'Who?', right: [serverId(1)], reply: '' } as const
    const lesson = { ...BLANK_LESSON, steps: [{ ...BLANK_STEP, scene, question }] }
    channel.send({
      scenario: scene,
      position: { at: millis(0), skip: null },
      playback: 'pausedBySlide',
      debuggerTab: null,
      page: { text: 0, caption: 0 },
      why: null,
      lessonState: { ...getLessonStore(run).getState(), lesson, index: 0 },
      nextLabel: 'Next',
      upcoming: null,
      isSuspended: false,
      isBlank: false,
      hasDialog: false,
      commands: [],
    })
    await expectText(find('.speaker-slide'), name)
    expect(region('Answer').textContent).toContain(name)
  }
  await present('Ann')
  const clock = document.querySelector('.speaker-clock')
  await present('Bob')
  expect(clock?.isConnected).toBe(true)
})

/** Exports a slide that names its first server Bob, and one that does not name it. */
function exportSlides<Result>(read: (element: HTMLElement) => Result, signal = new AbortController().signal) {
  const deck = { lesson: lessonOf(scenarioWith('Bob'), FRESH_SCENARIO), fragment: null, notice: '' }
  return renderSlides(deck, null, (element, slide) => slide && read(element), { signal, onProgress: vi.fn() })
}

test('each exported slide has its own names, and the page gets its names back', async () => {
  await renderScenario(scenarioWith('Ann'), 1)
  const names = await exportSlides(({ textContent }) => [...new Set(textContent.match(/Ann|Bob|S1/g))])
  expect(names).toEqual([null, ['Bob'], ['S1']])
  expect(firstServerName()).toBe('Ann')
})

test('a canceled export gives up its names without waiting for the slide, and leaves the next page’s alone', async () => {
  await renderScenario(scenarioWith('Ann'), 1)
  const controller = new AbortController()
  const cancelAndLeave = async () => {
    act(() => controller.abort('canceled'))
    expect(firstServerName()).toBe('Ann')
    await goTo(await encodeScenarioLink(scenarioWith('Cy'), null))
    await waitFor(() => expect(firstServerName()).toBe('Cy'))
  }
  await expect(exportSlides(cancelAndLeave, controller.signal)).rejects.toBe('canceled')
  expect(firstServerName()).toBe('Cy')
})
