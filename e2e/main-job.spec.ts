import type { Page } from '@playwright/test'
import { decodeScenarioLink } from '../src/core/scenario/link.ts'
import {
  cluster,
  dialog,
  drawn,
  isPaused,
  leader,
  leaderId,
  linkOf,
  logs,
  moment,
  open,
  pause,
  play,
  playback,
  playhead,
  present,
  server,
  setSpeed,
  story,
  timeOf,
  toolbar,
} from './screen.ts'
import { expect, test } from './visit.ts'

const step = (page: Page, name: string) => playback(page).getByRole('button', { name }).click()

/** Opens the app, pauses after the first election, and returns the leader's ID. */
async function led(page: Page): Promise<number> {
  await open(page)
  await setSpeed(page, 9)
  await expect(leader(page)).toHaveCount(1)
  await pause(page)
  return leaderId(page)
}

async function command(page: Page, id: number, text: string): Promise<void> {
  await server(page, id).click()
  await cluster(page)
    .getByRole('button', { name: `Send a command to S${id}` })
    .click()
  const box = cluster(page).getByRole('textbox', { name: 'Command' })
  await box.fill(text)
  await box.press('Enter')
  await expect(box).toHaveValue('')
  await box.press('Escape')
  await expect(box).toBeHidden()
  // A second click deselects the server.
  await server(page, id).click()
}

/** Returns the distinct logs on screen, each as a sequence of terms such as `1 1 2 3`. */
async function termsInLogs(page: Page): Promise<readonly string[]> {
  const cells = logs(page).getByRole('gridcell', { name: /^S\d, entry/ })
  const labels = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('aria-label') ?? ''))
  const ofServer = (id: number) => labels.filter((label) => label.startsWith(`S${id},`))
  const termIn = (label: string) => /term (\d+)/.exec(label)?.[1]
  return [...new Set([1, 2, 3, 4, 5].map((id) => ofServer(id).map(termIn).join(' ')))]
}

test('five servers elect a leader within three seconds of page load', async ({ page }) => {
  await open(page)
  const start = Date.now()
  await expect(cluster(page).getByRole('button', { name: /^S\d,/ })).toHaveCount(5)
  await expect(leader(page)).toBeVisible({ timeout: 3000 })
  expect(Date.now() - start).toBeLessThan(3000)
  await expect(page.getByText('Leader S3', { exact: true })).toBeVisible()
})

test('playback can be paused, stepped in both directions, and scrubbed', async ({ page }) => {
  await led(page)
  await isPaused(page)
  const here = await moment(page)
  await step(page, 'Next event')
  await expect.poll(() => moment(page)).not.toEqual(here)
  const next = await moment(page)
  await step(page, 'Previous event')
  await expect.poll(() => timeOf(page)).toBeLessThan(Number.parseFloat(next[0] ?? ''))
  const back = await moment(page)
  expect(back.slice(1, 6)).toEqual(here.slice(1, 6))
  await step(page, 'Next event')
  await expect.poll(() => moment(page)).toEqual(next)

  const box = await playhead(page).boundingBox()
  if (box === null) throw new Error('the playhead is not visible')
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x - 30, y)
  await page.mouse.move(x - 120, y, { steps: 5 })
  await page.mouse.up()
  await expect.poll(() => timeOf(page)).toBeLessThan(Number.parseFloat(back[0] ?? '') - 10)
  expect(await moment(page)).not.toEqual(back)
})

test('a crashed leader is replaced, and undo and redo restore identical states', async ({ page }) => {
  const first = await led(page)
  const before = await moment(page)
  const linkBefore = await linkOf(page)
  await server(page, first).click()
  await cluster(page)
    .getByRole('button', { name: `Crash S${first}` })
    .click()
  await expect(server(page, first, 'crashed')).toBeVisible()
  await server(page, first).click()
  const after = await moment(page)
  const linkAfter = await linkOf(page)

  await step(page, 'Undo')
  await expect(server(page, first, 'leader')).toBeVisible()
  expect((await moment(page)).slice(0, -1)).toEqual(before.slice(0, -1))
  expect(await hashOf(await linkOf(page))).toBe(await hashOf(linkBefore))
  await step(page, 'Redo')
  await expect(server(page, first, 'crashed')).toBeVisible()
  expect(await moment(page)).toEqual(after)
  expect(await linkOf(page)).toBe(linkAfter)

  await play(page)
  await expect(leader(page)).toHaveCount(1)
  await pause(page)
  expect(await leaderId(page)).not.toBe(first)
  await expect(leader(page)).toHaveAccessibleName(/term 2/)
})

