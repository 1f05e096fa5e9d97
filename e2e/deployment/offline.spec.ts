import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Page } from '@playwright/test'
import { sourceText } from '#tooling/testing/source-text.ts'
import { debuggerToggle, serverButton, waitForCluster } from '../support/app.ts'
import { expectBuildRaftToRun } from '../support/build-raft-smoke.ts'
import { chromiumLaunchOptions } from '../support/chromium.mjs'
import { startStaticServer } from '../support/serve.mjs'
import { test as base, expect as baseExpect, DIST_DIR } from '../support/test.ts'

// Installing the service worker downloads the whole build.
const expect = baseExpect.configure({ timeout: 60_000 })

/** What makes caching hard: GitHub Pages lets browsers keep files, and `vite preview` varies them by origin. */
const HOST_HEADERS = { 'cache-control': 'max-age=600', vary: 'Accept-Encoding, Origin' }

interface Site {
  readonly folder: string
  readonly url: string
  readonly close: () => void
}

const test = base.extend<{ site: Site }>({
  site: async ({ context }, use, info) => {
    const folder = info.outputPath('site')
    await deploy(folder, 'v1')
    const running = await startStaticServer(folder, 0, { headers: HOST_HEADERS })
    await use({ folder, ...running })
    // A page that is still loading would log a refused connection.
    await Promise.all(context.pages().map((page) => page.close()))
    running.close()
    await rm(folder, { recursive: true })
  },
})

// Reduced motion turns off autoplay.
test.use({ serviceWorkers: 'allow', contextOptions: { reducedMotion: 'reduce' } })

// Skips the app's four-second delay before it installs the service worker or checks for an update.
test.beforeEach(({ context }) =>
  context.addInitScript(() => {
    window.setTimeout = new Proxy(setTimeout, {
      apply: (original, _, [callback, ms, ...args]) => original(callback, ms === 4000 ? 0 : ms, ...args),
    })
  }),
)

/** Lists the files of a build, relative to its folder. */
const filesIn = async (folder: string) =>
  (await readdir(folder, { recursive: true }))
    .filter((name) => name.includes('.'))
    .map((name) => name.replaceAll('\\', '/'))

/** Replaces a deployment with a copy of the build in which every chunk has a new name and every page a new revision. */
async function deploy(folder: string, version: string): Promise<void> {
  await rm(join(folder, 'assets'), { recursive: true, force: true })
  const rename = (text: string) => text.replace(/(?<!raft)(-[\w-]{8})\.(js|css|wasm)\b/g, `$1-${version}.$2`)
  for (const name of await filesIn(DIST_DIR)) {
    const [from, to] = [join(DIST_DIR, name), join(folder, rename(name))]
    await mkdir(dirname(to), { recursive: true })
    if (/\.(js|html)$/.test(name)) {
      const text = rename(await readFile(from, 'utf8'))
      await writeFile(
        to,
        text
          .replace('<html lang="en"', `$& data-version="${version}"`)
          .replaceAll('"revision":"', `$&${version}`),
      )
    } else await cp(from, to)
  }
}

/** Visits a deployment and waits until its own service worker controls the page. */
async function install(page: Page, url: string, fragment = '#/board'): Promise<void> {
  await page.goto(url + fragment)
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.scriptURL), { intervals: [100] })
    .toBe(`${url}service-worker.js`)
}

/** Stops the server and clears the HTTP cache, so that only the service worker can answer. */
async function goOffline(page: Page, site: Site): Promise<void> {
  site.close()
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
}

const updateButton = (page: Page) => page.getByRole('button', { name: 'Update now' })
const expectVersion = (page: Page, version: string) =>
  expect(page.locator('html')).toHaveAttribute('data-version', version)

async function acceptUpdate(page: Page, version: string): Promise<void> {
  await page.reload()
  await updateButton(page).click()
  await expectVersion(page, version)
}

async function expectLessonAt(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#/learn/two-leaders/2`)
  await expect(serverButton(page, 1)).toBeVisible()
}

const cachedUrls = (page: Page) =>
  page.evaluate(async () => {
    const requests = (await caches.keys()).map(async (name) => (await caches.open(name)).keys())
    return (await Promise.all(requests))
      .flat()
      .map(({ url }) => url)
      .join('\n')
  })

/** Finds the editor and the interpreter by their content, since the service worker goes by their names. */
async function listBuildRaftFiles(folder: string): Promise<string[]> {
  const found = []
  for (const name of await filesIn(folder))
    if (/cm-scroller|QTS_Eval|^\0asm/.test(await readFile(join(folder, name), 'latin1'))) found.push(name)
  expect(found.length).toBeGreaterThanOrEqual(3)
  return found
}

async function expectBuildRaftCached(page: Page, site: Site): Promise<void> {
  for (const name of await listBuildRaftFiles(site.folder))
    await expect.poll(() => cachedUrls(page)).toContain(name)
}

test('the app can be installed', async ({ playwright, baseURL }) => {
  // The headless shell cannot tell.
  const browser = await playwright.chromium.launch(chromiumLaunchOptions())
  try {
    const page = await browser.newPage()
    await page.goto(baseURL ?? '')
    const devtools = await page.context().newCDPSession(page)
    const { installabilityErrors } = await devtools.send('Page.getInstallabilityErrors')
    expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito'])
  } finally {
    await browser.close()
  }
})

