import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FrameLocator, Page } from '@playwright/test'
import { getScenarioStepText, getStepText } from '#content/lessons/testing/lesson-text.ts'
import { millis } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  dialogByTitle,
  expectStable,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  readTimeMs,
  scenarioLinkAt,
} from '../support/app.ts'
import { chooseLessonOption } from '../support/lessons.ts'
import { encodeLessonId } from '../support/presentation.ts'
import { startStaticServer } from '../support/serve.mjs'
import { test as base, expect } from '../support/test.ts'
import { holdWorkerMessages } from '../support/worker-faults.ts'

/** `visitHost` opens `html` on another origin, records its first embed's events, and resolves with its URL. */
const test = base.extend<{ visitHost: (html: string) => Promise<string> }>({
  visitHost: async ({ page }, use) => {
    const { resolve } = createRequire(import.meta.url)
    const folder = await mkdtemp(join(tmpdir(), 'host-'))
    await cp(resolve('reveal.js'), join(folder, 'reveal.js'))
    await cp(resolve('reveal.js/reveal.css'), join(folder, 'reveal.css'))
    const site = await startStaticServer(folder)
    // An embed can send events before the host page has finished loading.
    await page.addInitScript(recordEmbedEvents)
    await use(async (html) => {
      await writeFile(join(folder, 'index.html'), `<!doctype html><link rel="icon" href="data:,">${html}`)
      await page.goto(site.url)
      return site.url
    })
    site.close()
    await rm(folder, { recursive: true })
  },
})

/** Runs in the page: collects the first embed's events in `window.embedEvents`. */
function recordEmbedEvents(): void {
  const embedEvents: string[] = []
  for (const kind of ['ready', 'playing', 'paused', 'step', 'event', 'violation', 'ended', 'error'])
    addEventListener(
      kind,
      ({ target, detail }: Event & CustomEventInit) => {
        if (target === document.querySelector('raft-scenario'))
          embedEvents.push(`${kind} ${detail?.sentence ?? ''}`.trim())
      },
      true,
    )
  Object.assign(window, { embedEvents })
}

const readEmbedEvents = (page: Page): Promise<string[]> => page.evaluate('embedEvents')
/** Evaluates a method call, such as `seek(0)`, on the page's first embed. */
const callEmbed = (page: Page, call: string): Promise<unknown> =>
  page.evaluate(`document.querySelector('raft-scenario').${call}`)
const next = (frame: FrameLocator) => frame.getByRole('button', { name: 'Next', exact: true })
const pauseIn = (frame: FrameLocator) => frame.getByRole('button', { name: 'Pause', exact: true })

test('a host page with a strict CSP can show and control an embed', async ({ page, baseURL, visitHost }) => {
  const { origin } = new URL(baseURL ?? '')
  const hostUrl = await visitHost(
    `<meta http-equiv="content-security-policy" content="default-src 'none'; script-src ${origin}; frame-src ${origin}; img-src data:">
    <script src="${origin}/raft-scenario.js"></script>
    <raft-scenario src="${origin}/#/scenario/figure-8" logs="no"></raft-scenario>`,
  )
  const frame = page.frameLocator('iframe')
  await expect(next(frame)).toBeVisible()
  await expect(frame.getByRole('grid', { name: 'Logs' })).toHaveCount(0)
  await expect(frame.getByRole('link', { name: 'Open in Whitewater' })).toHaveAttribute(
    'href',
    './#/scenario/figure-8',
  )
  await expect
    .poll(() => callEmbed(page, 'state()'))
    .toMatchObject({ playing: false, servers: Array(5).fill({}) })

  await callEmbed(page, 'seek(0)')
  await expect.poll(() => callEmbed(page, 'state()')).toMatchObject({ ms: 0 })
  await callEmbed(page, 'step()')
  await expect.poll(() => readEmbedEvents(page)).toContainEqual(expect.stringMatching(/^event S\d/))
  await callEmbed(page, 'seek(-5)')
  await expect
    .poll(() => readEmbedEvents(page))
    .toContainEqual(expect.stringMatching(/^error .*“seek”.*“ms”/))
  await callEmbed(page, "load('#/scenario/no-such-one')")
  expect(await callEmbed(page, 'state()')).toMatchObject({ servers: Array(5).fill({}) })
  await callEmbed(page, "load('#/learn/two-leaders/2')")
  await expect(frame.getByText(getStepText('two-leaders', 2))).toBeVisible()
  expect(page.url()).toBe(hostUrl)
})

