import type { Page } from '@playwright/test'
import { SCENARIO_LIBRARY } from '../src/content/library/library.ts'
import { millis } from '../src/core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../src/core/scenario/scenario.ts'
import { isClean } from './is-clean.ts'
import {
  cluster,
  clusterOf,
  dialog,
  isPaused,
  libraryScenario,
  linkTo,
  open,
  openTab,
  server,
  story,
  storyBar,
  timeOf,
} from './screen.ts'
import { expect, test } from './visit.ts'

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

const openFromLibrary = async (page: Page, title: string) => {
  await page.getByRole('button', { name: 'Scenarios', exact: true }).click()
  await dialog(page, 'Scenarios')
    .getByRole('button', { name: new RegExp(`^${escaped(title)} `) })
    .click()
  await expect(dialog(page, 'Scenarios')).toBeHidden()
}

test('every library scenario opens from the dialog, paused and with its tour', async ({ page }) => {
  test.setTimeout(180_000)
  await open(page)
  for (const { id, title, scenario } of SCENARIO_LIBRARY) {
    await test.step(title, async () => {
      await openFromLibrary(page, title)
      await expect(page).toHaveTitle(`${scenario.name} — Whitewater`)
      // Membership changes may already have added servers.
      const servers = cluster(page).getByRole('button', { name: /^S\d,/ })
      await expect.poll(() => servers.count()).toBeGreaterThanOrEqual(scenario.servers)
      const at = scenario.view.at / 1000
      if (id === 'fresh') {
        await expect.poll(() => timeOf(page)).toBeGreaterThan(at)
        return
      }
      await expect(storyBar(page)).toContainText(scenario.name)
      await expect(storyBar(page)).toContainText(/Watch|Count/)
      await isPaused(page)
      expect(await timeOf(page)).toBe(at)
    })
  }
})

test('the last step offers the next scenario', async ({ page }) => {
  await open(page)
  await openFromLibrary(page, 'The first election')
  for (const [words, button] of [
    ['Watch the ring of S4 run out.', 'Next'],
    ['S4’s time is up first', 'Next'],
    ['one vote in a term', 'Next'],
    ['S4 has three of five votes', 'Next: A split vote'],
    ['each vote has the colour', 'Next'],
  ] as const) {
    await expect(storyBar(page)).toContainText(words, { timeout: 10_000 })
    await storyBar(page).getByRole('button', { name: button, exact: true }).click()
  }
})