test('every entry point works offline after the first visit', async ({ page, site }) => {
  await install(page, site.url)
  await goOffline(page, site)
  for (const path of ['', 'index.html', '?from=slides', 'embed.html?theme=dark'])
    await expectLessonAt(page, site.url + path)
})

test('Build Raft works offline if it was the first page visited', async ({ page, site }) => {
  await install(page, site.url, '#/build')
  await expectBuildRaftCached(page, site)
  await goOffline(page, site)
  await expectBuildRaftToRun(page, `${site.url}index.html`)
})

test('an update waits until it is accepted, and then replaces the old files, including Build Raft’s', async ({
  page,
  site,
}) => {
  await install(page, site.url)
  await page.goto(`${site.url}#/build`)
  await expectBuildRaftCached(page, site)
  await page.goto(`${site.url}#/board`)
  await deploy(site.folder, 'v2')
  await page.reload()
  await updateButton(page).waitFor()
  await expectVersion(page, 'v1')
  await acceptUpdate(page, 'v2')
  expect(await cachedUrls(page)).not.toContain('-v1.')
  await expectBuildRaftCached(page, site)
  await goOffline(page, site)
  await expectLessonAt(page, `${site.url}index.html`)
  await expectVersion(page, 'v2')
})

test.describe('until Build Raft is opened', () => {
  test.use({ expectedErrors: /ERR_FAILED|Failed to fetch/ })

  test('its editor and interpreter are not downloaded, and it says so offline', async ({ page, site }) => {
    const host = await startStaticServer(site.folder)
    try {
      await install(page, host.url, '')
      for (const fragment of ['#/learn', '#/homework']) {
        await page.goto(`${host.url}?page=${fragment.slice(2)}${fragment}`)
        await page.getByRole('heading').first().waitFor()
      }
      await expectLessonAt(page, host.url)
    } finally {
      await goOffline(page, { ...site, ...host })
    }
    const buildRaftFiles = await listBuildRaftFiles(site.folder)
    expect(host.requests.filter(({ file }) => buildRaftFiles.includes(file))).toEqual([])
    await page.goto(`${host.url}#/build`)
    await expect(page.getByText(sourceText('buildRaftNotDownloaded'))).toBeVisible()
  })
})

test('a lecture keeps running and loading its chunks while another tab updates twice', async ({
  page,
  context,
  site,
}) => {
  await install(page, site.url)
  // The board's chunk brings its keyboard shortcuts.
  await expect(page.getByText(sourceText('logsReachable'))).toBeVisible()
  await page.keyboard.press('p')
  const other = await context.newPage()
  await install(other, site.url)
  for (const version of ['v2', 'v3']) {
    await deploy(site.folder, version)
    await acceptUpdate(other, version)
    expect(await updateButton(page).count()).toBe(0)
  }
  await goOffline(page, site)
  await expectLessonAt(page, site.url)
  await expectVersion(page, 'v1')
  await page.keyboard.press('p')
  await updateButton(page).click()
  await expectVersion(page, 'v3')
})

test('nested and sibling deployments keep their own caches', async ({ page, site }) => {
  await install(page, site.url)
  for (const name of ['spring', 'fall']) {
    await deploy(join(site.folder, name), name)
    await install(page, `${site.url}${name}/`)
    expect(await updateButton(page).count()).toBe(0)
  }
  await deploy(site.folder, 'v2')
  await install(page, site.url)
  await acceptUpdate(page, 'v2')
  await goOffline(page, site)
  for (const name of ['spring', 'fall']) {
    await expectLessonAt(page, `${site.url}${name}/`)
    await expectVersion(page, name)
  }
})

test.describe('after a redeploy without a service worker', () => {
  test.use({ serviceWorkers: 'block', expectedErrors: /404|dynamically imported|preload CSS|MIME type/ })
  // A redeploy also removes the files that the page has yet to load, and each failure may offer a reload.
  const reloadButton = (page: Page) => page.getByRole('button', { name: 'Reload', exact: true }).first()

  for (const [what, open] of [
    ['dialog', (page: Page) => page.keyboard.press('s')],
    ['route', (page: Page) => page.evaluate(() => location.assign('#/learn'))],
  ] as const)
    test(`a missing ${what} offers a reload`, async ({ page, site }) => {
      await page.goto(site.url)
      await waitForCluster(page)
      await deploy(site.folder, 'v2')
      await open(page)
      await reloadButton(page).click()
      await expectVersion(page, 'v2')
    })

  test('the picture is shown if the debugger’s style sheet is missing', async ({ page, site }) => {
    await page.route('**/assets/DebuggerLayout-*.css', (route) => route.fulfill({ status: 404 }))
    await page.goto(site.url)
    await debuggerToggle(page).click()
    await expect(reloadButton(page)).toBeVisible()
    await waitForCluster(page)
  })

  for (const [script, path] of [
    ['main', ''],
    ['worker', ''],
    ['board-worker', '#/board'],
    ['EmbedPage', 'embed.html#/learn/two-leaders'],
  ] as const)
    test(`a missing ${script} script offers a reload`, async ({ page, site }) => {
      await page.route(`**/assets/${script}-*-v1.js`, (route) => route.fulfill({ status: 404 }))
      await page.goto(site.url + path)
      await expect(reloadButton(page)).toBeVisible()
      await deploy(site.folder, 'v2')
      await reloadButton(page).click()
      await expectVersion(page, 'v2')
    })
})