async function hashOf(link: string): Promise<number | null> {
  const decoded = await decodeScenarioLink(new URL(link).hash)
  return decoded.ok ? decoded.stateHash : null
}

test('a minority leader’s log is repaired after a partition heals', async ({ page }) => {
  const old = await led(page)
  const friend = (old % 5) + 1
  await test.step('the leader commits its no-op', async () => {
    await play(page)
    await expect(server(page, old, 'committed to 1')).toBeVisible()
    await pause(page)
  })
  await test.step('split the network', async () => {
    await toolbar(page).getByRole('button', { name: 'Partition' }).click()
    const apply = cluster(page).getByRole('button', { name: 'Partition', exact: true }).first()
    await expect(apply).toBeDisabled()
    await server(page, old).click()
    await server(page, friend).click()
    await apply.click()
    await expect(cluster(page).getByText('6 links cut')).toBeVisible()
    await expect(present(page)).toContainText('Partition: ')
  })
  await test.step('a command to the leader in the minority is not committed', async () => {
    await command(page, old, 'put x 3')
    await play(page)
    // Every client retry appends another entry.
    await expect(server(page, old, 'log to ([2-9]|1\\d), committed to [01]')).toBeVisible()
    await expect(server(page, friend, 'log to ([2-9]|1\\d), committed to [01]')).toBeVisible()
  })
  await test.step('the majority elects its own leader, and commits', async () => {
    await expect(leader(page)).toHaveCount(2)
    await pause(page)
    const ids = await leader(page).evaluateAll((all) =>
      all.map((one) => Number(one.getAttribute('aria-label')?.charAt(1))),
    )
    const [found = 0] = ids.filter((id) => id !== old)
    await command(page, found, 'put y 7')
    await play(page)
    await expect(server(page, found, 'committed to [3-9]')).toBeVisible()
  })
  await test.step('the network heals: the old leader’s entry is struck out, and erased', async () => {
    await page.getByRole('button', { name: 'Main', exact: true }).click()
    await pause(page)
    await cluster(page).getByRole('button', { name: 'Heal all' }).click()
    // The strikethrough is brief, so step through the events one by one.
    const struckOut = logs(page).getByRole('gridcell', { name: /about to be erased/ })
    await expect(async () => {
      await step(page, 'Next event')
      await expect(struckOut.first()).toBeVisible({ timeout: 100 })
    }).toPass({ timeout: 30_000, intervals: [0] })
    await play(page)
    await expect(
      story(page)
        .getByText(/^erased entr(y|ies) 2.*its entry 2 is of term 1/)
        .first(),
    ).toBeVisible()
    await expect(server(page, old, 'follower.*committed to [1-9]')).toBeVisible()
    await expect(server(page, friend, 'follower.*committed to [1-9]')).toBeVisible()
    // New entries keep arriving, so the logs are only intermittently equal.
    await expect.poll(() => termsInLogs(page)).toEqual([expect.stringMatching(/^1( [2-9])+$/)])
    await pause(page)
    await expect(leader(page)).toHaveCount(1)
  })
})

test('a copied link reproduces the same state in another browser profile', async ({
  page,
  context,
  newVisitor,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const first = await led(page)
  await command(page, first, 'put x 3')
  await play(page)
  await expect(server(page, first, 'committed to 2')).toBeVisible()
  await pause(page)
  await server(page, 2).click()
  await page.getByRole('tab', { name: 'What happened' }).click()
  await page.getByRole('button', { name: 'Share link' }).click()
  await dialog(page, 'Share').getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('status').getByText('Link copied')).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await page.keyboard.press('Escape')
  const mine = await moment(page)
  expect(mine.join()).toContain('S3, entry 2: x←3')

  const other = await newVisitor()
  await other.goto(link)
  await drawn(other)
  await isPaused(other)
  await expect.poll(() => moment(other)).toEqual(mine)
  await expect(server(other, 2)).toHaveAttribute('aria-pressed', 'true')
  await expect(other.getByRole('button', { name: 'Fresh cluster' })).toBeVisible()
  expect(await linkOf(other)).toBe(link)
  // Creating the link waited for the state hash, so the replay check has finished too.
  expect(await other.getByText('replays differently').count()).toBe(0)
  expect(await hashOf(link)).not.toBeNull()

  // Both runs also continue identically.
  for (const visitor of [page, other]) {
    for (let i = 0; i < 4; i++) {
      const before = await moment(visitor)
      await step(visitor, 'Next event')
      await expect.poll(() => moment(visitor)).not.toEqual(before)
    }
  }
  await expect(async () => expect(await moment(other)).toEqual(await moment(page))).toPass({ timeout: 5000 })
})
