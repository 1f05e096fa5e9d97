import type { Frame } from '#engine/protocol/protocol.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import type { ClientButton, SceneClient } from './clients.ts'
import type { SceneDecision } from './decisions.ts'
import type { PlacedLabel } from './label-space.ts'
import type { SceneLinkLabel } from './link-labels.ts'
import type { SceneLoss } from './losses.ts'
import type { SceneMessage } from './messages.ts'
import type { SceneSide } from './partition-sides.ts'
import type { SceneCrown, SceneTimer, ServerDisc } from './servers.ts'

/** A server on the ring. */
export interface SceneServer {
  readonly disc: ServerDisc
  readonly timers: readonly SceneTimer[]
  readonly crown: SceneCrown | null
  /** The label beside it, with its role, its vote or its tally of votes. `null` if there is none or it does not fit. */
  readonly status: PlacedLabel | null
  readonly statusOpacity: number
  /** Below 1 while it is being added. */
  readonly opacity: number
}

/**
 * Everything on the ring at one moment. Unless a partition is moving the servers, no label overlaps anything
 * or is cut off.
 */
export interface RingScene {
  readonly layout: RingLayout
  /** The layout that the servers are on their way to, because the network has split or healed. */
  readonly destination?: RingLayout
  /** The directions of links that are cut. */
  readonly cuts: Frame['cuts']
  /** The directions that will be cut once the user finishes a gesture. */
  readonly pendingCuts?: Frame['cuts']
  readonly linkLabels: readonly SceneLinkLabel[]
  /** The labels of the sides of a partition. Empty without one. */
  readonly sides: readonly SceneSide[]
  /**
   * The opacity of the shaded sides of a partition, the walls between them, and the sites. They fade out and in while a
   * partition moves the servers.
   */
  readonly regionOpacity: number
  readonly servers: readonly SceneServer[]
  /** `status` is drawn beside a client whose box is too small for it. */
  readonly clients: readonly (SceneClient & { readonly status: PlacedLabel | null })[]
  /** Space that is kept for a button beside the user's client. The page draws the button, and exports do not. */
  readonly clientButton: ClientButton | null
  /** The cards that explain what servers have just decided, such as a vote. */
  readonly decisions: readonly SceneDecision[]
  /** The most important first. */
  readonly messages: readonly SceneMessage[]
  /** A repair's request, at its recipient. It is in flight until the recipient is seen to answer it. */
  readonly request: SceneMessage | null
  /** The crosses where messages were lost. */
  readonly losses: readonly SceneLoss[]
  /** Whether messages are drawn as still arrows, as they are with reduced motion. */
  readonly hasArrows: boolean
}

/** Whether the servers are on their way to new places, because the network has split or healed. */
export const areServersMoving = ({ regionOpacity }: RingScene): boolean => regionOpacity < 1

/** Lists every message that the user can aim at. */
export const listDrawnMessages = ({ messages, request }: RingScene): readonly SceneMessage[] =>
  request === null ? messages : [...messages, request]
