// The browser's Back and Forward, with present mode or a dialog open.

import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { renameScenario } from '#services/actions/edit.ts'
import { addLesson } from '#services/lessons/saved-lessons.ts'
import { currentRoute, navigate } from '#services/routing/navigation.ts'
import { isPresenting, uiStore } from '#services/ui-state/ui-store.ts'
import { clickButton } from './testing/controls.ts'
import { click, playUntil, press, reloadApp, renderApp, settled } from './testing/render-app.tsx'

const LESSON = '---\ntitle: Two steps\n---\n\n## One\n> focus: text\n\n- a\n\n## Two\n> focus: text\n\n- b\n'

const nextPopState = () => new Promise((resolve) => addEventListener('popstate', resolve, { once: true }))

async function go(by: number): Promise<void> {
  history.go(by)
  await act(nextPopState)
  await settled()
}

/** Opens the app at Teach, and goes on to `fragment`. */
async function visitAfterTeach(fragment: string) {
  const run = await renderApp('#/teach')
  act(() => navigate(fragment))
  await settled()
  return run
}

const readPage = () => [currentRoute().kind, isPresenting() ? 'presentation' : uiStore.getState().dialog]

const OVERLAYS = [
  ['presentation', () => press('p')],
  ['scenarios', () => clickButton(/^Scenarios/)],
] as const

test.for(OVERLAYS)('Back closes the %s, and Forward opens it again', async ([overlay, open]) => {
  await visitAfterTeach('#/')
  await open()
  await go(-1)
  expect(readPage()).toEqual(['cluster', null])
  await go(1)
  expect(readPage()).toEqual(['cluster', overlay])
  await go(-2)
  expect(readPage()).toEqual(['teach', null])
})

test.for(OVERLAYS)('Escape leaves no entry of the %s behind', async ([, open]) => {
  await visitAfterTeach('#/')
  await open()
  await press('{Escape}')
  await go(-1)
  expect(readPage()).toEqual(['teach', null])
})

test('Back keeps an edit that was made while presenting, and the address still drops the link', async () => {
  const run = await visitAfterTeach('#/scenario/split-vote')
  await press('p')
  act(() => renameScenario(run, 'Mine'))
  await go(-1)
  expect([run.state.getState().scenario.name, location.hash]).toEqual(['Mine', ''])
})

test('a scenario that is chosen in the dialog takes the dialog’s entry', async () => {
  const run = await visitAfterTeach('#/')
  await clickButton(/^Scenarios/)
  await click(screen.getByRole('button', { name: /^A split vote/ }))
  await go(-1)
  expect([...readPage(), run.state.getState().scenario.name]).toEqual(['cluster', null, 'Fresh cluster'])
  await go(1)
  expect([...readPage(), run.state.getState().scenario.name]).toEqual(['cluster', null, 'A split vote'])
})

test('Back from a presented lesson stays at the slide that was shown, even by way of another page', async () => {
  await visitAfterTeach(`#/learn/${addLesson(LESSON)}/1`)
  const first = location.hash
  await press('p')
  await press('{PageDown}')
  const second = location.hash
  expect(second).not.toBe(first)
  await go(-1)
  expect([...readPage(), location.hash]).toEqual(['lesson', null, second])
  await go(1)
  await press('{PageUp}')
  act(() => navigate('#/learn'))
  await settled()
  expect(readPage()).toEqual(['course', null])
  await go(-1)
  expect([...readPage(), location.hash]).toEqual(['lesson', null, first])
})

test.for([
  ['Back', () => go(-1)],
  ['Escape', () => press('{Escape}')],
] as const)('%s returns from a presentation to the editor, which keeps its one entry', async ([, end]) => {
  await visitAfterTeach(`#/write/${addLesson(LESSON)}`)
  await clickButton('Present')
  expect(readPage()).toEqual(['lesson', 'presentation'])
  await end()
  expect(readPage()).toEqual(['lessonEditor', null])
  await go(-1)
  expect(readPage()).toEqual(['teach', null])
})

test.for([
  ['Back', () => go(-1)],
  ['its button', () => clickButton('Back to the lecture')],
  ['a reload', reloadApp],
] as const)('%s returns from a detour to the lesson, which keeps its one entry', async ([, end]) => {
  await visitAfterTeach('#/learn/raft-in-15-minutes/heartbeats')
  const step = location.hash
  await press('y')
  await clickButton(/^See it fail/)
  await end()
  expect([location.hash, uiStore.getState().detour]).toEqual([step, null])
  await go(-1)
  expect(readPage()).toEqual(['teach', null])
})

test('a lesson does not offer to reopen a scenario that it would hide', async () => {
  const run = await visitAfterTeach('#/learn/raft-in-15-minutes/3')
  await clickButton('Open in simulator')
  act(() => renameScenario(run, 'Mine'))
  await go(-1)
  expect(uiStore.getState().toast).toMatchObject({ text: expect.stringContaining('Mine'), action: null })
})

test('Teach offers slides from the run, in a dialog over the simulator', async () => {
  await renderApp('#/teach')
  await clickButton('Make slides from your run')
  expect(readPage()).toEqual(['cluster', 'lessonFromRun'])
  await go(-2)
  expect(readPage()).toEqual(['teach', null])
})

test.for([
  ['Back', () => go(-1)],
  ['the button', () => clickButton('Back to the lesson')],
] as const)(
  '%s returns from the harm of a wrong decision to its question',
  { tags: 'slow' },
  async ([, goBack]) => {
    await visitAfterTeach('#/learn/raft-in-ten-minutes/check')
    await clickButton(/^Accept/, await screen.findByRole('region', { name: 'Your decision' }))
    await playUntil(() => screen.queryByRole('button', { name: 'See it fail' }))
    await clickButton('See it fail')
    expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull()
    await goBack()
    expect(location.hash).toBe('#/learn/raft-in-ten-minutes/check')
    expect(screen.getByText(/^Raft decides otherwise: /)).toBeDefined()
    await go(-1)
    expect(readPage()).toEqual(['teach', null])
  },
)

test('in an exercise, the way back from that harm names the exercise', { tags: 'slow' }, async () => {
  await visitAfterTeach('#/learn/practice/vote/1961667617')
  await clickButton('Refuse the vote', await screen.findByRole('region', { name: 'Your decision' }))
  await clickButton(/^Check answer/)
  await playUntil(() => screen.queryByRole('button', { name: 'See it fail' }))
  await clickButton('See it fail')
  await clickButton('Back to the exercise')
  expect(screen.queryByRole('button', { name: 'Try again' })).not.toBeNull()
})
