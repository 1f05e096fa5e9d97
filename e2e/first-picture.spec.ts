import type { Page } from '@playwright/test'
import { cluster, drawn, libraryScenario, linkTo, open, server } from './screen.ts'
import { serve } from './serve.mjs'
import { DIST, expect, test } from './visit.ts'

/** Keeps the program away until the returned function is called. */
async function withhold(page: Page): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route('**/assets/main-*.js', async (route) => {
    await released
    await route.continue()
  })
  return () => release()
}

/** Everything that is seen of the page, with where it is, in whole pixels, and how it looks. */
const looksOf = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    // What comes with the program: the canvases and the grid of the logs, which is still empty.
    const later = 'canvas, .timeline-canvas, .logs-grid, .logs-grid *'
    const parts = [...document.querySelectorAll(`#root *:not(${later})`)]
    return parts
      .filter((part) => part.checkVisibility())
      .map((part) => {
        const { x, y, width, height } = part.getBoundingClientRect()
        const { color, fill, stroke, fontSize, opacity } = getComputedStyle(part)
        const own = [...part.childNodes].map((node) => (node instanceof Text ? node.data : '')).join('')
        const place = [x, y, width, height].map((value) => value.toFixed(0)).join(' ')
        return `${part.tagName} ${part.getAttribute('class')}: ${place} ${color} ${fill} ${stroke} ${fontSize} ${opacity} ${own}`
      })
  })

for (const [width, height, colorScheme] of [
  [1440, 900, 'light'],
  [1280, 720, 'dark'],
  [390, 844, 'light'],
  [844, 390, 'dark'],
] as const) {
  test(`${width}×${height}, ${colorScheme}: the first picture stays as it is when the program takes over`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ colorScheme })
    // The clock stands, so that nothing happens in the cluster meanwhile.
    await page.addInitScript(() => {
      window.Worker = class extends Worker {
        override postMessage() {}
      }
    })
    const release = await withhold(page)
    await page.goto('/', { waitUntil: 'commit' })
    await expect(server(page, 5)).toBeVisible()
    await expect(page.locator('.timeline-names')).toBeVisible()
    await page.evaluate(() => document.fonts.ready)
    const before = await looksOf(page)
    const picture = await page.locator('.stage-picture').elementHandle()
    release()
    await drawn(page)
    expect(await looksOf(page)).toEqual(before)
    // React would draw another in silence if it did not find what it expects.
    expect(await picture?.evaluate((element) => element.isConnected)).toBe(true)
    // React took over what was there. What it draws anew is the same.
    await page.evaluate(() => {
      location.hash = '#/learn'
    })
    await expect(server(page, 5)).toBeHidden()
    await page.goBack()
    await expect(server(page, 5)).toBeVisible()
    await expect.poll(() => looksOf(page)).toEqual(before)
  })
}

test.describe('where the web server forbids all code and styles within the page', () => {
  test.use({ expected: /inline/ })

  test('the first picture is the same, from files', async ({ page }) => {
    const looks: string[][] = []
    await withhold(page)
    for (const strict of [false, true]) {
      const site = await serve(DIST, 0, { strict })
      await page.goto(site.url, { waitUntil: 'commit' })
      await expect(server(page, 5)).toBeVisible()
      await expect(page.locator('.timeline-names')).toBeVisible()
      await page.evaluate(() => document.fonts.ready)
      looks.push(await looksOf(page))
      site.close()
    }
    expect(looks[1]).toEqual(looks[0])
  })
})

test('each part of the first picture is taken over, and goes on being drawn when the window changes', async ({
  page,
}) => {
  const release = await withhold(page)
  await page.goto('/', { waitUntil: 'commit' })
  const names = ['.header-mark', '.stage-picture', '.tabs', '.now', '.transport', '.timeline-names']
  const parts = await Promise.all(names.map((name) => page.waitForSelector(name)))
  release()
  await drawn(page)
  await expect(page.getByText(/was elected leader/).first()).toBeVisible()
  // React would draw a part anew if it found anything there that it does not expect.
  const kept = await Promise.all(parts.map((part) => part.evaluate((element) => element.isConnected)))
  expect(names.filter((_, i) => !kept[i])).toEqual([])
  const before = await server(page, 3).boundingBox()
  await page.setViewportSize({ width: 900, height: 700 })
  await expect.poll(async () => (await server(page, 3).boundingBox())?.x).not.toBe(before?.x)
})

test.describe('where the logs cannot be loaded', () => {
  test.use({ expected: /404|Unable to preload/ })

  test('the page says so, and the cluster runs without them', async ({ page }) => {
    await page.route('**/assets/Logs-*.css', (route) => route.fulfill({ status: 404 }))
    await page.goto('/')
    await expect(page.getByText('A part of this page could not be loaded')).toBeVisible()
    await page.keyboard.press('2')
    await page.keyboard.press('x')
    await expect(server(page, 2, 'crashed')).toBeVisible()
  })
})

test('who goes elsewhere before the program is there finds only that', async ({ page }) => {
  const release = await withhold(page)
  await page.goto('/', { waitUntil: 'commit' })
  await expect(server(page, 5)).toBeVisible()
  await page.evaluate(() => {
    location.hash = '#/learn'
  })
  release()
  await expect(page.getByRole('link', { name: /Raft in three minutes/ })).toBeVisible()
  await expect(server(page, 5)).toBeHidden()
  await page.goBack()
  await expect(server(page, 5)).toBeVisible()
})

test('with a link no other cluster is seen before its own', async ({ page }) => {
  const release = await withhold(page)
  await page.goto(`/${await linkTo(libraryScenario('figure-7'), 0)}`, { waitUntil: 'commit' })
  await expect(page.locator('#root')).toBeEmpty()
  await page.evaluate(recordCounts)
  release()
  await expect(server(page, 7)).toBeVisible()
  expect(await page.evaluate('counts')).toEqual([7])
})

test('with work in progress no other cluster is seen before it', async ({ page }) => {
  await open(page)
  await server(page, 2).click()
  await page.keyboard.press('x')
  await expect(server(page, 2, 'crashed')).toBeVisible()
  await expect.poll(() => page.evaluate(() => localStorage.length)).toBe(1)
  const release = await withhold(page)
  await page.reload({ waitUntil: 'commit' })
  await expect(page.locator('#root')).toBeEmpty()
  release()
  await expect(server(page, 2, 'crashed')).toBeVisible()
  await expect(cluster(page)).toBeVisible()
})

/** Runs in the page: remembers each number of servers that is ever on the stage. */
function recordCounts(): void {
  const counts: number[] = []
  new MutationObserver(() => {
    const count = document.querySelectorAll('.stage-picture .server').length
    if (count > 0 && count !== counts.at(-1)) counts.push(count)
  }).observe(document, { childList: true, subtree: true })
  Object.assign(window, { counts })
}
