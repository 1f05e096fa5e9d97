import { readFile } from 'node:fs/promises'
import { type Frame, type Locator, type Page, test } from '@playwright/test'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario, ScenarioViewState } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { anyOf, sourceText } from '#dev/testing/source-text.ts'
import { hasSettled } from './settled.ts'
import { expect } from './test.ts'

/** Locates the ring. */
export const ringPane = (page: Page): Locator => page.getByRole('region', { name: 'Cluster' })
/** Locates the bar with the play, step and speed controls. */
export const playbackControls = (page: Page): Locator => page.getByRole('region', { name: 'Playback' })
/** Locates a dialog by its title. */
export const dialogByTitle = (page: Page, name: string): Locator => page.getByRole('dialog', { name })
/** Locates the first slider for simulated time: the seek bar, or else the timeline's playhead. */
export const playheadSlider = (page: Page): Locator =>
  page.getByRole('slider', { name: 'Simulated time' }).first()
/** Locates the list in the Events tab. */
export const eventList = (page: Page): Locator => page.getByRole('list', { name: 'What happened' })
/** Locates the grid of all servers' log entries. */
export const logGrid = (page: Page): Locator => page.getByRole('grid', { name: 'Logs' })
/** Locates the panel with the steps of a lesson, or in present mode the caption that shows them. */
export const stepPanel = (page: Page): Locator =>
  page.getByRole('region', { name: /^(LessonState|Current step)$/ })
/** Locates the panel that replaces the page when the simulation has failed. */
export const failurePanel = (page: Page): Locator =>
  page.getByRole('alert').filter({ hasText: sourceText('simulationFailed') })
/** Locates the banner that says why playback has stopped, or why the run has ended. */
export const runEndAlert = (page: Page): Locator =>
  page.getByRole('alert').filter({ hasText: anyOf(sourceText('runStops'), sourceText('playbackStops')) })
/** Locates the bar with the one-click actions, the actions for the selection, or the active tool's controls. */
export const actionBar = (page: Page): Locator => page.locator('.action-bar')
/** Locates the one-click actions, which show while nothing is selected and no tool is active. */
export const quickActions = (page: Page): Locator => page.getByRole('toolbar', { name: 'Actions' })
/** Locates the rows of the event list that describe the current event. */
export const currentEventRows = (page: Page): Locator => eventList(page).locator('[aria-current=step]')

/**
 * Locates a server on the ring. `labelPattern` is a regular expression that its label must contain, such as
 * `leader` or `term 2`.
 */
export const serverButton = (page: Page, id: number, labelPattern = ''): Locator =>
  ringPane(page).getByRole('button', { name: new RegExp(`^S${id},.*${labelPattern}`) })

/** Locates every server on the ring that is in the leader role. */
export const leaderButton = (page: Page): Locator =>
  ringPane(page).getByRole('button', { name: /^S\d, leader, term/ })

/**
 * Waits until the page shows the result of everything done to it so far: code has loaded, links have opened, seeks
 * have arrived and edits are saved. Playback may still be running. The page cannot settle while a test holds back its
 * worker, its storage or a download, or after a seek while `page.clock` is paused.
 */
export async function settled(page: Page | Frame): Promise<void> {
  await page.waitForFunction(hasSettled, { frames: 0 })
}

/**
 * Opens any page of the app by its URL fragment (including the `#`), and waits until it has settled. Without a
 * fragment the cluster plays, which is slow and racy: prefer `openPaused`.
 */
export async function openApp(page: Page, fragment = ''): Promise<void> {
  await page.goto(`/${fragment}`)
  await settled(page)
}

/** Opens the simulator paused at simulated time `ms`, which must be positive. By default, there is a leader. */
export async function openPaused(page: Page, scenario = DEFAULT_SCENARIO, ms = 400): Promise<void> {
  await openApp(page, await scenarioLinkAt(scenario, ms))
}

/** Reloads the page and waits until it has settled. */
export async function reloadApp(page: Page): Promise<void> {
  await page.reload()
  await settled(page)
}

/** Clicks an element and waits until the page has settled. */
export async function click(target: Locator): Promise<void> {
  await target.click()
  await settled(target.page())
}

/** Presses keys in turn, and waits after each until the page has settled. */
export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key)
    await settled(page)
  }
}

