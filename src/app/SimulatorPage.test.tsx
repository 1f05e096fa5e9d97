// @vitest-environment jsdom
import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { click, playUntil, press, renderApp, renderScenario } from './testing/render-app.tsx'

test('the cluster size changes from the menu, and the edited scenario can be reopened', async () => {
  await renderScenario(FRESH_SCENARIO, 400)
  const stage = () => within(screen.getByRole('region', { name: 'Cluster' }))
  await click(screen.getByRole('button', { name: 'Debugger' }))
  await press('2x')
  await click(screen.getByRole('button', { name: 'Cluster options' }))
  await click(screen.getByRole('menuitem', { name: /5 servers/ }))
  await click(await screen.findByRole('menuitem', { name: /7 servers/ }))
  expect(stage().getAllByRole('button', { name: /^S\d,/ })).toHaveLength(7)
  await click(await screen.findByRole('button', { name: 'Reopen' }))
  await stage().findByRole('button', { name: /^S2, crashed/ })
})

test('a first visit elects a leader', async () => {
  await renderApp()
  await playUntil(() => screen.queryByRole('button', { name: /^S3, leader, term 1/ }))
  expect(screen.queryByRole('tablist')).toBeNull()
})
