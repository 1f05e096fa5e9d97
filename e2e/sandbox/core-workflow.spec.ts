import type { Page } from '@playwright/test'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { inOrder, sourcePattern } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  chooseAction,
  clickPause,
  clickPlay,
  clusterStage,
  currentEventRows,
  dialogByTitle,
  eventList,
  expectPaused,
  leaderButton,
  logGrid,
  openApp,
  openPanelTab,
  openTimeline,
  playbackControls,
  readDisplayedState,
  readLeaderId,
  readShareLink,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const clickControl = (page: Page, name: string) =>
  playbackControls(page).getByRole('button', { name }).click()

/** Opens the app, pauses after the first election, and returns the leader's ID. */
async function openWithLeader(page: Page): Promise<number> {
  await openApp(page)
  await expect(leaderButton(page)).toHaveCount(1)
  await clickPause(page)
  return readLeaderId(page)
}

/**
 * Opens the default cluster, paused at a fixed time after its first commit, and returns the leader's ID. Whether
 * the next election has split votes depends on when the leader is lost.
 */
async function openAfterFirstCommit(page: Page): Promise<number> {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 300))
  return readLeaderId(page)
}

async function sendCommand(page: Page, id: number, text: string): Promise<void> {
  await serverButton(page, id).click()
  await actionBar(page)
    .getByRole('button', { name: `Send a command to S${id}` })
    .click()
  const box = actionBar(page).getByRole('textbox', { name: 'Command' })
  await box.fill(text)
  await box.press('Enter')
  await expect(box).toHaveValue('')
  await box.press('Escape')
  await expect(box).toBeHidden()
  // A second click deselects the server.
  await serverButton(page, id).click()
}

/** Returns the distinct logs on screen, each as a sequence of terms such as `1 1 2 3`. */
async function termsInLogs(page: Page): Promise<readonly string[]> {
  const cells = logGrid(page).getByRole('gridcell', { name: /^S\d, entry/ })
  const labels = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('aria-label') ?? ''))
  const ofServer = (id: number) => labels.filter((label) => label.startsWith(`S${id},`))
  const termIn = (label: string) => /term (\d+)/.exec(label)?.[1]
  return [...new Set([1, 2, 3, 4, 5].map((id) => ofServer(id).map(termIn).join(' ')))]
}

test('five servers elect a leader without any input @journey', async ({ page }) => {
  await openApp(page)
  await expect(clusterStage(page).getByRole('button', { name: /^S\d,/ })).toHaveCount(5)
  await expect(leaderButton(page)).toBeVisible()
  await expect(page.getByText('Term 1 · Leader S3', { exact: true })).toBeVisible()
})

test('playback can be paused, stepped in both directions, and scrubbed @journey', async ({ page }) => {
  await openWithLeader(page)
  await expectPaused(page)
  // Two events can show the same time and servers, but not the same row in this list.
  await openPanelTab(page, 'Events')
  const here = await readDisplayedState(page)
  await clickControl(page, 'Next event')
  await expect.poll(() => readDisplayedState(page)).not.toEqual(here)
  const next = await readDisplayedState(page)
  await clickControl(page, 'Previous event')
  await expect.poll(() => readTimeMs(page)).toBeLessThan(Number.parseFloat(next[0] ?? ''))
  const back = await readDisplayedState(page)
  expect(back.slice(1, 6)).toEqual(here.slice(1, 6))
  await clickControl(page, 'Next event')
  await expect.poll(() => readDisplayedState(page)).toEqual(next)

  await openTimeline(page)
  // The playhead is placed in an animation frame after the canvas appears. Hovering waits until it stands still.
  await page.locator('.timeline-playhead').hover()
  const box = await page.locator('.timeline-playhead').boundingBox()
  if (box === null) throw new Error('the playhead is not visible')
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x - 30, y)
  await page.mouse.move(x - 120, y, { steps: 5 })
  await page.mouse.up()
  await expect.poll(() => readTimeMs(page)).toBeLessThan(Number.parseFloat(back[0] ?? '') - 10)
  expect(await readDisplayedState(page)).not.toEqual(back)
})

test('a crashed leader is replaced, and undo and redo restore identical states @journey', async ({
  page,
}) => {
  const first = await openAfterFirstCommit(page)
  const before = await readDisplayedState(page)
  const linkBefore = await readShareLink(page)
  await serverButton(page, first).click()
  await actionBar(page)
    .getByRole('button', { name: `Crash S${first}` })
    .click()
  await expect(serverButton(page, first, 'crashed')).toBeVisible()
  await serverButton(page, first).click()
  const after = await readDisplayedState(page)
  const linkAfter = await readShareLink(page)

  await clickControl(page, 'Undo')
  await expect(serverButton(page, first, 'leader')).toBeVisible()
  expect((await readDisplayedState(page)).slice(0, -1)).toEqual(before.slice(0, -1))
  expect(await hashOf(await readShareLink(page))).toBe(await hashOf(linkBefore))
  await clickControl(page, 'Redo')
  await expect(serverButton(page, first, 'crashed')).toBeVisible()
  expect(await readDisplayedState(page)).toEqual(after)
  expect(await readShareLink(page)).toBe(linkAfter)

  await clickPlay(page)
  await expect(leaderButton(page)).toHaveCount(1)
  await clickPause(page)
  expect(await readLeaderId(page)).not.toBe(first)
  await expect(leaderButton(page)).toHaveAccessibleName(/term 2/)
})

