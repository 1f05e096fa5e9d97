import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { formatInterventionLabel } from '#content/narration/interventions.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickPause,
  dialogByTitle,
  expectPaused,
  leaderButton,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  playheadSlider,
  readDisplayedState,
  readShareLink,
  readTimeMs,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

async function crashFirstServer(page: Page): Promise<readonly string[]> {
  await expect(leaderButton(page)).toBeVisible()
  await clickPause(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  return readStateWithEvents(page)
}

/** Like `readDisplayedState`, but first opens the Events tab, which a reload closes. */
async function readStateWithEvents(page: Page): Promise<readonly string[]> {
  await openPanelTab(page, 'Events')
  return readDisplayedState(page)
}

/** Crashes the given servers in order, at the current time. */
async function crash(page: Page, ...servers: readonly number[]): Promise<void> {
  for (const id of servers) {
    await page.keyboard.press(`${id}`)
    await page.keyboard.press('x')
    await expect(serverButton(page, id, 'crashed')).toBeVisible()
    // Deselect the server before the next crash.
    await page.keyboard.press('Escape')
  }
}

/** Returns the labels of the open scenario's interventions. */
async function readInterventions(page: Page): Promise<readonly string[]> {
  const decoded = await decodeScenarioLink((await readShareLink(page)).replace(/^.*#/, '#'))
  return decoded.ok
    ? decoded.scenario.script.map(({ act }) => formatInterventionLabel(act))
    : [decoded.sentence]
}

const undo = (page: Page): Promise<void> => page.keyboard.press('Control+z')
const redo = (page: Page): Promise<void> => page.keyboard.press('Control+y')

test.describe('edits', () => {
  test('can be undone and redone after a reload, including interventions replaced by an edit in the past', async ({
    page,
  }) => {
    await openApp(page)
    await expect(leaderButton(page)).toBeVisible()
    await clickPause(page)
    await crash(page, 1, 2, 3)
    await page.keyboard.press('Home')
    await expect.poll(() => readTimeMs(page)).toBe(0)
    await crash(page, 4)
    await expect(
      page.getByRole('status').getByText(sourceText('interventionsReplaced', { count: 3 })),
    ).toBeVisible()
    await page.reload()
    await waitForCluster(page)
    expect(await readInterventions(page)).toEqual(['S4 crashed'])
    await undo(page)
    expect(await readInterventions(page)).toEqual(['S1 crashed', 'S2 crashed', 'S3 crashed'])
    await undo(page)
    await page.reload()
    await waitForCluster(page)
    expect(await readInterventions(page)).toEqual(['S1 crashed', 'S2 crashed'])
    await redo(page)
    await redo(page)
    expect(await readInterventions(page)).toEqual(['S4 crashed'])
  })
})

/** Returns the names of the saved scenarios, newest first. */
async function readSavedNames(page: Page): Promise<readonly string[]> {
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  const savedList = dialogByTitle(page, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
  await expect(savedList).toBeVisible()
  const more = savedList.getByRole('button', { name: 'Show all' })
  if (await more.isVisible()) await more.click()
  const names = await savedList.locator('.saved-open b').allTextContents()
  await page.keyboard.press('Escape')
  return names
}

async function openFromLibrary(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  await dialogByTitle(page, 'Scenarios')
    .getByRole('button', { name: new RegExp(`^${name}`) })
    .click()
  await expect(page.getByRole('button', { name })).toBeVisible()
}

async function rename(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  const field = dialogByTitle(page, 'Scenarios').getByRole('textbox', { name: 'Name' })
  await field.fill(name)
  await field.press('Enter')
  await page.keyboard.press('Escape')
  await expect(scenarioName(page, name)).toBeVisible()
}

/** Locates the open scenario's name in the header. */
const scenarioName = (page: Page, name: string) => page.getByRole('button', { name: `Scenarios: ${name}` })

test.describe('a reload', () => {
  test('restores presentation mode and the position in an unedited scenario', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 400))
    const stepForward = async (key: string) => {
      const from = await readTimeMs(page)
      await page.keyboard.press(key)
      await expect.poll(() => readTimeMs(page)).toBeGreaterThan(from)
    }
    await stepForward('ArrowRight')
    await page.keyboard.press('p')
    await expect(page.locator('.presentation')).toBeVisible()
    await stepForward('PageDown')
    await stepForward('PageDown')
    const before = await readDisplayedState(page)
    await page.reload()
    await waitForCluster(page)
    await expect(page.locator('.presentation')).toBeVisible()
    await expect.poll(() => readDisplayedState(page)).toEqual(before)
    await page.keyboard.press('p')
    await expect(scenarioName(page, libraryScenarioWithoutTour('leader-crash').name)).toBeVisible()
    await expect(page.getByText('edited')).toBeHidden()
  })

  test('restores presentation mode for an edited scenario, but a new tab does not', async ({
    page,
    context,
  }) => {
    await openApp(page)
    const state = await crashFirstServer(page)
    await page.keyboard.press('p')
    await page.reload()
    await waitForCluster(page)
    await expect(page.locator('.presentation')).toBeVisible()
    await page.keyboard.press('p')
    await expect.poll(() => readStateWithEvents(page)).toEqual(state)
    await page.keyboard.press('p')
    const other = await context.newPage()
    await openApp(other)
    await expect(other.locator('.presentation')).toBeHidden()
    await expect(serverButton(other, 1, 'crashed')).toBeVisible()
  })
})

test.describe('a reload at Auto speed', () => {
  test('restores the time of a fresh cluster, but a new visit starts over', async ({ page }) => {
    await openApp(page)
    // The new visit plays at Auto speed, at which it takes over ten seconds to get this far.
    await expect.poll(() => readTimeMs(page)).toBeGreaterThan(2000)
    await clickPause(page)
    const before = await readTimeMs(page)
    await page.reload()
    await waitForCluster(page)
    await expect.poll(() => readTimeMs(page)).toBe(before)
    await expectPaused(page)
    await page.goto('about:blank')
    await openApp(page)
    expect(await readTimeMs(page)).toBeLessThan(before)
  })
})

test.describe('Back and Forward', () => {
  test('restore each history entry’s scenario and edits, even after a reload', async ({ page }) => {
    await openApp(page)
    const state = await crashFirstServer(page)
    const minority = libraryScenarioWithoutTour('minority-leader')
    const link = await scenarioLinkAt(minority, 900)
    await page.evaluate((hash) => {
      location.hash = hash
    }, link)
    await expect(scenarioName(page, minority.name)).toBeVisible()
    await page.goBack()
    await expect(scenarioName(page, 'Fresh cluster · edited')).toBeVisible()
    await expect.poll(() => readStateWithEvents(page)).toEqual(state)
    expect(new URL(page.url()).hash).toBe('')
    await page.goForward()
    await expect(scenarioName(page, minority.name)).toBeVisible()
    expect(new URL(page.url()).hash).toBe(link)
    await expect.poll(() => readTimeMs(page)).toBe(900)
    await page.reload()
    await waitForCluster(page)
    await expect(scenarioName(page, minority.name)).toBeVisible()
    await page.goBack()
    await expect.poll(() => readStateWithEvents(page)).toEqual(state)
    await undo(page)
    await expect(serverButton(page, 1, 'crashed')).toBeHidden()
  })

  test('move between scenarios opened from the library', async ({ page }) => {
    await openApp(page)
    await crashFirstServer(page)
    await openFromLibrary(page, 'A split vote')
    await openFromLibrary(page, 'A stale read')
    await page.goBack()
    await expect(scenarioName(page, 'A split vote')).toBeVisible()
    await page.goBack()
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await page.goForward()
    await page.goForward()
    await expect(scenarioName(page, 'A stale read')).toBeVisible()
  })
})

test('older saved scenarios are not evicted', async ({ page }) => {
  test.slow()
  await openApp(page)
  const names = Array.from({ length: 12 }, (_, i) => `Work ${i + 1}`)
  for (const [i, name] of names.entries()) {
    await rename(page, name)
    const next = await scenarioLinkAt({ ...scenarioWithServers(3), name: `Next ${i}` }, 0)
    await page.evaluate((hash) => {
      location.hash = hash
    }, next)
    await expect(page.getByRole('status').getByText(sourceText('workSaved', { name }))).toBeVisible()
  }
  await page.reload()
  await waitForCluster(page)
  expect(await readSavedNames(page)).toEqual(names.toReversed())
})

test('an edit survives killing the browser 500 ms later', async ({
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
  await openApp(page)
  await crash(page, 2)
  const session = await context.browser()?.newBrowserCDPSession()
  const processes = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo ?? []
  await crash(page, 4)
  // This delay is the requirement under test: an edit must be on disk within it.
  await page.waitForTimeout(500)
  for (const { id } of processes) {
    try {
      process.kill(id, 'SIGKILL')
    } catch (error) {
      // A child process exits by itself once the browser process is gone.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
    }
  }
  await context.close()

  const { context: next, page: again } = await start()
  await openApp(again)
  // If localStorage had not reached the disk, a fresh cluster is shown until IndexedDB answers.
  await expect(scenarioName(again, 'Fresh cluster · edited')).toBeVisible()
  expect(await readInterventions(again)).toEqual(['S2 crashed', 'S4 crashed'])
  await undo(again)
  expect(await readInterventions(again)).toEqual(['S2 crashed'])
  await next.close()
})

test.describe('an edited scenario', () => {
  test('survives a reload with its position and script @journey', async ({ page }) => {
    await openApp(page)
    const state = await crashFirstServer(page)
    await page.reload()
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await expectPaused(page)
    await expect.poll(() => readStateWithEvents(page)).toEqual(state)
    await expect(page.getByRole('button', { name: 'Fresh cluster · edited' })).toBeVisible()
    await playheadSlider(page).press('ArrowLeft')
    await expect(serverButton(page, 1, 'follower')).toBeVisible()
  })

  test('that started from a link survives a reload', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 400))
    await expectPaused(page)
    await page.keyboard.press('1')
    await page.keyboard.press('x')
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await page.reload()
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await expect.poll(() => readTimeMs(page)).toBe(400)
  })

  test('is forked when two tabs change it', async ({ page, context }) => {
    await openApp(page)
    await crashFirstServer(page)
    const other = await context.newPage()
    await openApp(other)
    await expect(serverButton(other, 1, 'crashed')).toBeVisible()
    await page.bringToFront()
    await page.keyboard.press('2')
    await page.keyboard.press('x')
    await expect(serverButton(page, 2, 'crashed')).toBeVisible()
    await other.bringToFront()
    await other.keyboard.press('3')
    await other.keyboard.press('x')
    await expect(other.getByRole('status').getByText(sourceText('scenarioForked'))).toBeVisible()
    await other.getByRole('button', { name: /^Scenarios/ }).click()
    const savedList = dialogByTitle(other, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
    await savedList.getByRole('button', { name: /^Fresh cluster/ }).click()
    await expect(serverButton(other, 2, 'crashed')).toBeVisible()
    await expect(serverButton(other, 3, 'crashed')).toBeHidden()
  })

  const noScenario = { id: 'a', name: 'Mine', file: '{}' }
  for (const [what, value, entry] of [
    ['truncated JSON', '{"id":', '{"id":'],
    ['an invalid scenario', JSON.stringify(noScenario), JSON.stringify(noScenario)],
  ] as const) {
    test(`stored as ${what} is preserved and downloadable`, async ({ page }) => {
      await seedLocalStorage(page, { 'whitewater.current': value })
      await openApp(page)
      await expect(leaderButton(page)).toBeVisible()
      await page.reload()
      await waitForCluster(page)
      await page.getByRole('button', { name: /^Scenarios/ }).click()
      const savedList = dialogByTitle(page, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
      const download = page.waitForEvent('download')
      await savedList.getByRole('button', { name: 'Save to file' }).click()
      const text = await readFile(await (await download).path(), 'utf8')
      expect(JSON.parse(text)[0].entry).toEqual(entry)
    })
  }

  test('with a corrupt journal is reported and preserved, and a fresh cluster opens', async ({ page }) => {
    await openApp(page)
    await crash(page, 1)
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
    await openApp(page)
    await crashFirstServer(page)
    await expect(page.getByRole('alert').getByText(sourceText('storageUnavailable'))).toBeVisible()
    await runCommand(page, 'Switch between the light and dark themes')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await openFromLibrary(page, 'A split vote')
    expect(await readSavedNames(page)).toEqual(['Fresh cluster'])
    await page.goBack()
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  })

  test('can be saved to a file from the warning when storage is full', async ({ page, context, baseURL }) => {
    const session = await context.newCDPSession(page)
    const { origin } = new URL(baseURL ?? '')
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
    await openApp(page)
    await crash(page, 1, 2)
    const toast = page.getByRole('status').filter({ hasText: sourceText('storageFull') })
    await expect(toast).toBeVisible()
    await crash(page, 3)
    const download = page.waitForEvent('download')
    await toast.getByRole('button', { name: 'Save to file' }).click()
    const { script: saved } = JSON.parse(await readFile(await (await download).path(), 'utf8'))
    expect(saved).toHaveLength(3)
  })
})

/** Populates localStorage before the app first loads. */
async function seedLocalStorage(page: Page, entries: Readonly<Record<string, string>>): Promise<void> {
  await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await page.goto('/empty')
  await page.evaluate((all) => {
    for (const [key, value] of Object.entries(all)) localStorage.setItem(key, value)
  }, entries)
}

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
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  const chooser = page.waitForEvent('filechooser')
  await dialogByTitle(page, 'Scenarios').getByRole('button', { name: 'Open file…' }).click()
  const file = { name, mimeType: 'application/json', buffer: Buffer.from(content) }
  await (await chooser).setFiles(file)
}

