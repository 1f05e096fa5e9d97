import type { Page } from '@playwright/test'
import { anyOf, sourceText } from '#tooling/testing/source-text.ts'
import {
  crashServers,
  dialogByTitle,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  press,
  readTimeMs,
  reloadApp,
  runCommand,
  scenarioLinkAt,
  serverButton,
  settled,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const nameField = (page: Page) => page.getByLabel('Title', { exact: true })
const lectureNames = (page: Page) => page.locator('.lectures-list a b')

/** Waits until the write-ahead log is empty. */
const committed = (page: Page) =>
  expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).not.toContain('.pending.')

// A page whose database does not answer never settles, so these two helpers wait for the picture instead.

async function visit(page: Page, fragment = ''): Promise<void> {
  await page.goto(`/${fragment}`)
  await expect(serverButton(page, 1)).toBeVisible()
}

async function crash(page: Page, id: number): Promise<void> {
  await serverButton(page, id).click()
  await page.keyboard.press('x')
  await expect(serverButton(page, id, 'crashed')).toBeVisible()
}

/** Saves a scenario in which S1 has crashed, then blocks the database until `page` is closed. */
async function saveAndLock(page: Page): Promise<void> {
  await openPaused(page)
  await crashServers(page, 1)
  await page.evaluate(async () => {
    const request = indexedDB.open('whitewater')
    await new Promise((resolve) => request.addEventListener('success', resolve))
    const store = request.result.transaction('works', 'readwrite').objectStore('works')
    const keepAlive = () => store.count().addEventListener('success', keepAlive)
    keepAlive()
  })
}

async function newLecture(page: Page, name: string): Promise<void> {
  await openApp(page, '#/lectures')
  await button(page, 'Edit a copy').first().click()
  await nameField(page).fill(name)
  await settled(page)
}

test('a blocked database does not block startup, and saved work opens when it arrives', async ({
  page,
  context,
}) => {
  await saveAndLock(page)
  const other = await context.newPage()
  await visit(other)
  await expect.poll(() => readTimeMs(other)).toBeGreaterThan(0)
  await page.close()
  await expect(serverButton(other, 1, 'crashed')).toBeVisible()
})

test('saved work that arrives late does not replace new edits', async ({ page, context }) => {
  await saveAndLock(page)
  const other = await context.newPage()
  await visit(other)
  await crash(other, 2)
  await expect(
    other
      .getByRole('alert')
      .getByText(anyOf(sourceText('workNotLoaded'), sourceText('storageNotResponding'))),
  ).toBeVisible()
  await page.close()
  await committed(other)
  await expect(serverButton(other, 2, 'crashed')).toBeVisible()
  await other.getByRole('button', { name: /^Scenarios/ }).click()
  await other
    .getByRole('region', { name: 'Your earlier work' })
    .getByRole('button', { name: /^Fresh cluster/ })
    .click()
  await expect(serverButton(other, 1, 'crashed')).toBeVisible()
})

for (const [fault, script] of [
  [
    'never opens',
    'const open = indexedDB.open.bind(indexedDB); indexedDB.open = () => Object.assign(open("unused"), { addEventListener() {} })',
  ],
  ['throws', 'indexedDB.open = () => { throw new Error("denied") }'],
  ['is absent', 'delete window.indexedDB'],
] as const) {
  test(`if IndexedDB ${fault}, a link opens and the next visit recovers the edits`, async ({
    page,
    context,
  }) => {
    await page.addInitScript(script)
    await visit(page, await scenarioLinkAt(libraryScenarioWithoutSteps('split-vote'), 1))
    await expect(button(page, 'Scenarios: A split vote')).toBeVisible()
    await crash(page, 2)
    await page.close()
    const next = await context.newPage()
    await openApp(next)
    await expect(serverButton(next, 2, 'crashed')).toBeVisible()
    await committed(next)
  })
}

test('a lecture open in two tabs gets the edits of both', async ({ page, context }) => {
  await newLecture(page, 'Week')
  const other = await context.newPage()
  await other.goto(page.url())
  await other.getByLabel('Description').fill('Elections')
  await expect(page.getByLabel('Description')).toHaveValue('Elections')
  await nameField(page).pressSequentially(' 5 of 12')
  await expect(nameField(other)).toHaveValue('Week 5 of 12')
  await openApp(page, '#/lectures')
  await expect(lectureNames(page)).toHaveText(['Week 5 of 12'])
})

test('a tab that missed a change to a lecture continues in a copy', async ({ page, context }) => {
  await page.addInitScript(() => {
    for (const type of ['storage', 'focus'])
      addEventListener(type, (event) => event.stopImmediatePropagation())
  })
  await newLecture(page, 'Week')
  const other = await context.newPage()
  await other.goto(page.url())
  await nameField(other).fill('Theirs')
  await committed(other)
  await nameField(page).fill('Mine')
  await expect(page.getByText(sourceText('lectureForked'))).toBeVisible()
  await reloadApp(page)
  await expect(nameField(page)).toHaveValue('Mine')
  await expect(nameField(other)).toHaveValue('Theirs')
  await openApp(page, '#/lectures')
  await expect(lectureNames(page)).toHaveText(['Mine', 'Theirs'])
})

test('a double-click deletes one lecture, and every deletion can be undone', async ({ page }) => {
  for (const name of ['C', 'B', 'A']) await newLecture(page, name)
  await openApp(page, '#/lectures')
  await button(page, 'Delete “A”').dblclick()
  await expect(lectureNames(page)).toHaveText(['B', 'C'])
  await button(page, 'Delete “B”').click()
  await button(page, 'Undo').first().dblclick()
  await button(page, 'Undo').click()
  await reloadApp(page)
  await expect(lectureNames(page)).toHaveText(['A', 'B', 'C'])
})

test('a double-click removes one part, and undo works after a reload', async ({ page }) => {
  await newLecture(page, 'Week')
  const parts = page.locator('.lecture-title b')
  const titles = await parts.allTextContents()
  await button(page, /^Remove “/)
    .first()
    .dblclick()
  await expect(parts).toHaveText(titles.slice(1))
  await button(page, /^Remove “/)
    .first()
    .click()
  await reloadApp(page)
  await button(page, 'Undo').click()
  await page.keyboard.press('Control+z')
  await expect(parts).toHaveText(titles)
})

test('a lecture that does not fit in storage can be saved to a file', async ({ page, context, baseURL }) => {
  const devtools = await context.newCDPSession(page)
  await devtools.send('Storage.overrideQuotaForOrigin', {
    origin: new URL(baseURL ?? '').origin,
    quotaSize: 1,
  })
  await newLecture(page, 'Week 5')
  const download = page.waitForEvent('download')
  await page
    .getByRole('status')
    .filter({ hasText: sourceText('storageFull') })
    .getByText('Save to file')
    .click()
  expect((await download).suggestedFilename()).toBe('week-5.whitewater.json')
})

test('a double-click deletes one tour step', async ({ page }) => {
  await openPaused(page)
  const text = page.getByLabel('Step text')
  for (const words of ['First', 'Second']) {
    await press(page, 'Escape')
    await runCommand(page, 'Add a tour step here')
    await expect(text).toBeFocused()
    await text.fill(words)
  }
  await button(page, 'Delete the step').dblclick()
  await expect(dialogByTitle(page, 'Your tour')).not.toContainText('Second')
  await expect(dialogByTitle(page, 'Your tour')).toContainText('First')
})