async function hashOf(link: string): Promise<number | null> {
  const decoded = await decodeScenarioLink(new URL(link).hash)
  return decoded.ok ? decoded.stateHash : null
}

test('a minority leader’s log is repaired after a partition heals @journey', async ({ page }) => {
  const old = await openAfterFirstCommit(page)
  await openPanelTab(page, 'Events')
  const follower = (old % 5) + 1
  await expect(serverButton(page, old, 'committed to 1')).toBeVisible()
  await test.step('split the network', async () => {
    await chooseAction(page, 'Draw a partition')
    const apply = actionBar(page).getByRole('button', { name: 'Partition', exact: true })
    await expect(apply).toBeDisabled()
    await serverButton(page, old).click()
    await serverButton(page, follower).click()
    await apply.click()
    await expect(clusterStage(page).getByText('6 links cut')).toBeVisible()
    await expect(currentEventRows(page)).toContainText(sourcePattern('partition'))
  })
  await test.step('a command to the leader in the minority is not committed', async () => {
    await sendCommand(page, old, 'put x 3')
    await clickPlay(page)
    await expect(serverButton(page, old, 'log ends at 2, known to be committed to [01]')).toBeVisible()
    await expect(serverButton(page, follower, 'log ends at 2, known to be committed to [01]')).toBeVisible()
  })
  await test.step('the majority elects its own leader, and commits', async () => {
    await expect(leaderButton(page)).toHaveCount(2)
    await clickPause(page)
    const ids = await leaderButton(page).evaluateAll((all) =>
      all.map((one) => Number(one.getAttribute('aria-label')?.charAt(1))),
    )
    const [newLeader = 0] = ids.filter((id) => id !== old)
    await sendCommand(page, newLeader, 'put y 7')
    await clickPlay(page)
    await expect(serverButton(page, newLeader, 'committed to [3-9]')).toBeVisible()
  })
  await test.step('the network heals: the old leader’s entry is struck out, and erased', async () => {
    await page.getByRole('button', { name: 'Key', exact: true }).click()
    await clickPause(page)
    await actionBar(page).getByRole('button', { name: 'Heal the network' }).click()
    const deletion = eventList(page)
      .getByText(
        inOrder(
          sourcePattern('deletedEntriesStatement', { entries: /entr(y|ies) 2.*/ }),
          sourcePattern('conflictingEntry', { index: 2, term: 1 }),
        ),
      )
      .first()
    await expect(deletion).toBeVisible()
    await expect(serverButton(page, old, 'follower.*committed to [1-9]')).toBeVisible()
    await expect(serverButton(page, follower, 'follower.*committed to [1-9]')).toBeVisible()
    await expect.poll(() => termsInLogs(page)).toEqual([expect.stringMatching(/^1( [2-9])+$/)])
    await clickPause(page)
    await expect(leaderButton(page)).toHaveCount(1)
    // The strikethrough is brief, so go back to just before the deletion.
    await deletion.click()
    await clickControl(page, 'Previous event')
    const struckOut = logGrid(page).getByRole('gridcell', { name: /about to be deleted/ })
    await expect(struckOut.first()).toBeVisible()
  })
})

test('an empty command box sends the command that it suggests', async ({ page }) => {
  const leader = await openWithLeader(page)
  await sendCommand(page, leader, '')
  await openPanelTab(page, 'Events')
  await expect(currentEventRows(page).first()).toContainText(
    sourcePattern('clientSent', { command: 'x←1', server: `S${leader}` }),
  )
})

test('a copied link reproduces the same state in another browser profile @journey', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const first = await openWithLeader(page)
  await sendCommand(page, first, 'put x 3')
  await clickPlay(page)
  await expect(serverButton(page, first, 'committed to 1')).toBeVisible()
  await clickPause(page)
  await serverButton(page, 2).click()
  await openPanelTab(page, 'Events')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('status').getByText('Link copied')).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await page.keyboard.press('Escape')
  const state = await readDisplayedState(page)
  expect(state.join()).toContain('S3, entry 1: x←3')

  const other = await newIsolatedPage()
  await other.goto(link)
  await waitForCluster(other)
  await expectPaused(other)
  await openPanelTab(other, 'Events')
  await expect.poll(() => readDisplayedState(other)).toEqual(state)
  await expect(serverButton(other, 2)).toHaveAttribute('aria-pressed', 'true')
  await expect(other.getByRole('button', { name: 'Fresh cluster' })).toBeVisible()
  expect(await readShareLink(other)).toBe(link)
  // Creating the link waited for the state hash, so the replay check has finished too.
  expect(await other.getByText(sourcePattern('replayMismatch')).count()).toBe(0)
  expect(await hashOf(link)).not.toBeNull()

  // Both runs also continue identically.
  for (const visitor of [page, other]) {
    for (let i = 0; i < 4; i++) {
      const before = await readDisplayedState(visitor)
      await clickControl(visitor, 'Next event')
      await expect.poll(() => readDisplayedState(visitor)).not.toEqual(before)
    }
  }
  await expect(async () =>
    expect(await readDisplayedState(other)).toEqual(await readDisplayedState(page)),
  ).toPass({ timeout: 15_000 })
})