test.describe('a file', () => {
  test('restores the scenario and its position', async ({ page, newIsolatedPage }) => {
    await openApp(page)
    const state = await crashFirstServer(page)
    await page.getByRole('button', { name: /^Scenarios/ }).click()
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
    await expect.poll(() => readStateWithEvents(other)).toEqual(state)
  })

  const disk = (value: string) => ({
    currentTerm: 1,
    votedFor: null,
    log: [{ term: 1, command: { kind: 'Put', key: 'x', value } }],
  })
  const unmatched = { whitewater: 1, seed: 1, servers: 2, initial: [disk('1'), disk('2')] }

  const INVALID_FILES = [
    ['binary data', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0]), sourceText('fileNotJson')],
    ['unrelated JSON', '{"name":"package"}', sourceText('fileLacksVersion')],
    ['a newer version', '{"whitewater":2}', sourceText('fileNewerVersion')],
    [
      'an invalid value',
      '{"whitewater":1,"seed":1,"servers":12}',
      sourcePattern('fieldOutOfRange', { field: 'servers', min: 1, max: 9 }),
    ],
    [
      'logs that violate Log Matching',
      JSON.stringify(unmatched),
      sourceText('initialLogsMismatch', { first: 'S1', second: 'S2', term: 1, index: 1 }),
    ],
    ['5 MB of data', `"${'x'.repeat(5_000_000)}"`, sourcePattern('fileTooLarge', { size: '5.0' })],
  ] as const

  test('without a valid scenario is rejected with a readable error', async ({ page }) => {
    await openApp(page)
    for (const [what, content, sentence] of INVALID_FILES) {
      await test.step(what, async () => {
        await openFile(page, 'any.json', content)
        await expect(page.getByRole('alert').getByText(sentence)).toBeVisible()
        await page.keyboard.press('Escape')
        await expect(scenarioName(page, 'Fresh cluster')).toBeVisible()
        await expect(page.getByText('edited')).toBeHidden()
      })
    }
  })
})