test.describe('a host that does not match the embed’s host parameter', () => {
  test.use({ expectedErrors: /target origin/ })

  test('cannot control the embed', async ({ page, baseURL, visitHost }) => {
    await visitHost(`<iframe src="${baseURL}embed.html?host=https://example.org#/scenario/figure-8">`)
    const frame = page.frameLocator('iframe')
    await expect(next(frame)).toBeVisible()
    const caption = frame.getByRole('region', { name: 'Now' })
    await expect(caption).toContainText(getScenarioStepText('figure-8', 1))
    await page.evaluate(() =>
      document.querySelector('iframe')?.contentWindow?.postMessage({ whitewater: 'seek', ms: 0 }, '*'),
    )
    await expectStable(page, 500, async () =>
      expect(await caption.textContent()).toContain(getScenarioStepText('figure-8', 1)),
    )
  })
})

test('only embeds near the viewport load, and they pause when scrolled out of view', async ({
  page,
  baseURL,
  visitHost,
}) => {
  // Without steps, nothing but scrolling pauses playback.
  const link = await scenarioLinkAt(libraryScenarioWithoutSteps('figure-7'), 0)
  const cluster = `<raft-scenario src="${link}" style="height: 600px" autoplay></raft-scenario>`
  await visitHost(`<script src="${baseURL}raft-scenario.js"></script>${cluster.repeat(8)}`)
  const first = page.frameLocator('iframe').first()
  await expect(pauseIn(first)).toBeVisible()
  await expect.poll(() => readEmbedEvents(page)).toContain('playing')
  const stageCounts = await Promise.all(
    page.frames().map((frame) =>
      frame
        .locator('.ring-pane')
        .count()
        .catch(() => 0),
    ),
  )
  expect(stageCounts.filter((count) => count > 0).length).toBeLessThan(5)
  await page.evaluate(() => scrollTo(0, 5 * 600))
  await expect.poll(() => readEmbedEvents(page)).toContain('paused')
  const pausedState = await callEmbed(page, 'state()')
  await expectStable(page, 300, async () =>
    expect(await callEmbed(page, 'state()')).toEqual({ ...(pausedState as object), id: expect.any(Number) }),
  )
})

test('an embed that is scrolled away while it loads waits to be seen', async ({
  page,
  baseURL,
  visitHost,
}) => {
  const release = await holdWorkerMessages(page, 'response')
  const link = await scenarioLinkAt(libraryScenarioWithoutSteps('figure-7'), 0)
  const embed = `<raft-scenario src="${link}" style="height: 600px; margin-bottom: 3000px" autoplay></raft-scenario>`
  await visitHost(`<script src="${baseURL}raft-scenario.js"></script>${embed}`)
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('.ring-pane')).toBeVisible()
  await page.evaluate(() => scrollTo(0, 2000))
  await frame.locator('html').evaluate(
    (root) =>
      new Promise<void>((resolve) => {
        new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || resolve()).observe(root)
      }),
  )
  await release()
  await expect.poll(() => readEmbedEvents(page)).toContain('ready')
  await expect(frame.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await page.evaluate(() => scrollTo(0, 0))
  await expect(pauseIn(frame)).toBeVisible()
})

test('a step that is scrolled out of view does not come back as Play', async ({
  page,
  baseURL,
  visitHost,
}) => {
  const link = await scenarioLinkAt(libraryScenarioWithoutSteps('first-election'), 0)
  const embed = `<raft-scenario src="${link}" style="height: 600px; margin-bottom: 3000px"></raft-scenario>`
  await visitHost(`<script src="${baseURL}raft-scenario.js"></script>${embed}`)
  const frame = page.frameLocator('iframe')
  await frame.getByRole('button', { name: 'Step forward' }).click()
  await expect(pauseIn(frame)).toBeVisible()
  await page.evaluate(() => scrollTo(0, 2000))
  await expect(pauseIn(frame)).toHaveCount(0)
  await page.evaluate(() => scrollTo(0, 0))
  await expectStable(page, 500, async () => expect(await pauseIn(frame).count()).toBe(0))
})

test('a step goes past the time at which playback pauses', async ({ page }) => {
  const link = await scenarioLinkAt(libraryScenarioWithoutSteps('first-election'), 0)
  await page.goto(`/embed.html?to=20${link.slice(link.indexOf('#'))}`)
  await page.getByRole('button', { name: 'Step forward' }).click()
  await expect.poll(() => readTimeMs(page), { timeout: 20_000 }).toBeGreaterThan(100)
})

test('in a reveal.js deck the cluster plays while its slide is shown', async ({
  page,
  baseURL,
  visitHost,
}) => {
  const slide = `<section><raft-scenario src="#/scenario/figure-7" style="height: 500px" autoplay></raft-scenario></section>`
  await visitHost(
    `<link rel="stylesheet" href="/reveal.css"><script src="${baseURL}raft-scenario.js"></script>
    <div class="reveal"><div class="slides"><section>Logs</section>${slide}<section>The end</section></div></div>
    <script src="/reveal.js"></script><script>Reveal.initialize({ transition: 'none' })</script>`,
  )
  await page.waitForFunction('Reveal.isReady()')
  await expectStable(page, 500, async () => expect(await readEmbedEvents(page)).not.toContain('playing'))
  await page.evaluate('Reveal.next()')
  await expect.poll(() => readEmbedEvents(page)).toContain('playing')
  await page.evaluate('Reveal.next()')
  await expect.poll(() => readEmbedEvents(page)).toContain('paused')
})

