import {
  loseWorker,
  mendWorker,
  plantFault,
  plantMalformed,
  plantPainterFault,
  plantSilence,
  plantViolation,
} from './broken-worker.ts'
import {
  cluster,
  clusterOf,
  isPaused,
  leader,
  linkTo,
  open,
  pause,
  play,
  playback,
  playhead,
  server,
  setSpeed,
  timeOf,
} from './screen.ts'
import { expect, test } from './visit.ts'

test.describe('a simulation worker failure', () => {
  test.use({ expected: /injected fault|404/ })

  test('is reported, with options to save the scenario and restart at the same time', async ({ page }) => {
    await plantFault(page)
    await open(page)
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await expect(panel).toContainText('injected fault')
    await isPaused(page)
    const at = await timeOf(page)
    const download = page.waitForEvent('download')
    await panel.getByRole('button', { name: 'Save the scenario' }).click()
    expect((await download).suggestedFilename()).toBe('fresh-cluster.whitewater.json')

    await mendWorker(page)
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(panel).toBeHidden()
    await expect.poll(() => timeOf(page)).toBe(at)
    await setSpeed(page, 9)
    await page.keyboard.press('Space')
    await expect(leader(page)).toBeVisible()
  })

  test('is detected when the worker hangs, and the run restarts at the same time', async ({ page }) => {
    await plantSilence(page)
    await open(page)
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toContainText('no answer for 10 seconds', { timeout: 20_000 })
    await isPaused(page)
    const at = await timeOf(page)
    await mendWorker(page)
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(panel).toBeHidden()
    await expect.poll(() => timeOf(page)).toBe(at)
    await setSpeed(page, 9)
    await page.keyboard.press('Space')
    await expect(leader(page)).toBeVisible()
  })

  test('offers to open a fresh cluster', async ({ page }) => {
    await plantFault(page)
    await open(page, await linkTo({ ...clusterOf(3), name: 'Three' }, 0))
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await mendWorker(page)
    await panel.getByRole('button', { name: 'Open a fresh cluster' }).click()
    await expect(panel).toBeHidden()
    await expect(server(page, 5)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Fresh cluster' })).toBeVisible()
  })

  test('is reported in a lesson, which can be restarted', async ({ page }) => {
    await loseWorker(page)
    await page.goto('/#/learn/is-a-majority-enough')
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await mendWorker(page)
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(panel).toBeHidden()
    await expect(server(page, 1)).toBeVisible()
  })

  test('is reported when the script fails to load', async ({ page }) => {
    await loseWorker(page)
    await page.goto('/')
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await mendWorker(page)
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(panel).toBeHidden()
    await expect(server(page, 1)).toBeVisible()
  })
})

test.describe('a malformed frame', () => {
  test.use({ expected: /injected fault|undefined|null/ })

  for (const [what, spoil] of [
    ['lacks its servers', 'answer.servers = undefined'],
    ['lacks its time', 'answer.time = undefined'],
    ['has a message that was never sent', 'answer.flights = [1e6]'],
    ['has servers without logs', 'for (const server of answer.servers) server.tail = undefined'],
  ] as const) {
    test(`that ${what} shows the recovery options`, async ({ page }) => {
      await plantMalformed(page, 100, spoil)
      await open(page)
      await setSpeed(page, 7)
      const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
      await expect(panel).toBeVisible()
      const download = page.waitForEvent('download')
      await panel.getByRole('button', { name: 'Save the scenario' }).click()
      expect((await download).suggestedFilename()).toBe('fresh-cluster.whitewater.json')
      await mendWorker(page)
      await panel.getByRole('button', { name: 'Start it again here' }).click()
      await expect(panel).toBeHidden()
      await setSpeed(page, 9)
      await play(page)
      await expect(leader(page)).toBeVisible()
    })
  }

  test('that breaks only the timeline leaves the rest of the page working', async ({ page }) => {
    await plantMalformed(page, 100, 'answer.safety.notes = undefined')
    await open(page)
    await setSpeed(page, 9)
    await expect(page.getByText('The timeline stopped working.')).toBeVisible()
    await expect(leader(page)).toBeVisible()
    await mendWorker(page)
    await page.getByRole('alert').getByRole('button', { name: 'Start it again here' }).first().click()
    await expect(playhead(page)).toBeVisible()
  })
})

test.describe('a top-level error', () => {
  test.use({ expected: /injected fault/ })

  test('shows the recovery options and preserves edits', async ({ page }) => {
    await open(page)
    await setSpeed(page, 9)
    await expect(leader(page)).toBeVisible()
    await page.keyboard.press('1')
    await page.keyboard.press('x')
    await expect(server(page, 1, 'crashed')).toBeVisible()
    await page.evaluate(() => {
      Element.prototype.requestFullscreen = () => {
        throw new Error('injected fault')
      }
    })
    await page.keyboard.press('p')
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toContainText('injected fault')
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(server(page, 1, 'crashed')).toBeVisible()
    await page.keyboard.press('Control+z')
    await expect(server(page, 1, 'crashed')).toBeHidden()
  })
})

test.describe('an error on every animation frame', () => {
  test.use({ expected: /injected fault/ })

  test('is reported once, and playback continues', async ({ page, context }) => {
    const complaints: string[] = []
    context.on('weberror', (thrown) => complaints.push(thrown.error().message))
    await open(page)
    await page.evaluate(() => {
      Object.defineProperty(CharacterData.prototype, 'data', {
        set() {
          throw new Error('injected fault')
        },
      })
    })
    const notice = page.getByRole('alert').filter({ hasText: 'A part of this page failed: “injected fault”' })
    await expect(notice).toBeVisible()
    await setSpeed(page, 9)
    await expect(leader(page)).toBeVisible()
    expect(complaints.length).toBeLessThan(4)
  })
})

test.describe('a rendering worker failure', () => {
  test.use({ expected: /injected fault/ })

  test('falls back to the main thread', async ({ page }) => {
    await plantPainterFault(page)
    await open(page)
    await setSpeed(page, 9)
    await expect(leader(page)).toBeVisible()
    await pause(page)
    const isPainted = () =>
      page.locator('.stage-messages canvas').evaluate((canvas: HTMLCanvasElement) => {
        const pen = canvas.getContext('2d')
        return pen?.getImageData(0, 0, canvas.width, canvas.height).data.some((byte) => byte > 0)
      })
    await expect.poll(isPainted).toBe(true)
  })
})

test.describe('a chunk that fails to load', () => {
  test.use({ expected: /404|dynamically imported|lazy|Dialog/ })

  test('leaves the rest of the page working', async ({ page }) => {
    await page.route('**/assets/ExportDialog-*.js', (route) => route.fulfill({ status: 404 }))
    await open(page)
    await page.getByRole('button', { name: 'Share link' }).click()
    await page.getByRole('dialog', { name: 'Share' }).getByRole('button', { name: 'Picture' }).click()
    await expect(page.getByText(/could not be loaded/)).toBeVisible()
    await setSpeed(page, 9)
    await page.getByRole('button', { name: 'Play', exact: true }).click()
    await expect(leader(page)).toBeVisible()
  })

  for (const file of ['main', 'start'])
    test(`is reported if it is the ${file} chunk`, async ({ page }) => {
      await page.route(`**/assets/${file}-*.js`, (route) => route.fulfill({ status: 404 }))
      await page.goto('/')
      await expect(page.getByRole('alert')).toContainText('This page could not be loaded')
    })
})

test('playback continues after servers are added in quick succession', async ({ page }) => {
  await open(page)
  await setSpeed(page, 5)
  await page.keyboard.press('m')
  const add = cluster(page).getByRole('button', { name: /^Add/ })
  for (let i = 0; i < 3; i++) await add.click()
  await expect(server(page, 8)).toBeVisible()
  const at = await timeOf(page)
  await expect.poll(() => timeOf(page)).toBeGreaterThan(at + 20)
})

test('a long seek shows its progress and pauses where it is canceled', async ({ page }) => {
  await page.goto(`/${await linkTo({ ...clusterOf(5), name: 'Far' }, 1e9)}`)
  const panel = cluster(page).locator('div').filter({ hasText: 'Simulating …' }).last()
  await expect(panel).toContainText('of 1,000,000 s')
  await panel.getByRole('button', { name: 'Stop' }).click()
  await expect(panel).toBeHidden()
  await isPaused(page)
  const at = await timeOf(page)
  expect(at).toBeLessThan(1e9)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await page.keyboard.press('Control+z')
  await expect(server(page, 1, 'crashed')).toBeHidden()
  await expect.poll(() => timeOf(page)).toBeCloseTo(at)
})

test('a violation stops the run, names the property, and clears on rewind', async ({ page }) => {
  await plantViolation(page)
  await open(page)
  await setSpeed(page, 9)
  const banner = cluster(page).page().getByRole('alert').filter({ hasText: 'The run stops here.' })
  await expect(banner).toContainText('S3 and S4 both led in term 1.')
  await isPaused(page)
  await expect(playback(page).getByRole('button', { name: 'Play', exact: true })).toBeDisabled()
  await expect(playback(page).getByRole('button', { name: 'Next event' })).toBeDisabled()
  await banner.getByRole('button', { name: 'Details' }).click()
  const safety = page.getByRole('tabpanel', { name: /Safety/ })
  await expect(safety).toContainText('4 of 5 safety properties hold')
  await expect(safety).toContainText('Election Safety is violated')
  await expect(cluster(page).getByRole('button', { name: /see Safety/ })).toBeVisible()
  await page.keyboard.press('Home')
  await expect(banner).toBeHidden()
  await expect(safety).toContainText('5 of 5 safety properties hold')
})