/** Goes from Auto to four times that speed with the Faster shortcut. The focus must not be in a field or a dialog. */
export const speedUp = (page: Page): Promise<void> => press(page, ']', ']')

/** Waits for the page's next animation frame, in which the clock and the playhead are updated. */
const waitForAnimationFrame = (page: Page): Promise<number> =>
  page.evaluate(() => new Promise(requestAnimationFrame))

/** Skips to the end of all running transitions, so that positions and colors are final. */
export const finishAnimations = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish()
  })

/** Waits until the ring shows a cluster and the page has settled. */
export async function waitForCluster(page: Page): Promise<void> {
  await expect(serverButton(page, 1)).toBeVisible()
  await settled(page)
}

/**
 * Returns a URL fragment that opens `scenario` paused at simulated time `ms`. `hash` is the state hash that
 * the replay should match.
 */
export async function scenarioLinkAt(
  scenario: Scenario,
  ms: number,
  view: Partial<ScenarioViewState> = {},
  hash: number | null = null,
): Promise<string> {
  return encodeScenarioLink(
    { ...scenario, view: { ...scenario.view, at: millis(ms), skip: null, ...view } },
    hash,
  )
}

/**
 * Returns a library scenario without its steps.
 * @throws if `id` is unknown.
 */
export const libraryScenarioWithoutSteps = (id: string): Scenario => {
  const found = SCENARIO_LIBRARY.find((entry) => entry.id === id)
  if (found === undefined) throw new Error(`there is no scenario ${id}`)
  return { ...found.scenario, steps: [] }
}

/** Returns the default scenario with the given server count and setting overrides. */
export const scenarioWithServers = (servers: number, settings: Partial<Settings> = {}): Scenario => ({
  ...DEFAULT_SCENARIO,
  servers,
  settings: { ...DEFAULT_SCENARIO.settings, ...settings },
})

/** Chooses an item, such as "Choose servers to split off", from the action bar's More menu. */
export async function chooseAction(page: Page, item: string): Promise<void> {
  await quickActions(page).getByRole('button', { name: 'More actions' }).click()
  await click(page.getByRole('menuitem', { name: item }))
  await expect(page.getByRole('menu')).toHaveCount(0)
}

/** Crashes servers in turn with the keyboard, and leaves none selected. */
export async function crashServers(page: Page, ...ids: number[]): Promise<void> {
  for (const id of ids) {
    await press(page, `${id}`, 'x', 'Escape')
    await expect(serverButton(page, id, 'crashed')).toBeVisible()
  }
}

/** Clicks the Play button. Playback must be paused. */
export const clickPlay = (page: Page): Promise<void> =>
  playbackControls(page).getByRole('button', { name: 'Play', exact: true }).click()

/** Pauses playback and waits until the page shows the final time. */
export async function clickPause(page: Page): Promise<void> {
  await playbackControls(page).getByRole('button', { name: 'Pause', exact: true }).click()
  await settled(page)
}

/** Chooses an item, such as "Next election", from the playback bar's Jump menu. */
export async function jumpTo(page: Page, item: string): Promise<void> {
  await playbackControls(page)
    .getByRole('button', { name: /^(Jump to|More playback controls)$/ })
    .click()
  await click(page.getByRole('menuitem', { name: item }))
  await expect(page.getByRole('menu')).toHaveCount(0)
}

