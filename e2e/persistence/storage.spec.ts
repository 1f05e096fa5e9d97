import type { Page } from '@playwright/test'
import { anyOf, sourceText } from '#dev/testing/source-text.ts'
import {
  crashServers,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  readTimeMs,
  reloadApp,
  scenarioLinkAt,
  serverButton,
  settled,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const nameField = (page: Page) => page.getByRole('textbox', { name: 'Title of the lesson' })
const lessonNames = (page: Page) => page.getByRole('region', { name: 'Your lessons' }).getByRole('link')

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

async function newLesson(page: Page, name: string): Promise<void> {
  await openApp(page, '#/teach')
  await button(page, 'New lesson').click()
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

test('a tab that missed a change to a lesson continues in a copy', async ({ page, context }) => {
  await page.addInitScript(() => {
    for (const type of ['storage', 'focus'])
      addEventListener(type, (event) => event.stopImmediatePropagation())
  })
  await newLesson(page, 'Week')
  const other = await context.newPage()
  await other.goto(page.url())
  await nameField(other).fill('Theirs')
  await committed(other)
  await nameField(page).fill('Mine')
  await expect(page.getByText(sourceText('lessonForked'))).toBeVisible()
  await reloadApp(page)
  await expect(nameField(page)).toHaveValue('Mine')
  await expect(nameField(other)).toHaveValue('Theirs')
  await openApp(page, '#/teach')
  await expect(lessonNames(page)).toHaveText(['Mine', 'Theirs'])
})

test('a double-click deletes one lesson, and every deletion can be undone', async ({ page }) => {
  for (const name of ['C', 'B', 'A']) await newLesson(page, name)
  await openApp(page, '#/teach')
  await button(page, 'Delete “A”').dblclick()
  await expect(lessonNames(page)).toHaveText(['B', 'C'])
  await button(page, 'Delete “B”').click()
  await button(page, 'Undo').first().dblclick()
  await button(page, 'Undo').click()
  await reloadApp(page)
  await expect(lessonNames(page)).toHaveText(['A', 'B', 'C'])
})

test('a lesson that does not fit in storage can be saved to a file', async ({ page, context, baseURL }) => {
  const devtools = await context.newCDPSession(page)
  await devtools.send('Storage.overrideQuotaForOrigin', {
    origin: new URL(baseURL ?? '').origin,
    quotaSize: 1,
  })
  await newLesson(page, 'Week 5')
  const download = page.waitForEvent('download')
  await page
    .getByRole('status')
    .filter({ hasText: sourceText('storageFull') })
    .getByText('Save to file')
    .click()
  expect((await download).suggestedFilename()).toBe('week-5.md')
})
