import type { Page } from '@playwright/test'
import { millis, serverId } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import { REPORTED_LINKS } from '#narrator/testing/reported-runs.ts'
import {
  actionBar,
  chooseAction,
  dialogByTitle,
  expectPaused,
  HEADER_DIALOGS,
  libraryScenarioWithoutSteps,
  logGrid,
  openApp,
  openDebugger,
  openHeaderDialog,
  openPanelTab,
  openPaused,
  playbackControls,
  playheadSlider,
  press,
  ringPane,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  settled,
} from '../support/app.ts'
import { showProgramFailure } from '../support/build-raft-smoke.ts'
import { expect, test } from '../support/test.ts'
import { ALSO_LONG, sampleCases } from '../support/test-size.ts'

const link = await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 900)

/** Asserts that the page does not scroll horizontally and that its main controls are within `width`. */
async function expectFitsWidth(page: Page, width: number): Promise<void> {
  await settled(page)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
  for (const part of [
    serverButton(page, 1),
    serverButton(page, 5),
    actionBar(page),
    playbackControls(page),
    logGrid(page),
    playheadSlider(page),
  ]) {
    const box = await part.boundingBox()
    expect(box, `${part} is there`).not.toBeNull()
    expect(box?.x, `${part} begins on the page`).toBeGreaterThanOrEqual(-12)
    expect((box?.x ?? 0) + (box?.width ?? 0), `${part} ends on the page`).toBeLessThanOrEqual(width + 12)
  }
}

test.describe('on a small phone', () => {
  const [width, height] = [360, 740]
  test.use({ viewport: { width, height }, hasTouch: true, isMobile: true })

  test('the controls work by touch, and nothing overflows horizontally', async ({ page }) => {
    await openApp(page, link)
    await expectFitsWidth(page, width)
    await serverButton(page, 2).tap()
    await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'true')
    await actionBar(page).getByRole('button', { name: 'Crash S2' }).tap()
    await expect(serverButton(page, 2, 'crashed')).toBeVisible()
    await page.locator('.playback-bar').getByRole('button', { name: 'Undo' }).tap()
    await expect(serverButton(page, 2, 'crashed')).toBeHidden()
    await serverButton(page, 2).tap()

    await chooseAction(page, 'Crash or restart servers')
    await serverButton(page, 4).tap()
    await expect(serverButton(page, 4, 'crashed')).toBeVisible()
    await actionBar(page).getByRole('button', { name: 'Close the tool' }).tap()
    await chooseAction(page, 'Type a command')
    await actionBar(page).getByRole('textbox', { name: 'Command' }).fill('put x 3')
    await expectFitsWidth(page, width)
    await actionBar(page).getByRole('textbox', { name: 'Command' }).press('Enter')
    await actionBar(page).getByRole('textbox', { name: 'Command' }).fill('put x')
    await actionBar(page).getByRole('button', { name: 'Send to the leader' }).tap()
    const error = await actionBar(page).getByRole('alert').boundingBox()
    expect((error?.x ?? 0) + (error?.width ?? 0), 'the error is not clipped').toBeLessThanOrEqual(width)
    expect(error?.height).toBeLessThan(50)
    await actionBar(page).getByRole('textbox', { name: 'Command' }).fill('put x 3')
    await actionBar(page).getByRole('button', { name: 'Send to the leader' }).tap()
    await expect(actionBar(page).getByRole('textbox', { name: 'Command' })).toHaveValue('')
    await actionBar(page).getByRole('button', { name: 'Close the tool' }).tap()

    for (const panel of ['Messages', 'Ask', 'Details', 'Clients', 'Safety', 'Events']) {
      await openPanelTab(page, panel)
      await expectFitsWidth(page, width)
    }
  })

  test('a step’s text has the width of the screen while the debugger is open', async ({ page }) => {
    await openApp(page, '#/scenario/figure-7/2')
    await openDebugger(page)
    expect((await page.locator('.step-content').boundingBox())?.width).toBe(width)
  })

  test('a dialog fills the screen in present mode', async ({ page }) => {
    await openApp(page, '#/scenario/figure-7/2')
    await press(page, 'p', 'o')
    expect(await dialogByTitle(page, 'Outline').boundingBox()).toEqual({ x: 0, y: 0, width, height })
  })

  test('the tabs of Learn and the Build Raft page fit the screen', async ({ page }) => {
    const expectNoOverflow = async () => {
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
    }
    await page.goto('/#/learn')
    const tab = page.getByRole('link', { name: 'Build Raft', exact: true })
    await expect(tab).toBeInViewport({ ratio: 1 })
    await expectNoOverflow()
    await tab.tap()
    await page.getByRole('textbox', { name: 'Code' }).waitFor()
    await serverButton(page, 1).waitFor()
    await expectNoOverflow()
    await showProgramFailure(page)
    await expect(serverButton(page, 1)).toBeInViewport()
    await expectNoOverflow()
  })

  test('dialogs fit the screen', async ({ page }) => {
    await openApp(page, link)
    for (const dialog of HEADER_DIALOGS) {
      const { title } = dialog
      await openHeaderDialog(page, dialog)
      const box = await dialogByTitle(page, title).boundingBox()
      expect(box?.x).toBeGreaterThanOrEqual(0)
      expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(width)
      expect(box?.height).toBeLessThanOrEqual(height)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
      await dialogByTitle(page, title).getByRole('button', { name: 'Close' }).tap()
      await expect(dialogByTitle(page, title)).toBeHidden()
    }
  })
})

