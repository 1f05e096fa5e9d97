import type { Locator, Page } from '@playwright/test'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { expireElectionTimer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { REPORTED_LINKS } from '#narrator/testing/reported-runs.ts'
import { lerpPoint, type Point } from '#ui/pictures/common/geometry.ts'
import {
  actionBar,
  chooseAction,
  chooseClusterOption,
  click,
  decodeStateHash,
  expectStable,
  openApp,
  openPaused,
  press,
  readDisplayedState,
  readShareLink,
  readTimeMs,
  reloadApp,
  ringPane,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  settled,
} from '../support/app.ts'
import {
  createHand,
  type Hand,
  HELD,
  locate,
  locateServer,
  planStroke,
  planTurn,
} from '../support/gestures.ts'
import { openLesson } from '../support/lessons.ts'
import { encodeLessonId, openSpeakerWindow, presentLesson, slideCounter } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// Servers that glide would be missed by the next press.
test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true })

/** S1's four RequestVotes are halfway at 20 ms. */
const ELECTION = {
  ...scenarioWithServers(5, { latencyMin: millis(20), latencyMax: millis(20) }),
  script: [scriptItemAtMs(10, expireElectionTimer(1))],
}

const LESSON = await encodeLessonId(`---
title: By hand
---

\`\`\`scenario
servers: 5
\`\`\`

## Look
> at: 20 ms

Nothing can be changed here.

## Try
> goal: {terms: {S1: 3}}
> allow: [partition]
> solution: [partition S1]

${'This text is too long for a phone. '.repeat(20)}

### Split the cluster.

## Last
> at: 30 ms
`)

type Ring = Page | Locator

const outcome = (ring: Ring) => ring.locator('.gesture-outcome')
const sides = (ring: Ring) => ring.locator('.ring-pane .partition-region')
const trail = (page: Page) => page.locator('.pointer-trail')
const undoButton = (page: Page) => page.getByRole('button', { name: 'Undo' })
const shift = ({ x, y }: Point, dx: number, dy: number): Point => ({ x: x + dx, y: y + dy })
const locateBetween = async (ring: Ring, a: number, b: number) =>
  lerpPoint(await locateServer(ring, a), await locateServer(ring, b), 0.5)
const planSplit = (ring: Ring) => planStroke(ring, [2, 3], [4, 5])

/** Chooses the tool, and draws a stroke that cuts off S3 and S4, without releasing it. */
async function holdSplit(ring: Ring, hand: Hand): Promise<void> {
  await press('page' in ring ? ring.page() : ring, 'v', 'c')
  await hand.hold(...(await planSplit(ring)))
  await expect(outcome(ring)).toHaveText('Cut off S3 and S4')
}

/** Presses, and stays there until the ring shows that something is held. */
async function dwell(ring: Ring, hand: Hand, at: Point): Promise<void> {
  await hand.press(at)
  await expect(ring.locator(HELD).first()).toBeAttached()
}

/** Carries a server to the empty side, without releasing it. */
async function holdServerApart(ring: Ring, hand: Hand, id: number): Promise<void> {
  const home = await locateServer(ring, id)
  await hand.hold(home, shift(home, 0, -30))
  await hand.move(await locate(ring.locator('.gesture-side')))
  await expect(outcome(ring)).toHaveText(`Cut off S${id}`)
}

async function expectNoGestures(ring: Ring, hand: Hand): Promise<void> {
  const [first, second] = [await locateServer(ring, 1), await locateServer(ring, 2)]
  for (const from of [first, shift(first, -90, 0)]) {
    await hand.hold(from, second)
    await settled('page' in ring ? ring.page() : ring)
    expect(await ring.locator(HELD).count()).toBe(0)
    await hand.release()
  }
}

/** Checks that the clock, and the timers of every ring, stand still. */
async function expectTimeStopped(page: Page): Promise<void> {
  await settled(page)
  const read = () => page.locator('.ring-pane .server').evaluateAll((all) => all.map((one) => one.outerHTML))
  const before = [await readTimeMs(page), await read()]
  await expectStable(page, 200, async () => expect([await readTimeMs(page), await read()]).toEqual(before))
}

async function expectTimeRunning(page: Page): Promise<void> {
  const before = await readTimeMs(page)
  await expect.poll(() => readTimeMs(page), { intervals: [100] }).toBeGreaterThan(before)
}

async function readEdits(link: string): Promise<string[]> {
  const decoded = await decodeScenarioLink(new URL(link).hash)
  return decoded.ok ? decoded.scenario.script.slice(ELECTION.script.length).map(({ act }) => act.kind) : []
}

