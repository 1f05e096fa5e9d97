import type { Locator, Page } from '@playwright/test'
import { centerOf, lerpPoint, type Point } from '#ui/pictures/common/geometry.ts'

/** Selects whatever shows that a drag is under way. */
export const HELD = '[data-cursor=grabbing], .gesture-home, .gesture-stroke, .gesture-lane, .gesture-outcome'

/** A mouse, finger or pen, whose input goes through the browser's own hit testing and scrolling. */
export interface Hand {
  press(at: Point): Promise<void>
  /** Moves through each point in turn, in short straight steps. */
  move(...points: Point[]): Promise<void>
  release(): Promise<void>
  /** Presses at the first point, and moves through the others. */
  hold(from: Point, ...points: Point[]): Promise<void>
  /** Puts a second finger down to the right of the first, and moves it this much farther. */
  pinch(spreadPx: number): Promise<void>
  /** Ends a touch as the system does, for example when a call comes in. */
  cancel(): Promise<void>
  /** Like `hold`, and then releases. */
  drag(from: Point, ...points: Point[]): Promise<void>
}

const STEPS_PER_MOVE = 3
const FINGER_GAP_PX = 60

/** Works only in Chromium. A finger needs a context with `hasTouch`. */
export async function createHand(page: Page, device: 'mouse' | 'touch' | 'pen'): Promise<Hand> {
  const cdp = await page.context().newCDPSession(page)
  let position: Point = { x: 0, y: 0 }
  const send = async (phase: 0 | 1 | 2, at: Point) => {
    position = at
    const isUp = phase === 2
    if (device === 'touch') {
      const type = (['touchStart', 'touchMove', 'touchEnd'] as const)[phase]
      await cdp.send('Input.dispatchTouchEvent', { type, touchPoints: isUp ? [] : [at] })
    } else {
      const type = (['mousePressed', 'mouseMoved', 'mouseReleased'] as const)[phase]
      const button = { button: 'left', buttons: isUp ? 0 : 1, clickCount: 1 } as const
      await cdp.send('Input.dispatchMouseEvent', { type, ...at, ...button, pointerType: device })
    }
  }
  const hand: Hand = {
    press: (at) => send(0, at),
    async move(...points) {
      for (const to of points) {
        const from = position
        for (let step = 1; step <= STEPS_PER_MOVE; step++)
          await send(1, lerpPoint(from, to, step / STEPS_PER_MOVE))
      }
    },
    release: () => send(2, position),
    async hold(from, ...points) {
      // Waiting for a busy page to handle the press would count as a dwell.
      await Promise.all([hand.press(from), hand.move(...points)])
    },
    async pinch(spreadPx) {
      for (let step = 0; step <= STEPS_PER_MOVE; step++) {
        const second = { ...position, x: position.x + FINGER_GAP_PX + (spreadPx * step) / STEPS_PER_MOVE }
        const type = step === 0 ? 'touchStart' : 'touchMove'
        await cdp.send('Input.dispatchTouchEvent', { type, touchPoints: [position, second] })
      }
    },
    async cancel() {
      await cdp.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] })
    },
    async drag(from, ...points) {
      await hand.hold(from, ...points)
      await hand.release()
    },
  }
  return hand
}

async function measure(locator: Locator) {
  const box = await locator.boundingBox()
  if (box === null) throw new Error(`${locator} is not visible.`)
  return box
}

/** Returns the center of an element in the viewport. */
export const locate = async (locator: Locator): Promise<Point> => centerOf(await measure(locator))

const disc = (ring: Page | Locator, id: number) =>
  ring.locator(`.ring-svg [data-server-id="${id}"] .server-disc`)

export const locateServer = (ring: Page | Locator, id: number): Promise<Point> => locate(disc(ring, id))

/** Returns the ends of a stroke that passes between two pairs of neighbors, such as `[5, 1]` and `[2, 3]`. */
export async function planStroke(
  ring: Page | Locator,
  ...gaps: [[number, number], [number, number]]
): Promise<[Point, Point]> {
  const [a, b] = (await Promise.all(
    gaps.map(async ([one, other]) =>
      lerpPoint(await locateServer(ring, one), await locateServer(ring, other), 0.5),
    ),
  )) as [Point, Point]
  return [lerpPoint(a, b, -0.15), lerpPoint(a, b, 1.15)]
}

/** Returns a path along a server's rim, from the end of its election timer to a `turn` from 0 to 1. */
export async function planTurn(ring: Page | Locator, id: number, turn: number): Promise<[Point, ...Point[]]> {
  const { x, y } = await locateServer(ring, id)
  const end = await ring
    .locator(`[data-server-id="${id}"] .server-timer.election`)
    .evaluate((arc: SVGPathElement) => {
      const point = arc.getPointAtLength(arc.getTotalLength())
      return { x: point.x, y: point.y }
    })
  const radius = Math.hypot(end.x, end.y)
  const from = Math.PI - Math.atan2(end.x, end.y)
  const getPoint = (share: number) => {
    const angle = from + share * (2 * Math.PI * turn - from)
    return { x: x + radius * Math.sin(angle), y: y - radius * Math.cos(angle) }
  }
  return [getPoint(0), ...[0.25, 0.5, 0.75, 1].map(getPoint)]
}
