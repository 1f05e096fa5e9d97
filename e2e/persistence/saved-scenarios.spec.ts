import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { formatInterventionLabel } from '#content/narration/interventions.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import {
  click,
  crashServers,
  dialogByTitle,
  expectPaused,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  press,
  readDisplayedState,
  readShareLink,
  readTimeMs,
  reloadApp,
  runCommand,
  scenarioLinkAt,
  serverButton,
  settled,
} from '../support/app.ts'
import { choosePresentationTool, presentLesson, returnButton } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

/** Opens a paused cluster with a leader, crashes S1, and returns what the page then shows. */
async function openEdited(page: Page): Promise<readonly string[]> {
  await openPaused(page)
  await crashServers(page, 1)
  return readDisplayedState(page)
}

/** Returns the labels of the open scenario's interventions. */
async function readInterventions(page: Page): Promise<readonly string[]> {
  const decoded = await decodeScenarioLink((await readShareLink(page)).replace(/^.*#/, '#'))
  return decoded.ok
    ? decoded.scenario.script.map(({ act }) => formatInterventionLabel(act))
    : [decoded.sentence]
}

const undo = (page: Page): Promise<void> => press(page, 'Control+z')

/** Returns the names of the saved scenarios, newest first. */
async function readSavedNames(page: Page): Promise<readonly string[]> {
  await click(page.getByRole('button', { name: /^Scenarios/ }))
  const savedList = dialogByTitle(page, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
  await expect(savedList).toBeVisible()
  const more = savedList.getByRole('button', { name: 'Show all' })
  if (await more.isVisible()) await more.click()
  const names = await savedList.locator('.saved-open b').allTextContents()
  await press(page, 'Escape')
  return names
}

async function openFromLibrary(page: Page, name: string): Promise<void> {
  await click(page.getByRole('button', { name: /^Scenarios/ }))
  await dialogByTitle(page, 'Scenarios')
    .getByRole('button', { name: new RegExp(`^${name}`) })
    .click()
  await expect(page.getByRole('button', { name })).toBeVisible()
}

/** Locates the open scenario's name in the header. */
const scenarioName = (page: Page, name: string) => page.getByRole('button', { name: `Scenarios: ${name}` })

test.describe('a reload', () => {
  test('restores presentation mode and the position in an unedited scenario', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('leader-crash'), 400))
    // Steps then jump, so that each press has a definite result.
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const stepForward = async (key: string) => {
      const from = await readDisplayedState(page)
      await press(page, key)
      expect(await readDisplayedState(page)).not.toEqual(from)
    }
    await stepForward('ArrowRight')
    await press(page, 'p')
    await expect(page.locator('.presentation')).toBeVisible()
    await stepForward('PageDown')
    await stepForward('PageDown')
    const before = await readDisplayedState(page)
    await reloadApp(page)
    await expect(page.locator('.presentation')).toBeVisible()
    expect(await readDisplayedState(page)).toEqual(before)
    await press(page, 'p')
    await expect(scenarioName(page, libraryScenarioWithoutSteps('leader-crash').name)).toBeVisible()
    await expect(page.getByText('edited')).toBeHidden()
  })

  test('restores presentation mode for an edited scenario, but a new tab does not', async ({
    page,
    context,
  }) => {
    const state = await openEdited(page)
    await press(page, 'p')
    await reloadApp(page)
    await expect(page.locator('.presentation')).toBeVisible()
    await press(page, 'p')
    expect(await readDisplayedState(page)).toEqual(state)
    await press(page, 'p')
    const other = await context.newPage()
    await openApp(other)
    await expect(other.locator('.presentation')).toBeHidden()
    await expect(serverButton(other, 1, 'crashed')).toBeVisible()
  })
})

test('a reload restores the time of a fresh cluster, but a new visit starts over', async ({ page }) => {
  // This turns off autoplay.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openApp(page)
  await press(page, 'ArrowRight')
  const before = await readTimeMs(page)
  expect(before).toBeGreaterThan(0)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await reloadApp(page)
  await expectPaused(page)
  expect(await readTimeMs(page)).toBe(before)
  await page.goto('about:blank')
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openApp(page)
  expect(await readTimeMs(page)).toBe(0)
})

