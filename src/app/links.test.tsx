import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { navigate } from '#services/routing/navigation.ts'
import { describeMissingStep } from '#services/sharing/link-notices.ts'
import { UNKNOWN_ADDRESS_MESSAGE } from '#services/sharing/unknown-address.ts'
import { click, press, renderApp } from './testing/render-app.tsx'

const TRUNCATED_ERROR = sourceText('linkIncomplete')
const VERSION_ERROR = sourceText('linkNewerVersion')
const INVALID_ERROR = sourceText('linkInvalid')

const linkTo = (name: string, stateHash: number | null = null) =>
  encodeScenarioLink({ ...FRESH_SCENARIO, name, view: { ...FRESH_SCENARIO.view, at: millis(90) } }, stateHash)
const button = (name: string | RegExp) => screen.getByRole('button', { name })

const link = await linkTo('A scenario that was shared')
const corruptLink = `${link.slice(0, 30)}${link.charAt(30) === 'A' ? 'B' : 'A'}${link.slice(31)}`

test.for([
  ['that is truncated', link.slice(0, link.length / 2), TRUNCATED_ERROR],
  ['with only a version tag', '#w1.', TRUNCATED_ERROR],
  ['with a corrupt character', corruptLink, INVALID_ERROR],
  ['from a newer version', '#w9.AAAA', VERSION_ERROR],
  ['with an unrelated fragment', '#hello', INVALID_ERROR],
  ['with markup in place of its data', '#w1.%20%3Cscript%3E!!', TRUNCATED_ERROR],
  ['with invalid characters', '#w1.AAAA=script%3E!!', INVALID_ERROR],
] as const)('a link %s shows an error and falls back to a fresh cluster', async ([, fragment, sentence]) => {
  const run = await renderApp(fragment)
  expect(screen.getByRole('alert').textContent).toBe(sentence)
  expect(run.state.getState()).toMatchObject({
    scenario: FRESH_SCENARIO,
    playing: true,
    status: { kind: 'ready' },
  })
})

test('a link of over 1 MB shows an error and falls back to a fresh cluster', { tags: 'slow' }, async () => {
  const run = await renderApp(`#w1.${'QUJD'.repeat(250_000)}`)
  expect(screen.getByRole('alert').textContent).toBe(`${INVALID_ERROR} ${sourceText('linkTooLong')}`)
  expect(run.state.getState().scenario).toEqual(FRESH_SCENARIO)
})

test('an invalid link leaves the current scenario unchanged, and its error can be closed', {
  tags: 'slow',
}, async () => {
  const run = await renderApp(link)
  await press('1x')
  navigate('#w9.AAAA')
  await screen.findAllByText(VERSION_ERROR)
  await click(button('Close'))
  expect(screen.queryByText(VERSION_ERROR)).toBeNull()
  expect(run.state.getState().scenario.script).toMatchObject([{ act: { kind: 'Crash', server: 1 } }])
})

test('a link with a different state hash reports a replay mismatch and its time', {
  tags: 'slow',
}, async () => {
  const run = await renderApp(await linkTo('Mismatch', 12345))
  const warning = sourceText('replayMismatch', { time: 90 })
  await screen.findByText(warning)
  await click(button('Got it'))
  expect(screen.queryByText(warning)).toBeNull()
  expect(run.player.now).toBe(millis(90))
})

test('each link saves the work before it, and older work is not evicted', { tags: 'slow' }, async () => {
  const names = Array.from({ length: 12 }, (_, i) => `Work ${i + 1}`)
  await renderApp(await linkTo('Work 1'))
  for (const [i, name] of names.entries()) {
    await press('1x')
    navigate(await linkTo(`Work ${i + 2}`))
    await screen.findByText(sourceText('workSaved', { name }))
  }
  await click(button(/^Scenarios/))
  const saved = within(await screen.findByRole('region', { name: 'Your earlier work' }))
  await click(saved.getByRole('button', { name: /^Show all/ }))
  expect(saved.getAllByText(/^Work \d+$/).map(({ textContent }) => textContent)).toEqual(names.toReversed())
})

test('a lesson link opens despite appended text, and one to a missing step says so', {
  tags: 'slow',
}, async () => {
  await renderApp('#/learn/is-a-majority-enough/2）。?utm_source=chat')
  const [step, count] = document.querySelector('.lesson-count')?.textContent.split(' / ') ?? []
  expect(step).toBe('2')
  navigate('#/learn/is-a-majority-enough/100')
  await screen.findByText(describeMissingStep(100, Number(count)))
})

test('an unknown address says so, and leads to the simulator', async () => {
  await renderApp('#/lern/two-leaders')
  expect(document.body.textContent).toContain(UNKNOWN_ADDRESS_MESSAGE)
  await click(button('Open the simulator'))
  await screen.findByRole('region', { name: 'Cluster' })
})