/** Waits until playback is paused, and fails the test on timeout. */
export async function expectPaused(page: Page): Promise<void> {
  await expect(playbackControls(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await settled(page)
}

/** Returns the playhead's simulated time in milliseconds. It is exact only while paused. */
export const readTimeMs = async (page: Page): Promise<number> =>
  Number(await playheadSlider(page).getAttribute('aria-valuenow'))

/** Returns the ID of the first leader on the ring, waiting for one if necessary. */
export async function readLeaderId(page: Page): Promise<number> {
  return Number(/^S(\d)/.exec((await leaderButton(page).first().getAttribute('aria-label')) ?? '')?.[1])
}

/**
 * Waits for the page to settle, then returns the labels of the clock, servers, logs and current event for
 * comparison.
 */
export async function readDisplayedState(page: Page): Promise<readonly string[]> {
  await settled(page)
  const labels = (locator: Locator) =>
    locator.evaluateAll((found) =>
      found.map((element) => element.getAttribute('aria-label') ?? element.textContent ?? ''),
    )
  const [time, servers, rows, cells, sentences] = await Promise.all([
    playheadSlider(page).getAttribute('aria-valuetext'),
    labels(ringPane(page).getByRole('button', { name: /^S\d,/ })),
    labels(page.getByRole('region', { name: 'Logs' }).getByRole('button', { name: /^S\d.*entries/ })),
    labels(logGrid(page).getByRole('gridcell')),
    labels(currentEventRows(page)),
  ])
  return [time ?? '', ...servers, ...rows, ...cells, ...sentences]
}

/** Jumps to the last step of the open lesson and returns the number of steps. */
export async function clickLastStep(page: Page): Promise<number> {
  const steps = stepPanel(page).getByRole('listitem')
  const count = await steps.count()
  await steps
    .nth(count - 1)
    .getByRole('button')
    .click()
  await expectPaused(page)
  return count
}

/** Locates the header's button that opens and closes the debugger. */
export const debuggerToggle = (page: Page): Locator =>
  page.getByRole('button', { name: 'Debugger', exact: true })

/** Opens the debugger unless it is open, and waits for it. */
export async function openDebugger(page: Page): Promise<void> {
  if ((await debuggerToggle(page).getAttribute('aria-pressed')) === 'false')
    await debuggerToggle(page).click()
  await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible()
  await settled(page)
}

/** The tabs that hold the panels without a tab of their own. A trace has its Safety panel in the Trace tab. */
const TAB_BY_PANEL: Readonly<Record<string, RegExp>> = {
  Messages: /^Inspect/,
  Details: /^Inspect/,
  Ask: /^Inspect/,
  Safety: /^(Inspect|Trace)/,
}

/** Locates the content of the debugger's tab that holds a panel, such as Events, Messages, Safety or Clients. */
export const debuggerPanel = (page: Page, name: string): Locator =>
  page.getByRole('tabpanel', { name: TAB_BY_PANEL[name] ?? name })

/** Opens the debugger at a panel, such as Events, Messages, Details, Ask, Safety or Clients, and waits for it. */
export async function openPanelTab(page: Page, name: string): Promise<void> {
  await openDebugger(page)
  await click(page.getByRole('tab', { name: TAB_BY_PANEL[name] ?? name }))
  const panel = debuggerPanel(page, name)
  const opener = panel.getByRole('button', { name: name === 'Messages' ? name : 'Cluster', exact: true })
  if (['Messages', 'Ask', 'Safety'].includes(name) && (await opener.count()) > 0) await click(opener)
}

/** Chooses an item, such as "Settings" or "What if…", from the menu beside the scenario's name. */
export async function chooseClusterOption(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: 'Cluster options' }).click()
  await click(page.getByRole('menuitem', { name: item }))
}

/** Follows a link in the header's Tools menu, such as "Log board". */
export async function openTool(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Site' }).getByRole('button', { name: 'Tools' }).click()
  await click(page.getByRole('menuitem', { name }))
}

/** Opens the dialog that exports an image or a video, by way of Share, and returns it. */
export async function openExport(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await click(page.getByRole('button', { name: 'Image or video' }))
  return dialogByTitle(page, 'Export')
}

/** Clicks Save in the dialog that `openExport` opens, and returns the downloaded file. */
export async function saveExport(page: Page): Promise<Buffer> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    dialogByTitle(page, 'Export').getByRole('button', { name: 'Save' }).click(),
  ])
  return readFile(await file.path())
}

/** Expands the row of a Share dialog whose title starts with `title`, unless it is open already. */
export async function openShareOption(
  page: Page,
  title: 'Add a title' | 'Web page' | 'PowerPoint',
): Promise<void> {
  await settled(page)
  const row = page.locator('.share-option > button').filter({ hasText: new RegExp(`^\\s*${title}`) })
  // A row opens by itself if the link turns out too long. If that comes just before the click, the click closes it.
  await expect(async () => {
    if ((await row.getAttribute('aria-expanded')) === 'false') await click(row)
    expect(await row.getAttribute('aria-expanded')).toBe('true')
  }).toPass()
}

/** Chooses an item of the simulator's Present menu. */
export async function choosePresentOption(
  page: Page,
  item: 'Present this run' | 'Make slides…',
): Promise<void> {
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await click(page.getByRole('menuitem', { name: item }))
}

