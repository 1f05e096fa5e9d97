// Finds and operates the controls of a page that `renderApp` has opened.

import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect } from 'vitest'
import { click, press } from './render-app.tsx'

type Name = string | RegExp

/** Returns the region with this name. Throws unless there is exactly one. */
export const region = (name: Name): HTMLElement => screen.getByRole('region', { name })

/** Returns the page's main heading, if it has one. */
export const pageTitle = (): HTMLElement | null => document.querySelector('h1')

/** Returns the button with this name. Throws unless there is exactly one. */
export const button = (name: Name, container = document.body): HTMLElement =>
  within(container).getByRole('button', { name })

/** Returns a server on the ring if its label goes on with `state`, such as `leader, term 2`. */
export const queryServer = (id: number, state: string, container = document.body): HTMLElement | null =>
  container.querySelector(`.ring-pane [role=button][aria-label^="S${id}, ${state}"]`)

/** Returns a server on the ring. Throws if there is none. */
export const server = (id: number, container = document.body): HTMLElement =>
  queryServer(id, '', container) ?? expect.unreachable(`S${id} is not on the ring.`)

/** Waits for a button, clicks it and waits for `settled`. */
export const clickButton = async (name: Name, container = document.body): Promise<void> =>
  click(await within(container).findByRole('button', { name }))

/** Waits for a link, follows it and waits for `settled`. */
export const clickLink = async (name: Name): Promise<void> => click(await screen.findByRole('link', { name }))

/** Waits until the element that `find` returns contains a text. All kinds of white space are equal. */
export async function expectText(find: () => Element | null, text: Name): Promise<void> {
  const normalize = (text = '') => text.replace(/\s+/g, ' ').trim()
  const expected = typeof text === 'string' ? normalize(text) : text
  await waitFor(() => expect(normalize(find()?.textContent)).toMatch(expected))
}

/** Chooses the first result for `query` in the command palette. */
export async function runCommand(query: string): Promise<void> {
  await press('{Control>}k{/Control}')
  const palette = await screen.findByRole('dialog', { name: 'Command palette' })
  fireEvent.change(within(palette).getByRole('combobox'), { target: { value: query } })
  await expectText(() => palette.querySelector('[role=option]'), query)
  await click(palette.querySelector('[role=option]') ?? palette)
}