test('on a phone, commands and a repair resize nothing, and the controls stay in view below a long note', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const note = 'Watch the logs. '.repeat(17)
  await openApp(page, await encodeScenarioLink(createDeposedLeaderRun(), null, { title: 'A repair', note }))
  const measure = () =>
    Promise.all([ringPane(page), logGrid(page), actionBar(page)].map((part) => part.boundingBox()))
  const [ring, logs, actions] = await measure()
  expect(ring?.height).toBeGreaterThan(logs?.height ?? Infinity)
  while (!(await page.locator('.live-caption').textContent())?.includes('nextIndex')) {
    await press(page, 'ArrowRight')
    await expectPaused(page)
    expect(await measure()).toEqual([ring, logs, actions])
  }
  await expect(logGrid(page).getByText(/nextIndex/)).toBeInViewport({ ratio: 1 })
  await expect(playbackControls(page)).toBeInViewport({ ratio: 0.95 })
  await openDebugger(page)
  await expect(page.locator('.transport-clock small')).toBeInViewport({ ratio: 1 })
})

test('on a phone, the logs take only the height that they need', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openApp(page, REPORTED_LINKS['split-write-heal'])
  expect((await ringPane(page).boundingBox())?.height).toBeGreaterThan(240)
  await openApp(page, '#/learn/two-leaders/2')
  expect((await logGrid(page).boundingBox())?.height, 'at a step about the logs').toBeCloseTo(168, 0)
  await openApp(page, '#/scenario/figure-7/5')
  await expect(
    logGrid(page).getByText(/^\(e\), \(f\): replaced/),
    'the note below seven rows fits',
  ).toBeVisible()
})

test('at 400% zoom, a lesson’s picture keeps its height, and the page scrolls to the text', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 256 })
  for (const fragment of ['#/learn/two-leaders/3', '#/scenario/leader-crash']) {
    await openApp(page, fragment)
    expect((await page.locator('.step-picture').boundingBox())?.height).toBeGreaterThan(240)
    for (const part of [page.locator('.step-text'), page.locator('.step-forward')]) {
      await part.scrollIntoViewIfNeeded()
      await expect(part).toBeInViewport({ ratio: 0.95 })
    }
  }
})

/** Describes every ring element that is clipped or overlaps a server's disc or label. */
async function findOverlaps(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const boxOf = (element: Element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect()
      return { name: element.textContent || element.getAttribute('class') || '', left, top, right, bottom }
    }
    const all = (selector: string) => [...document.querySelectorAll(`.ring-pane ${selector}`)].map(boxOf)
    const discs = all('.server-disc')
    const labels = all('.server-role')
    const others = [...all('.status-chips .chip'), ...all('.client > rect')]
    const [ring] = [...document.querySelectorAll('.ring-pane')].map(boxOf)
    const intersects = (a: (typeof discs)[0], b: (typeof discs)[0]) =>
      a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    const found = [...discs, ...labels].flatMap((a) =>
      [...discs, ...labels, ...others].filter((b) => intersects(a, b)).map((b) => `${a.name} on ${b.name}`),
    )
    const outside = [...discs, ...labels, ...others].filter(
      ({ left, top, right, bottom }) =>
        ring === undefined ||
        left < ring.left ||
        top < ring.top ||
        right > ring.right ||
        bottom > ring.bottom,
    )
    return [...found, ...outside.map(({ name }) => `${name} cut off`)]
  })
}

const clusters = await Promise.all(
  [1, 5, 9].map(
    async (count) =>
      [count, await scenarioLinkAt(scenarioWithServers(count, { clientRate: 20 }), 900)] as const,
  ),
)