test.describe('Back and Forward', () => {
  test('restore each history entry’s scenario and edits, even after a reload', async ({ page }) => {
    const state = await openEdited(page)
    const minority = libraryScenarioWithoutSteps('minority-leader')
    const link = await scenarioLinkAt(minority, 900)
    await openApp(page, link)
    await expect(scenarioName(page, minority.name)).toBeVisible()
    await page.goBack()
    await settled(page)
    await expect(scenarioName(page, 'Fresh cluster · edited')).toBeVisible()
    expect(await readDisplayedState(page)).toEqual(state)
    expect(new URL(page.url()).hash).toBe('')
    await page.goForward()
    await settled(page)
    await expect(scenarioName(page, minority.name)).toBeVisible()
    expect(new URL(page.url()).hash).toBe(link)
    expect(await readTimeMs(page)).toBe(900)
    await reloadApp(page)
    await expect(scenarioName(page, minority.name)).toBeVisible()
    await page.goBack()
    await settled(page)
    expect(await readDisplayedState(page)).toEqual(state)
    await undo(page)
    await expect(serverButton(page, 1, 'crashed')).toBeHidden()
  })

  test('move between scenarios opened from the library', async ({ page }) => {
    await openEdited(page)
    await openFromLibrary(page, 'A split vote')
    await openFromLibrary(page, 'A stale read')
    await page.goBack()
    await settled(page)
    await expect(scenarioName(page, 'A split vote')).toBeVisible()
    await page.goBack()
    await settled(page)
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await page.goForward()
    await settled(page)
    await page.goForward()
    await settled(page)
    await expect(scenarioName(page, 'A stale read')).toBeVisible()
  })
})

test('an edit survives killing the browser as soon as it is saved', async ({
  playwright,
  launchOptions,
  baseURL,
}, testInfo) => {
  const start = async () => {
    const context = await playwright.chromium.launchPersistentContext(testInfo.outputPath('profile'), {
      ...launchOptions,
      ...(baseURL === undefined ? {} : { baseURL }),
    })
    return { context, page: await context.newPage() }
  }
  const { context, page } = await start()
  await openPaused(page)
  await crashServers(page, 2)
  const session = await context.browser()?.newBrowserCDPSession()
  const processes = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo ?? []
  await crashServers(page, 4)
  for (const { id } of processes) {
    try {
      process.kill(id, 'SIGKILL')
    } catch (error) {
      // A child process exits by itself once the browser process is gone.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
    }
  }
  await expect.poll(() => page.isClosed()).toBe(true)

  const { context: next, page: again } = await start()
  await openApp(again)
  await expect(scenarioName(again, 'Fresh cluster · edited')).toBeVisible()
  expect(await readInterventions(again)).toEqual(['S2 crashed', 'S4 crashed'])
  await undo(again)
  expect(await readInterventions(again)).toEqual(['S2 crashed'])
  await next.close()
})

test.describe('an edited scenario', () => {
  test('is forked when two tabs change it', async ({ page, context }) => {
    await openEdited(page)
    const other = await context.newPage()
    await openApp(other)
    await expect(serverButton(other, 1, 'crashed')).toBeVisible()
    await page.bringToFront()
    await press(page, '2', 'x')
    await expect(serverButton(page, 2, 'crashed')).toBeVisible()
    await other.bringToFront()
    await press(other, '3', 'x')
    await expect(other.getByRole('status').getByText(sourceText('scenarioForked'))).toBeVisible()
    await click(other.getByRole('button', { name: /^Scenarios/ }))
    const savedList = dialogByTitle(other, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
    await savedList.getByRole('button', { name: /^Fresh cluster/ }).click()
    await expect(serverButton(other, 2, 'crashed')).toBeVisible()
    await expect(serverButton(other, 3, 'crashed')).toBeHidden()
  })

  test('in a retired format is preserved and can be downloaded', async ({ page }) => {
    await openPaused(page)
    const entry = '{"id":'
    await page.evaluate((entry) => localStorage.setItem('whitewater.current', entry), entry)
    await page.goto('about:blank')
    await openApp(page)
    await reloadApp(page)
    await click(page.getByRole('button', { name: /^Scenarios/ }))
    const savedList = page.getByRole('region', { name: 'Your earlier work' })
    const download = page.waitForEvent('download')
    await savedList.getByRole('button', { name: 'Save to file' }).click()
    expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toMatchObject([{ entry }])
  })

  test('with a corrupt journal is reported and preserved, and a fresh cluster opens', async ({ page }) => {
    await openPaused(page)
    await crashServers(page, 1)
    await corruptJournals(page, '"Crash"', '"Explode"')
    await page.goto('about:blank')
    await openApp(page)
    await expect(page.getByRole('alert').getByText(sourceText('savedWorkUnreadable'))).toBeVisible()
    await expect(scenarioName(page, 'Fresh cluster')).toBeVisible()
    await expect(page.getByText('edited')).toBeHidden()
    expect(await readSavedNames(page)).toEqual(['Fresh cluster'])
  })

  test('stays usable, with a warning, when storage is blocked', async ({ page }) => {
    await page.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
        Object.defineProperty(window, name, {
          get() {
            throw new DOMException('not here', 'SecurityError')
          },
        })
      }
    })
    await openEdited(page)
    await expect(page.getByRole('alert').getByText(sourceText('storageUnavailable'))).toBeVisible()
    await runCommand(page, 'Switch between the light and dark themes')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await openFromLibrary(page, 'A split vote')
    expect(await readSavedNames(page)).toEqual(['Fresh cluster'])
    await page.goBack()
    await settled(page)
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  })

  test('can be saved to a file from the warning when storage is full', async ({ page, context, baseURL }) => {
    const session = await context.newCDPSession(page)
    const { origin } = new URL(baseURL ?? '')
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
    await openPaused(page)
    await crashServers(page, 1, 2)
    const toast = page.getByRole('status').filter({ hasText: sourceText('storageFull') })
    await expect(toast).toBeVisible()
    await crashServers(page, 3)
    const download = page.waitForEvent('download')
    await toast.getByRole('button', { name: 'Save to file' }).click()
    const { script: saved } = JSON.parse(await readFile(await (await download).path(), 'utf8'))
    expect(saved).toHaveLength(3)
  })
})