test('a tour fits on a phone and has no axe violations', async ({ newVisitor }) => {
  const page = await newVisitor({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  const story = SCENARIO_LIBRARY.find(({ id }) => id === 'remove-leader')?.scenario ?? DEFAULT_SCENARIO
  await open(page, await linkTo(story, story.view.at / 1000))
  await expect(storyBar(page)).toContainText('Watch whose copies count')
  await expect(storyBar(page)).not.toBeFocused()
  await expect(storyBar(page).getByRole('button', { name: 'Next', exact: true })).toBeInViewport({ ratio: 1 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await isClean(page, 'the story', '.caption-bar')
})

test('an intervention truncates the tour, and undo restores it', async ({ page }) => {
  await open(page)
  await openFromLibrary(page, 'A split vote')
  await expect(storyBar(page)).toContainText('Watch the colours')
  await page.keyboard.press('ArrowRight')
  await expect(storyBar(page)).toContainText('S5 starts an election.')
  await storyBar(page).getByRole('button', { name: 'Back' }).click()
  await expect(storyBar(page)).toContainText('Watch the colours')
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await expect(storyBar(page)).toContainText('S1 has crashed.')
  await expect(storyBar(page).getByRole('listitem')).toHaveCount(1)
  await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
  await expect(storyBar(page).getByRole('listitem')).toHaveCount(5)
  await storyBar(page).getByRole('button', { name: 'Close the story' }).click()
  await expect(page.getByRole('region', { name: 'Now' })).toBeVisible()
})

test('a scenario without a tour shows the live caption', async ({ page }) => {
  await open(page, await linkTo(libraryScenario('split-vote'), 174))
  await expect(page.getByRole('region', { name: 'Now' })).toContainText('S1 does not vote for S2.')
  await expect(storyBar(page)).toBeHidden()
})

test('the new-cluster form sets the server count and validates the seed', async ({ page }) => {
  await open(page)
  await page.getByRole('button', { name: 'Scenarios', exact: true }).click()
  const form = dialog(page, 'Scenarios').getByRole('form', { name: 'New cluster' })
  await form.getByRole('radio', { name: '9' }).check({ force: true })
  const seed = form.getByRole('textbox', { name: /Seed/ })
  await seed.fill('minus one')
  await expect(form.getByText('A whole number from 0 to 4,294,967,295.')).toBeVisible()
  await expect(form.getByRole('button', { name: 'Start' })).toBeDisabled()
  await seed.fill('31')
  await form.getByRole('button', { name: 'Start' }).click()
  await expect(server(page, 9)).toBeVisible()
  await expect(cluster(page).getByRole('button', { name: /^S\d,/ })).toHaveCount(9)
})

test('after a long seek, the event list is scrolled to the current event', async ({ page }) => {
  await open(page, await linkTo(libraryScenario('figure-7'), 180))
  await openTab(page, 'Clients')
  await open(page, await linkTo(clusterOf(5, { clientRate: 200 }), 5400))
  await openTab(page, 'What happened')
  const last = story(page).getByRole('listitem').last()
  await expect(last).toContainText(/^5.400/, { timeout: 15_000 })
  await expect(last).toBeInViewport()
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeHidden()
})

test('scrolling up in a busy event list shows the most recent events', async ({ page }) => {
  const far = { latencyMin: millis(100), latencyMax: millis(200), rpcTimeout: millis(800) }
  const patient = { electionTimeoutMin: millis(1000), electionTimeoutMax: millis(2000) }
  const crowd = clusterOf(9, { clientRate: 20, heartbeatInterval: millis(13), ...far, ...patient })
  await open(page, await linkTo(crowd, 5000, { slowdown: 10 }))
  await page.keyboard.press('Space')
  // While the list follows playback, it renders only the visible rows.
  await expect.poll(() => story(page).getByRole('listitem').count()).toBeLessThan(12)
  await story(page).hover()
  await page.mouse.wheel(0, -60)
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible()
  // The list must not have jumped to its oldest rows.
  const above = await story(page).evaluate((list) => list.parentElement?.scrollTop ?? 0)
  expect(above).toBeGreaterThan(100)
})

test('servers do not animate into position when another scenario opens', async ({ page }) => {
  await open(page, await linkTo(clusterOf(1), 0))
  const places = page.evaluate(async () => {
    const seen = new Set<string>()
    const until = performance.now() + 3000
    while (performance.now() < until) {
      const all = [...document.querySelectorAll('.server')]
      if (all.length === 9) seen.add(all.map((one) => one.getAttribute('transform')).join())
      await new Promise(requestAnimationFrame)
    }
    return [...seen]
  })
  await page.goto(await linkTo(clusterOf(9), 0))
  expect(await places).toHaveLength(1)
})

test('in a split vote, each vote has its candidate’s color and label', async ({ page }) => {
  await open(page, await linkTo(libraryScenario('split-vote'), 174))
  const votes = (id: number) => server(page, id).locator('.server-pip circle')
  const colorOf = (id: number) =>
    votes(id)
      .first()
      .evaluate((pip) => getComputedStyle(pip).fill)
  await expect(server(page, 1, 'follower, voted for S5')).toBeVisible()
  await expect(server(page, 3, 'follower, voted for S2')).toBeVisible()
  await expect(votes(1)).toHaveCount(1)
  expect(await colorOf(1)).toBe(await colorOf(5))
  expect(await colorOf(3)).toBe(await colorOf(2))
  expect(new Set(await Promise.all([2, 4, 5].map(colorOf))).size).toBe(3)
})
