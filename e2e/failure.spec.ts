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

test.describe('a worker that fails', () => {
  test.use({ expected: /a planted fault|404/ })

  test('is told, nothing is lost, and it starts again at the same moment', async ({ page }) => {
    await plantFault(page)
    await open(page)
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await expect(panel).toContainText('a planted fault')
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

  test('is noticed even if it only falls silent, and it starts again at the same moment', async ({
    page,
  }) => {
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

  test('can be left for a fresh cluster', async ({ page }) => {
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

  test('in a lesson is told, and the lesson starts again', async ({ page }) => {
    await loseWorker(page)
    await page.goto('/#/learn/is-a-majority-enough')
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toBeVisible()
    await mendWorker(page)
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(panel).toBeHidden()
    await expect(server(page, 1)).toBeVisible()
  })

  test('is told where it cannot be loaded at all', async ({ page }) => {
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

test.describe('a moment that makes no sense', () => {
  test.use({ expected: /a planted fault|undefined|null/ })

  for (const [what, spoil] of [
    ['lacks its servers', 'answer.servers = undefined'],
    ['lacks its time', 'answer.time = undefined'],
    ['has a message that was never sent', 'answer.flights = [1e6]'],
    ['has servers without logs', 'for (const server of answer.servers) server.tail = undefined'],
  ] as const) {
    test(`and ${what} leads to the ways on from a failure`, async ({ page }) => {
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

  test('for the timeline alone leaves all else at work', async ({ page }) => {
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

test.describe('a fault of the page as a whole', () => {
  test.use({ expected: /a planted fault/ })

  test('leads to the ways on, and nothing of the work is lost', async ({ page }) => {
    await open(page)
    await setSpeed(page, 9)
    await expect(leader(page)).toBeVisible()
    await page.keyboard.press('1')
    await page.keyboard.press('x')
    await expect(server(page, 1, 'crashed')).toBeVisible()
    await page.evaluate(() => {
      Element.prototype.requestFullscreen = () => {
        throw new Error('a planted fault')
      }
    })
    await page.keyboard.press('p')
    const panel = page.getByRole('alert').filter({ hasText: 'The simulation stopped working' })
    await expect(panel).toContainText('a planted fault')
    await panel.getByRole('button', { name: 'Start it again here' }).click()
    await expect(server(page, 1, 'crashed')).toBeVisible()
    await page.keyboard.press('Control+z')
    await expect(server(page, 1, 'crashed')).toBeHidden()
  })
})

test.describe('what throws with every animation frame', () => {
  test.use({ expected: /a planted fault/ })

  test('is told once, and time goes on', async ({ page, context }) => {
    const complaints: string[] = []
    context.on('weberror', (thrown) => complaints.push(thrown.error().message))
    await open(page)
    await page.evaluate(() => {
      Object.defineProperty(CharacterData.prototype, 'data', {
        set() {
          throw new Error('a planted fault')
        },
      })
    })
    const notice = page
      .getByRole('alert')
      .filter({ hasText: 'A part of this page failed: “a planted fault”' })
    await expect(notice).toBeVisible()
    await setSpeed(page, 9)
    await expect(leader(page)).toBeVisible()
    expect(complaints.length).toBeLessThan(4)
  })
})

test.describe('a painter that fails', () => {
  test.use({ expected: /a planted fault/ })

  test('is replaced by the page itself', async ({ page }) => {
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

test.describe('a part of the page that cannot be loaded', () => {
  test.use({ expected: /404|dynamically imported|lazy|Dialog/ })

  test('leaves the rest at work', async ({ page }) => {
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
    test(`is told if it is the program itself: ${file}`, async ({ page }) => {
      await page.route(`**/assets/${file}-*.js`, (route) => route.fulfill({ status: 404 }))
      await page.goto('/')
      await expect(page.getByRole('alert')).toContainText('This page could not be loaded')
    })
})

test('time goes on after servers are added with quick clicks while it runs', async ({ page }) => {
  await open(page)
  await setSpeed(page, 5)
  await page.keyboard.press('m')
  const add = cluster(page).getByRole('button', { name: /^Add/ })
  for (let i = 0; i < 3; i++) await add.click()
  await expect(server(page, 8)).toBeVisible()
  const at = await timeOf(page)
  await expect.poll(() => timeOf(page)).toBeGreaterThan(at + 20)
})

test('a far moment says how far the simulation has come, and rests where somebody stops it', async ({
  page,
}) => {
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

test('a broken promise stops the run, says which, and leads back', async ({ page }) => {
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