const SIZES = [
  [1280, 720],
  [1024, 576],
  [932, 430],
  [844, 390],
  [640, 400],
  [390, 844],
  [320, 256],
] as const

for (const [count, cluster] of sampleCases(clusters, ([count]) => count !== 5)) {
  test(
    `ring elements do not overlap at any screen size in a cluster of ${count}`,
    ALSO_LONG,
    async ({ page }) => {
      await openApp(page, cluster)
      // The ring has the least room beside the debugger.
      await openDebugger(page)
      for (const [width, height] of SIZES) {
        await test.step(`${width}×${height}`, async () => {
          await page.setViewportSize({ width, height })
          await settled(page)
          expect(await findOverlaps(page)).toEqual([])
          expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
          await press(page, 'x')
          await expect(page.getByText(sourceText('crashToolHelp'))).toBeVisible()
          expect(await findOverlaps(page)).toEqual([])
          await press(page, 'Escape')
          await expect(page.getByText(sourceText('crashToolHelp'))).toBeHidden()
        })
      }
    },
  )
}

test.describe('on a phone in landscape', () => {
  test.use({ viewport: { width: 932, height: 430 }, hasTouch: true, isMobile: true })

  test('the cluster, caption and controls are visible without scrolling', async ({ page }) => {
    const sizes = [
      [932, 430],
      [844, 390],
      [667, 375],
    ] as const
    for (const [count, cluster] of clusters) {
      await openApp(page, cluster)
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height })
        await settled(page)
        const parts = [
          ...Array.from({ length: count }, (_, i) => serverButton(page, i + 1)),
          page.getByRole('region', { name: 'Now' }),
          playbackControls(page).getByRole('button', { name: 'Play', exact: true }),
        ]
        for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.999 })
      }
    }
    await openApp(page, link)
    for (const [width, height] of sizes) {
      await page.setViewportSize({ width, height })
      await settled(page)
      const disc = serverButton(page, 1).locator('.server-disc')
      await expect.poll(async () => (await disc.boundingBox())?.width).toBeGreaterThan(44)
    }
  })
})

test('the caption about a lost majority is not truncated', async ({ page }) => {
  const crash = (id: number) => ({
    at: millis(400),
    skip: id,
    act: { kind: 'Crash', server: serverId(id) } as const,
  })
  const halted = await scenarioLinkAt({ ...scenarioWithServers(5), script: [1, 2, 3].map(crash) }, 900)
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
  ] as const) {
    await page.setViewportSize({ width, height })
    await openApp(page, halted)
    await openDebugger(page)
    const sentence = page.locator('.live-caption').getByText(sourcePattern('restartForMajority'))
    await expect(sentence).toBeInViewport({ ratio: 0.95 })
  }
})

test('a toast does not shift the servers', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  // Otherwise the servers may still be moving into place when they are first measured.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openApp(page, link)
  const before = await serverButton(page, 1).boundingBox()
  await press(page, 'i')
  await expect(page.getByRole('status').getByText(sourceText('selectServerFirst'))).toBeVisible()
  expect(await serverButton(page, 1).boundingBox()).toEqual(before)
})

test('the page does not scroll or overflow on large screens', async ({ page }) => {
  await openApp(page, link)
  await openDebugger(page)
  for (const [width, height] of [
    [1280, 720],
    [3840, 2160],
  ] as const) {
    await test.step(`${width}×${height}`, async () => {
      const scrolls = async () => {
        const { scrollWidth, scrollHeight } = await page.evaluate(() => {
          const { scrollWidth, scrollHeight } = document.documentElement
          return { scrollWidth, scrollHeight }
        })
        return scrollWidth > width || scrollHeight > height
      }
      await page.setViewportSize({ width, height })
      await expectFitsWidth(page, width)
      expect(await scrolls()).toBe(false)
      await press(page, 'p')
      await expect(page.getByRole('button', { name: 'Exit present mode' })).toBeVisible()
      expect(await scrolls()).toBe(false)
      await press(page, 'p')
      await expect(playbackControls(page)).toBeVisible()
    })
  }
})

test('the presentation toolbar needs no scrollbar', async ({ page }) => {
  await openPaused(page)
  await press(page, 'p')
  const overflow = await page
    .locator('.presentation .quick-actions')
    .evaluate((bar) => [bar.scrollWidth - bar.clientWidth, bar.scrollHeight - bar.clientHeight])
  expect(overflow).toEqual([0, 0])
})
