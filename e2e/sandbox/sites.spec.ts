import type { Page } from '@playwright/test'
import { inOrder, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseClusterOption,
  clickPause,
  clickPlay,
  clusterStage,
  dialogByTitle,
  eventList,
  findTextSmallerThan,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  readShareLink,
  runCommand,
  scenarioLinkAt,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const site = (page: Page, name: string) => clusterStage(page).getByRole('button', { name: `Site ${name}` })

test('two data centers take three clicks, and can then be edited and shared', async ({ page }) => {
  await openApp(page)
  await chooseClusterOption(page, 'Settings')
  const settings = dialogByTitle(page, 'Settings')
  await settings.getByRole('button', { name: 'Sites', exact: true }).click()
  await settings.getByRole('button', { name: 'Two data centers' }).click()
  await expect(site(page, 'East')).toHaveAccessibleName(/with S1, S2 and S3$/)
  await expect(clusterStage(page).getByText('10 ms', { exact: true })).toBeVisible()
  await expect(settings.getByText('No warnings')).toBeVisible()

  await clickPause(page)
  await settings.getByRole('combobox', { name: 'Site of S1' }).selectOption('West')
  await settings.getByRole('combobox', { name: 'Location of C2' }).selectOption('in West')
  const latency = settings.getByRole('textbox', { name: 'Between East and West' })
  await latency.fill('0')
  await expect(settings.getByRole('alert')).toContainText(sourcePattern('invalidSiteLatency'))
  await latency.fill('90')
  await latency.press('Enter')
  await expect(
    settings.getByText(
      inOrder(
        sourceText('siteLatencyWarning', { site: 'East', other: 'West', latency: '90 ms' }),
        sourcePattern('slowVoteWarning'),
      ),
    ),
  ).toBeVisible()
  await expectNoAxeViolations(page, 'the Sites page')

  await page.keyboard.press('Escape')
  const link = await readShareLink(page)
  await page.goto('about:blank')
  await page.goto(link)
  await expect(site(page, 'West')).toHaveAccessibleName(/with S1, S4 and S5$/)
  await expect(clusterStage(page).getByText('90 ms', { exact: true })).toBeVisible()
  await expect(page.getByRole('button', { name: /^Client C2 in West/ })).toBeVisible()

  await runCommand(page, 'Start a new cluster with 3 servers')
  await expect(site(page, 'West')).toHaveAccessibleName(/with S3$/)
})

test('a whole site can be crashed and disconnected, by keyboard and in present mode', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('two-data-centers'), 1000))
  await site(page, 'East').press('Enter')
  const actions = page.getByRole('toolbar', { name: 'Site East' })
  await actions.getByRole('button', { name: 'Restart East' }).press('Enter')
  await expect(actions.getByRole('button', { name: 'Crash East' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(serverButton(page, 3)).toHaveAccessibleName(/down|crashed/i)
  await page.keyboard.press('Escape')
  await expect(actions).toBeHidden()

  await runCommand(page, 'Present')
  await site(page, 'West').click()
  await page.getByRole('button', { name: 'Disconnect West' }).click()
  await expect(site(page, 'West')).toHaveAccessibleName(/disconnected$/)
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  await runCommand(page, 'West: Reconnect')
  await expect(site(page, 'West')).not.toHaveAccessibleName(/disconnected$/)
})

test('a client next to an isolated server loses its requests to the others', async ({ page }) => {
  await openApp(page)
  await clickPause(page)
  await runCommand(page, 'S2: Isolate')
  await openPanelTab(page, 'Events')
  await openPanelTab(page, 'Clients')
  await page.getByRole('combobox', { name: 'Location of C1' }).selectOption('next to S2')
  await expect(page.getByRole('button', { name: /^Client C1 next to S2/ })).toBeVisible()
  await page.getByRole('combobox', { name: 'Send to' }).selectOption('S4')
  await page.getByLabel('Command for the cluster').fill('put x 1')
  await page.keyboard.press('Enter')
  await clickPlay(page)
  await expect(eventList(page)).toContainText(
    sourcePattern('lostToCut', { message: /C1’s .*/, recipient: 'S4' }),
  )
})