for (const device of ['mouse', 'touch', 'pen'] as const)
  test(`each gesture shows its result, and makes one edit: ${device}`, async ({ page }) => {
    await openPaused(page, ELECTION, 20)
    const hand = await createHand(page, device)
    // Until its first edit, a link's run is only being watched.
    let needsDwell = true
    const drag = async (words: string, from: Point, ...points: Point[]) => {
      await (needsDwell ? dwell(page, hand, from) : hand.press(from))
      needsDwell = device === 'touch'
      await hand.move(...points)
      await expect(outcome(page)).toContainText(words)
      await hand.release()
      await settled(page)
    }
    const server = await locateServer(page, 4)
    await hand.drag(server, shift(server, device === 'touch' ? 11 : 5, 3))
    await expect(serverButton(page, 4), 'a shaky click').toHaveAttribute('aria-pressed', 'true')
    await press(page, 'Escape')

    await drag('Drop', await locate(page.locator('.ring-message').nth(2)), await locateServer(page, 5))
    await drag('Delay by', await locateBetween(page, 1, 5), await locateServer(page, 1))
    await drag('Deliver to S2', await locateBetween(page, 1, 2), await locateServer(page, 2))
    await drag('Times out in 150 ms', ...(await planTurn(page, 4, 0.5)))
    await drag('Times out now', ...(await planTurn(page, 4, 0)))
    await drag('Cut off S3 and S4', ...(await planSplit(page)))
    await drag('Move S5', await locateServer(page, 5), await locateServer(page, 3))
    await holdServerApart(page, hand, 2)
    await hand.release()
    await expect(sides(page)).toHaveCount(3)
    await press(page, 'Control+z')
    await hand.drag(await locate(page.locator('path.partition')))
    await click(actionBar(page).getByRole('button', { name: 'Heal', exact: true }))

    const edits = await readEdits(await readShareLink(page))
    expect(edits).toEqual([
      'Drop',
      'Delay',
      'Deliver',
      'SetTimer',
      'TimeOut',
      'Drop', // The request to S3 is short of the stroke.
      'Partition',
      'Partition',
      'Heal',
    ])
    await press(page, ...edits.slice(2).map(() => 'Control+z'))
    expect(await readEdits(await readShareLink(page))).toEqual(['Drop'])
  })

test('a request that is drawn at its receiver can be selected, has a menu, and can be pulled away', async ({
  page,
}) => {
  await openApp(page, REPORTED_LINKS['entries-arriving'])
  const request = await locate(page.locator('.ring-message', { hasText: 'term 1' }))
  await page.mouse.click(request.x, request.y, { button: 'right' })
  await expect(page.getByRole('menuitem', { name: 'Hold' })).toBeEnabled()
  await press(page, 'Escape', 'Escape')
  await page.mouse.click(request.x, request.y)
  await expect(page.locator('.message-selected')).toBeVisible()

  const hand = await createHand(page, 'mouse')
  await hand.hold(request, await locateServer(page, 5))
  await expect(outcome(page)).toContainText('Drop the message')
  await hand.release()
  await settled(page)
  await expect(ringPane(page).locator('.ring-message', { hasText: 'term 1' })).toHaveCount(0)
  await expect(page.getByText('to S1 was dropped').first()).toBeVisible()
})