/** Replaces `before` with `after` in every journal in IndexedDB. */
async function corruptJournals(page: Page, before: string, after: string): Promise<void> {
  await page.evaluate(
    async ([from, to]) => {
      const opening = indexedDB.open('whitewater')
      await new Promise((resolve) => {
        opening.onsuccess = resolve
      })
      const store = opening.result.transaction('works', 'readwrite').objectStore('works')
      const all = store.getAll()
      await new Promise((resolve) => {
        all.onsuccess = resolve
      })
      for (const record of all.result) store.put({ ...record, journal: record.journal.replace(from, to) })
      await new Promise((resolve) => {
        store.transaction.oncomplete = resolve
      })
    },
    [before, after] as const,
  )
}

async function openFile(page: Page, name: string, content: string | Buffer): Promise<void> {
  await click(page.getByRole('button', { name: /^Scenarios/ }))
  const chooser = page.waitForEvent('filechooser')
  await dialogByTitle(page, 'Scenarios').getByRole('button', { name: 'Open file…' }).click()
  const file = { name, mimeType: 'application/json', buffer: Buffer.from(content) }
  await (await chooser).setFiles(file)
}

test.describe('a file', () => {
  test('restores the scenario and its position', async ({ page, newIsolatedPage }) => {
    const state = await openEdited(page)
    await click(page.getByRole('button', { name: /^Scenarios/ }))
    const name = dialogByTitle(page, 'Scenarios').getByRole('textbox', { name: 'Name' })
    await name.fill('My crash, part 2')
    await name.press('Enter')
    const download = page.waitForEvent('download')
    await dialogByTitle(page, 'Scenarios').getByRole('button', { name: 'Save to file' }).click()
    expect((await download).suggestedFilename()).toBe('my-crash-part-2.whitewater.json')
    const text = await readFile(await (await download).path(), 'utf8')
    expect(JSON.parse(text)).toMatchObject({ name: 'My crash, part 2', servers: 5 })

    const other = await newIsolatedPage()
    await openApp(other)
    await openFile(other, 'any.json', text)
    await expect(dialogByTitle(other, 'Scenarios')).toBeHidden()
    await expect(other.getByRole('button', { name: 'My crash, part 2' })).toBeVisible()
    await expect(serverButton(other, 1, 'crashed')).toBeVisible()
    await expectPaused(other)
    expect(await readDisplayedState(other)).toEqual(state)
  })

  const INVALID_FILES = [
    ['binary data', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0]), 'This file is an image'],
    ['5 MB of data', `"${'x'.repeat(5_000_000)}"`, sourcePattern('fileTooLarge', { size: '5.0' })],
  ] as const

  test('without a valid scenario is rejected with a readable error', async ({ page }) => {
    await openPaused(page)
    for (const [what, content, sentence] of INVALID_FILES) {
      await test.step(what, async () => {
        await openFile(page, 'any.json', content)
        await expect(page.getByRole('alert').getByText(sentence)).toBeVisible()
        await press(page, 'Escape')
        await expect(scenarioName(page, 'Fresh cluster')).toBeVisible()
        await expect(page.getByText('edited')).toBeHidden()
      })
    }
  })
})

test('the toast about saved work leaves a phone’s header free, and the work is in view under Scenarios', async ({
  page,
}) => {
  await openEdited(page)
  await page.setViewportSize({ width: 390, height: 664 })
  await openFromLibrary(page, 'A stale read')
  const toast = page.locator('.toast')
  await toast.hover()
  const header = await page.locator('.header').boundingBox()
  await expect
    .poll(async () => (await toast.boundingBox())?.y)
    .toBeGreaterThanOrEqual(header?.height ?? Infinity)
  await page.setViewportSize({ width: 1366, height: 650 })
  await click(page.getByRole('button', { name: /^Scenarios/ }))
  await expect(page.getByRole('region', { name: 'Your earlier work' })).toBeInViewport({ ratio: 1 })
})

test('a run that is improvised on a slide, or in What if… there, is under Scenarios afterward', async ({
  page,
}) => {
  await presentLesson(page, 'two-leaders', 2)
  await click(page.getByRole('button', { name: 'Crash the leader' }))
  await click(returnButton(page))
  await choosePresentationTool(page, 'What if…')
  await click(page.getByRole('button', { name: 'Heal the network' }))
  await click(page.getByRole('button', { name: 'Back to the lecture' }))
  await openApp(page)
  const name = 'Can there be two leaders? · Who will be a leader in a moment?'
  expect(await readSavedNames(page)).toEqual(Array(2).fill(expect.stringContaining(name)))
})