test('an embed with an invalid link says so, and still answers', async ({ page, baseURL, visitHost }) => {
  await visitHost(
    `<script src="${baseURL}raft-scenario.js"></script><raft-scenario src="#nonsense"></raft-scenario>`,
  )
  expect(await callEmbed(page, 'state()')).toMatchObject({ servers: [] })
  await expect(page.frameLocator('iframe').getByText(sourceText('linkInvalid'))).toBeVisible()
})

test('the Share dialog provides working embed code and a preview', async ({ page, visitHost }) => {
  await openPaused(page)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByText('Embed in slides or a web page').click()
  await expect(page.frameLocator('iframe').getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  const code = await dialogByTitle(page, 'Share').getByLabel('Code').inputValue()
  await visitHost(code)
  await expect(page.frameLocator('iframe').getByRole('button', { name: 'Play', exact: true })).toBeVisible()
})

test('a lesson can be embedded in a page that removes scripts and styles', async ({ page, visitHost }) => {
  const id = await encodeLessonId('---\ntitle: Week "3"\n---\n\n```include\nlesson: two-leaders\n```\n')
  await openApp(page, `#/learn/${id}`)
  const title = await page.getByRole('heading', { level: 1 }).innerText()
  await chooseLessonOption(page, 'Share…')
  await page.getByText('Embed in slides or a web page').click()
  const code = await page.getByRole('dialog').getByLabel('Code').inputValue()
  await page.setViewportSize({ width: 390, height: 664 })
  await visitHost(code.replace(/<script.*?<\/script>| (style|loading)="[^"]*"/g, ''))
  const frame = page.locator('iframe')
  expect(title).toContain(await frame.getAttribute('title'))
  await expect(frame.contentFrame().getByText(getStepText('two-leaders', 1))).toBeInViewport()
  await expect(frame.contentFrame().locator('.embed-logs')).toBeInViewport({ ratio: 1 })
  await expect(frame.contentFrame().getByRole('button', { name: 'Next' })).toBeInViewport({ ratio: 1 })
})

test('the reader of an embedded lesson can decide in a server’s place', async ({ page }) => {
  await page.goto('/embed.html#/learn/whose-log-is-right/erase')
  for (const width of [900, 360]) {
    await page.setViewportSize({ width, height: 600 })
    await expect(page.getByRole('button', { name: 'Reject' })).toBeInViewport({ ratio: 1 })
  }
})

test('an embedded lesson has its headings, its figures and the controls of its goals', async ({ page }) => {
  await page.goto('/embed.html#/learn/raft-in-90-minutes/one-server')
  await expect(page.getByRole('heading', { name: /^One server/ })).toBeInViewport()
  await page.goto('/embed.html#/learn/raft-in-90-minutes/roles')
  await expect(page.locator('.close-up')).toBeVisible()
  await page.goto('/embed.html#/learn/two-leaders/4')
  await expect(page.locator('.goal-bar').getByRole('button').first()).toBeVisible()
})

test("an embed shows its link's note, and plays the lead-in up to the shared moment", async ({ page }) => {
  const scenario = libraryScenarioWithoutSteps('first-election')
  const view = { ...scenario.view, at: millis(200) }
  const options = { title: 'An election', note: 'Watch S4.', leadIn: millis(60), autoRate: 4 }
  await page.goto(`/embed.html${await encodeScenarioLink({ ...scenario, view }, null, options)}`)
  await expect(page.getByRole('region', { name: 'Note from the sender' })).toHaveText('An election Watch S4.')
  await expect.poll(() => readTimeMs(page)).toBe(140)
  const play = page.getByRole('button', { name: 'Play', exact: true })
  await play.click()
  await expect.poll(() => readTimeMs(page), { timeout: 30_000 }).toBe(200)
  await expect(play).toBeInViewport({ ratio: 1 })
})

test('an embed opens on its summary, leaves the focus in its host, and leads back from a part', async ({
  page,
  visitHost,
  baseURL,
}) => {
  const link = await scenarioLinkAt(libraryScenarioWithoutSteps('first-election'), 200)
  await visitHost(
    `<input autofocus><script src="${new URL('raft-scenario.js', baseURL)}"></script>
    <raft-scenario summary controls="no" src="${link}"></raft-scenario>`,
  )
  const embed = page.frameLocator('iframe')
  const playPart = embed.getByRole('button', { name: 'Play this part' }).first()
  await expect(playPart).toBeVisible()
  await expect(page.getByRole('textbox')).toBeFocused()
  await playPart.click()
  await embed.getByRole('button', { name: 'Back to the summary' }).click()
  await expect(playPart).toBeVisible()
})
