import { dequal } from 'dequal'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { onAnimationFrame, requestRedraw } from '#engine/client/run/frame-loop.ts'
import { TRANSITION_MS } from '#engine/client/schedule/holds.ts'
import { smoothstep } from '../common/geometry.ts'
import { interpolateRingScenes } from './scene/interpolate-scenes.ts'
import { areServersMoving, type RingScene } from './scene/shapes.ts'

/**
 * Makes the servers glide to their new positions when the user partitions or heals the network while playback is
 * paused. That move is normally animated as part of playback, so in a paused run the servers would jump.
 * @param scene The shapes of the ring, or `null` while the run loads.
 * @param now The scene's simulated time in µs. No glide starts when this changes, as it does in a seek.
 * @returns The scene to draw in place of `scene`.
 */
export function useGlidingSides(
  scene: RingScene | null,
  now: number | undefined,
  isEnabled: boolean,
): RingScene | null {
  const previous = useRef({ scene, now })
  const [glide, setGlide] = useState<{ readonly from: RingScene; readonly elapsedMs: number } | null>(null)
  useLayoutEffect(() => {
    const { scene: from, now: previousNow } = previous.current
    previous.current = { scene, now }
    if (!isEnabled || now !== previousNow) return
    if (from && scene && haveSidesJumped(from, scene)) setGlide({ from, elapsedMs: 0 })
  })
  const from = glide?.from
  useEffect(() => {
    if (from === undefined) return
    let elapsedMs = 0
    return onAnimationFrame((frameMs) => {
      elapsedMs += frameMs
      setGlide(elapsedMs < TRANSITION_MS ? { from, elapsedMs } : null)
      requestRedraw()
    })
  }, [from])
  return isEnabled && glide && scene
    ? interpolateRingScenes(glide.from, scene, smoothstep(glide.elapsedMs / TRANSITION_MS))
    : scene
}

/** Whether two scenes of the same servers are partitioned differently, without playback animating the change. */
function haveSidesJumped(from: RingScene, to: RingScene): boolean {
  const listSides = ({ layout }: RingScene) => layout.sides.map(({ servers }) => servers)
  const areStill = !areServersMoving(from) && !areServersMoving(to)
  return areStill && from.servers.length === to.servers.length && !dequal(listSides(from), listSides(to))
}