test('time stands still during a drag and then goes on, and the link replays the run', async ({
  page,
  newIsolatedPage,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPaused(page, ELECTION, 20)
  const hand = await createHand(page, 'mouse')
  await dwell(page, hand, await locateBetween(page, 1, 5))
  await hand.move(await locateServer(page, 1))
  await hand.release()
  await settled(page)
  await hand.drag(...(await planTurn(page, 2, 0.1)))
  await press(page, ']', ']', 'Space')
  await expectTimeRunning(page)
  await holdSplit(page, hand)
  await expectTimeStopped(page)
  await hand.release()
  await expectTimeRunning(page)

  const link = await readShareLink(page)
  // Whether the stroke also drops messages depends on when it was drawn.
  expect((await readEdits(link)).filter((kind) => kind !== 'Drop')).toEqual([
    'Delay',
    'SetTimer',
    'Partition',
  ])
  const other = await newIsolatedPage({ reducedMotion: 'reduce' })
  await openApp(other, new URL(link).hash)
  expect(await readDisplayedState(other)).toEqual(await readDisplayedState(page))
  expect(await decodeStateHash(link)).not.toBeNull()
  expect(await decodeStateHash(await readShareLink(other))).toBe(await decodeStateHash(link))
})

test('an interrupted drag leaves nothing held, selected or changed', async ({ page }) => {
  await openPaused(page, ELECTION, 20)
  const [mouse, finger] = [await createHand(page, 'mouse'), await createHand(page, 'touch')]
  await press(page, '2')
  await mouse.drag(...(await planTurn(page, 2, 0.5)))
  await expect(undoButton(page)).toBeEnabled()
  const [, end] = await planSplit(page)
  for (const [name, hand, interrupt] of [
    ['undo', mouse, () => press(page, 'Control+z')],
    ['Escape', mouse, () => press(page, 'Escape')],
    ['leaving the window', mouse, () => mouse.move({ ...end, x: -20 })],
    ['a second finger', finger, () => finger.pinch(0)],
    ['a canceled pointer', finger, () => finger.cancel()],
    ['resizing', mouse, () => page.setViewportSize({ width: 1200, height: 700 })],
  ] as const)
    await test.step(name, async () => {
      await holdSplit(page, hand)
      await interrupt()
      await settled(page)
      if (name !== 'a canceled pointer') await hand.release()
      await settled(page)
      await expect(page.locator(`${HELD}, .link-selected, .link.cut`)).toHaveCount(0)
    })
  expect(await readEdits(await readShareLink(page))).toEqual([])
  await ringPane(page).press('Space')
  await expectTimeRunning(page)
})

test('the partition tool previews its cuts as a stroke does', async ({ page }) => {
  await openPaused(page)
  await chooseAction(page, 'Choose servers to split off')
  for (const id of [3, 4]) await serverButton(page, id).tap()
  await expect(page.locator('.gesture-group circle')).toHaveCount(2)
  await expect(page.locator('.link[data-pending=cut]')).toHaveCount(6)
  await press(page, 'Escape')
  await expect(page.locator('.gesture-group, .link[data-pending]')).toHaveCount(0)
})

test('a presenter points on a slide, cuts with the tool, and Escape or the next slide ends only the drag', async ({
  page,
}) => {
  await presentLesson(page, LESSON)
  const hand = await createHand(page, 'mouse')
  for (const [key, slide] of [
    ['Escape', '1 / 3'],
    ['PageDown', '2 / 3'],
  ] as const) {
    await holdServerApart(page, hand, 1)
    await press(page, key)
    await hand.release()
    await settled(page)
    await expect(slideCounter(page)).toContainText(slide)
    await expect(page.locator(HELD).or(sides(page))).toHaveCount(0)
  }
  for (const from of [(await planSplit(page))[0], await locate(page.locator('.slide-heading'))]) {
    await hand.drag(from, (await planSplit(page))[1])
    await expect(trail(page)).toBeAttached()
    await expect(trail(page).or(sides(page))).toHaveCount(0)
  }
  await chooseAction(page, 'Choose servers to split off')
  await hand.drag(...(await planSplit(page)))
  expect(await trail(page).count()).toBe(0)
  await expect(sides(page)).toHaveCount(2)

  // Without Keyboard Lock, the page learns of Escape only by a resize and the end of full screen.
  await page.waitForFunction(() => document.fullscreenElement !== null)
  await holdServerApart(page, hand, 1)
  await page.evaluate(() => {
    dispatchEvent(new Event('resize'))
    return document.exitFullscreen()
  })
  await settled(page)
  await hand.release()
  await expect(slideCounter(page)).toContainText('2 / 3')
  await expect(sides(page)).toHaveCount(2)
})

test('a drag in the speaker window stops the hall’s time until it ends, or the window closes', async ({
  page,
}) => {
  await openPaused(page, ELECTION, 20)
  await press(page, 'p', ']', ']')
  const speaker = await openSpeakerWindow(page)
  const slide = speaker.locator('.speaker-slide')
  const hand = await createHand(speaker, 'mouse')
  await hand.drag(...(await planSplit(slide)))
  await expect(trail(page), 'the hall sees the speaker point').toBeAttached()
  await click(page.getByRole('button', { name: 'Play', exact: true }))
  await holdSplit(slide, hand)
  await expectTimeStopped(page)
  await hand.release()
  await expect(sides(page)).toHaveCount(2)
  await expectTimeRunning(page)
  await holdServerApart(slide, hand, 3)
  await speaker.close()
  await expectTimeRunning(page)
  await expect(sides(page)).toHaveCount(2)
})

test('in What if, a drag stops both runs and changes only the variant', async ({ page }) => {
  await openPaused(page, ELECTION, 20)
  await chooseClusterOption(page, 'What if…')
  const original = page.getByRole('region', { name: 'Original', exact: true })
  const variant = page.getByRole('region', { name: 'What if', exact: true })
  const hand = await createHand(page, 'mouse')
  await expectNoGestures(original, hand)
  await press(page, ']', ']', 'Space')
  await holdSplit(variant, hand)
  await expectTimeStopped(page)
  await hand.release()
  await expect(sides(variant)).toHaveCount(2)
  await expect(sides(original)).toHaveCount(0)
  await expectTimeRunning(page)
})

test('a lesson, a trace, Build Raft and an embed keep their limits', async ({ page }) => {
  const hand = await createHand(page, 'mouse')
  await openLesson(page, LESSON)
  await expectNoGestures(page, hand)

  await openApp(page, '#/trace')
  await click(page.getByRole('button', { name: 'Try an example' }))
  await expectNoGestures(page, hand)

  await openApp(page, '#/build')
  await hand.hold(...(await planTurn(page, 2, 0.4)))
  await expect(outcome(page)).toHaveText('Turn it down to zero')
  await hand.release()
  await holdServerApart(page, hand, 2)
  await hand.release()
  await expect(sides(page)).toHaveCount(2)

  await openApp(page, `embed.html${await scenarioLinkAt(ELECTION, 20)}`)
  await expectNoGestures(page, hand)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, isMobile: true })

  test('a finger draws a cut, a long press opens the menu, and two fingers zoom', async ({ page }) => {
    await openPaused(page, ELECTION, 20)
    const hand = await createHand(page, 'touch')
    await page.clock.install()
    await hand.press(await locateServer(page, 2))
    await page.clock.runFor(600)
    await hand.release()
    await expect(page.getByRole('menu', { name: 'S2' })).toBeVisible()
    await expect(page.locator(HELD)).toHaveCount(0)
    await press(page, 'Escape')
    // The preview replaces the link that the finger came down on.
    const [outside, end] = await planSplit(page)
    await dwell(page, hand, shift(await locateBetween(page, 2, 3), 0.3, 0))
    await hand.move(outside, end)
    await expect(outcome(page)).toHaveText('Cut off S3 and S4')
    await hand.cancel()

    await hand.press(await locateServer(page, 5))
    await hand.pinch(150)
    await hand.release()
    expect(await page.evaluate(() => visualViewport?.scale)).toBeGreaterThan(1)
    await expect(page.locator(HELD).or(undoButton(page))).toHaveCount(0)
  })

  test('a swipe leaves a link’s run alone, and an edit has a way back, also after a reload', async ({
    page,
  }) => {
    await openPaused(page, ELECTION, 20)
    const hand = await createHand(page, 'touch')
    const back = page.getByRole('button', { name: 'Back to the shared run' })
    const [from, to] = await planSplit(page)
    await hand.drag(from, to)
    await expect(page.locator('.toast')).toContainText('touch and hold')
    await hand.drag(await locateBetween(page, 1, 2), await locateServer(page, 4))
    await settled(page)
    await expect(back.or(undoButton(page))).toHaveCount(0)

    await dwell(page, hand, from)
    await hand.move(to)
    await hand.release()
    await expect(back).toBeInViewport()
    await press(page, 'd')
    await expect(back).toBeInViewport()
    await reloadApp(page)
    await click(back)
    await expect(page.getByRole('button', { name: 'Summary', exact: true })).toBeVisible()
    await expect(sides(page)).toHaveCount(0)
    await click(undoButton(page))
    await expect(sides(page)).toHaveCount(2)
  })

  for (const place of ['lesson', 'embed'])
    test(`in a scrolling ${place}, the background scrolls and a server is carried`, async ({
      page,
      baseURL,
    }) => {
      let ring = ringPane(page)
      if (place === 'lesson') {
        // On a taller screen, only the lesson's text scrolls.
        await page.setViewportSize({ width: 390, height: 470 })
        await openLesson(page, LESSON, 2)
      } else {
        await page.setContent(`<meta name="viewport" content="width=device-width"><body style="height: 300vh">
          <iframe src="${baseURL}embed.html#/learn/${LESSON}/2" width="370" height="640"></iframe>`)
        await settled(page.frames()[1] ?? page)
        ring = page.frameLocator('iframe').locator('.ring-pane')
      }
      const hand = await createHand(page, 'touch')
      const { y } = await locate(ring)
      await holdServerApart(ring, hand, 3)
      expect((await locate(ring)).y).toBe(y)
      await hand.cancel()
      const background = await locateBetween(ring, 3, 4)
      await dwell(ring, hand, background)
      await hand.move(shift(background, 0, -60))
      expect((await locate(ring)).y, 'a stroke does not scroll').toBe(y)
      await hand.cancel()
      await hand.hold(background, shift(background, 0, -120))
      await expect.poll(async () => (await locate(ring)).y).toBeLessThan(y)
      await expect(ring.locator(HELD)).toHaveCount(0)
    })
})

test('a canceled stroke fades without waiting for the end of a long seek', async ({ page }) => {
  await openPaused(page, ELECTION, 20)
  await press(page, 'c')
  const hand = await createHand(page, 'mouse')
  await hand.hold(...(await planSplit(page)))
  await expect(outcome(page)).toHaveText('Cut off S3 and S4')
  await page.goto(`/${await scenarioLinkAt(ELECTION, 1e9)}`)
  await expect(page.getByText('Simulating…')).toBeVisible()
  await hand.release()
  await expect(page.locator(HELD)).toHaveCount(0)
  await expect(page.getByText('Simulating…')).toBeVisible()
})