/** Opens the Share dialog, which pauses playback, closes it again, and returns its URL. */
export async function readShareLink(page: Page): Promise<string> {
  return test.step('read the link', async () => {
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const field = dialogByTitle(page, 'Share').getByRole('textbox', { name: 'Link' })
    await expect(field).toHaveValue(/#w/)
    const link = await field.inputValue()
    await page.keyboard.press('Escape')
    await expect(dialogByTitle(page, 'Share')).toBeHidden()
    return link
  })
}

/** Returns the state hash in a scenario's URL, or `null` if it has none or is invalid. */
export async function decodeStateHash(link: string): Promise<number | null> {
  const decoded = await decodeScenarioLink(new URL(link).hash)
  return decoded.ok ? decoded.stateHash : null
}

/** Returns all visible text rendered smaller than `minPx`, as "text: size" strings. */
export const findTextSmallerThan = (page: Page, minPx: number): Promise<string[]> =>
  page.evaluate((minPx) => {
    const found: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { textContent, parentElement: parent } = walker.currentNode
      if (
        !/\w/.test(textContent ?? '') ||
        parent === null ||
        !parent.checkVisibility({ visibilityProperty: true })
      )
        continue
      const isScreenReaderOnly = parent.closest('.visually-hidden, title, script, noscript') !== null
      const scale =
        parent instanceof SVGGraphicsElement ? (parent.getScreenCTM()?.a ?? 1) : parent.currentCSSZoom
      const size = Number.parseFloat(getComputedStyle(parent).fontSize) * scale
      if (!isScreenReaderOnly && size < minPx) found.push(`${textContent}: ${size.toFixed(1)}`)
    }
    return found
  }, minPx)

/** A dialog that the header leads to. After its `button` comes its menu `item` or its `tab`, if it has one. */
interface HeaderDialog {
  readonly title: string
  readonly button: string | RegExp
  readonly item?: string
  /** The row of the Share dialog that leads on to this one. */
  readonly row?: string
}

/** The dialogs that the header leads to, in tab order. */
export const HEADER_DIALOGS: readonly HeaderDialog[] = [
  { title: 'Scenarios', button: /^Scenarios/ },
  { title: 'Settings', button: 'Cluster options', item: 'Settings' },
  { title: 'Break a rule', button: 'Cluster options', item: 'Break a rule…' },
  { title: 'Share', button: 'Share' },
  { title: 'Export', button: 'Share', row: 'Image or video' },
]

/** Opens one of `HEADER_DIALOGS` with the pointer, waits for its content and returns it. */
export async function openHeaderDialog(
  page: Page,
  { title, button, item, row }: HeaderDialog,
): Promise<Locator> {
  await click(page.getByRole('button', { name: button, exact: true }))
  if (item !== undefined) await click(page.getByRole('menuitem', { name: item }))
  if (row !== undefined) await click(page.getByRole('button', { name: row }))
  await expect(dialogByTitle(page, title)).toBeVisible()
  return dialogByTitle(page, title)
}

/** Chooses the first result for `query` in the command palette. */
export async function runCommand(page: Page, query: string): Promise<void> {
  await press(page, 'Control+k')
  const palette = dialogByTitle(page, 'Command palette')
  await palette.getByRole('combobox').fill(query)
  await expect(palette.getByRole('option').first()).toContainText(query, { ignoreCase: true })
  await press(page, 'Enter')
  await expect(palette).toBeHidden()
}

/** Opens the debugger and expands its timeline, which starts collapsed. */
export async function openTimeline(page: Page): Promise<void> {
  await openDebugger(page)
  await click(playbackControls(page).getByRole('button', { name: 'Timeline', expanded: false }))
  await expect(page.locator('.timeline canvas').first()).toBeVisible()
}

/**
 * Checks that something does not happen, by repeating `assertion` for at least `durationMs` and ten frames.
 * Unlike a sleep, this notices passing changes and cannot elapse while the page is stalled.
 */
export async function expectStable(page: Page, durationMs: number, assertion: () => unknown): Promise<void> {
  const end = Date.now() + durationMs
  for (let frame = 0; frame < 10 || Date.now() < end; frame++) {
    await waitForAnimationFrame(page)
    await assertion()
  }
}
