// @module-tag slow
// Answering a question from the audience, through the Tools menu of present mode.

import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { getActiveViewRun } from '#ui/components/extensions/command-table.ts'
import { clickButton } from './testing/controls.ts'
import { click, playUntil, press, renderApp, settled } from './testing/render-app.tsx'
import { chooseFromMenu, readTexts } from './testing/simulator.ts'

const readSlide = () => readTexts('.slide-words, .presentation-position')
const isPlaying = () => document.querySelector('[data-animating]') !== null

async function presentSlide(id: string, slide: number): Promise<string[]> {
  await renderApp(`#/learn/${id}/${slide}`)
  await press('p')
  return readSlide()
}

async function search(text: string): Promise<void> {
  await click(await screen.findByRole('combobox'))
  await userEvent.paste(text)
  await settled()
}

test('a question plays a run as a detour, even one that a later slide has, and Escape returns', async () => {
  const before = await presentSlide('two-leaders', 1)
  await chooseFromMenu('Tools', /^Search for an answer/)
  await search('so what if S1 gets cut off from everyone but still thinks its the leader')
  const slideRun = getActiveViewRun()
  expect(slideRun?.state.getState().isFrozen).toBe(true)
  await click(screen.getAllByRole('option')[0] as HTMLElement)
  expect(slideRun?.state.getState().isFrozen).toBe(false)
  expect(isPlaying()).toBe(true)
  // The step's own words are about where playback will stop.
  expect(readTexts('.slide-words')).toEqual(['Can there be two leaders?'])
  await playUntil(() => !isPlaying())
  expect(readTexts('.slide-heading')).toEqual(['Two leaders have different terms'])
  await press('{Escape}')
  expect(readSlide()).toEqual(before)
})

test('a demonstration does not take the names of the slide’s servers', async () => {
  await presentSlide('figure-7', 1)
  expect(document.querySelector('.slide')?.textContent).toContain('(a)')
  await chooseFromMenu('Tools', /^Break a rule/)
  await screen.findByRole('searchbox')
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('searchbox')))
  await press('longest')
  await clickButton(/^See it fail/)
  await press('{PageDown}')
  expect(readTexts('.slide-heading').join()).toMatch(/^S\d makes the mistake$/)
})

test('a slide without a cluster leads to the search and the demonstrations, but breaks no rule', async () => {
  await renderApp('#/present/election')
  await chooseFromMenu('Tools', /^Search for an answer/)
  expect(await screen.findByRole('combobox')).toBeTruthy()
  await press('{Escape}')
  await chooseFromMenu('Tools', /^Break a rule/)
  const dialog = within(await screen.findByRole('dialog', { name: 'Break a rule' }))
  expect(dialog.queryAllByRole('radio')).toEqual([])
  expect(dialog.queryByRole('link', { name: /Build Raft/ })).toBeNull()
  await click(dialog.getAllByRole('button', { name: /^See it fail/ })[0] as HTMLElement)
  expect(readTexts('.slide-heading').join()).toMatch(/^The bug/)
})

test('the code of a run that was improvised on a question is not headed by its answer', async () => {
  await presentSlide('partition', 1)
  await clickButton(/S1$/)
  await press('q')
  const dialog = await screen.findByRole('dialog')
  await waitFor(() => expect(dialog.textContent).toContain('Can S1 commit it?'))
  expect(dialog.textContent).not.toContain('cannot commit')
})

test('a detour that answers the room plays a task’s solution, and Back leaves it in one press', async () => {
  const before = await presentSlide('two-leaders', 1)
  await chooseFromMenu('Tools', /^Search for an answer/)
  await search('What if a server restarts and forgets its vote?')
  await click(screen.getAllByRole('option')[0] as HTMLElement)
  await playUntil(() => /can vote twice/.test(readTexts('.slide-heading').join()))
  await press('{PageDown}')
  await playUntil(() => !isPlaying() && document.querySelector('.slide[data-asking]') === null)
  expect(readTexts('.presentation-position').join()).toContain('4 / 8')
  await press('{PageUp}')
  await playUntil(() => /can vote twice/.test(readTexts('.slide-heading').join()))
  await press('{PageUp}')
  expect(readSlide()).toEqual(before)
})
