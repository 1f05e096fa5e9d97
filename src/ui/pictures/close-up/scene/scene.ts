// What all close-ups share. All sizes are in CSS pixels unless their name says that they are in ems.

import { clamp } from '#core/base/clamp.ts'
import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { SkipTest } from '#engine/client/playback/skipped-commands.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Size } from '../../common/geometry.ts'
import type { Shape } from '../../logs/scene/shapes.ts'

/** A close-up, or a part of one. */
export interface CloseUpScene<S = Shape> {
  /** In painting order: later shapes cover earlier ones. */
  readonly shapes: readonly S[]
  /** What the picture shows, for screen readers. */
  readonly description: readonly string[]
}

/** What every close-up depends on. */
export interface CloseUpOptions extends Size {
  readonly minFontSize: number
  /** What the step highlights, and its blanks: the fields or variables that its question asks for. */
  readonly targets: readonly HighlightTarget[]
  /** Whether the step's question is still unanswered, so that the values of its blanks are hidden. */
  readonly hasOpenQuestion: boolean
  /** The servers as they are now. */
  readonly servers: readonly ServerViewModel[]
  /** The servers once playback reaches the step. The layout reserves space for them, so that it does not shift. */
  readonly serversAtStep: readonly ServerViewModel[]
  /** Tests whether a server's state machine skipped an entry instead of applying it. */
  readonly isSkipped?: SkipTest
}

/** The text of a blank. */
export const BLANK_TEXT = '?'
/** The space around a close-up. */
export const MARGIN_EM = 0.8

/** Whether a step highlights a field or a variable. A blank counts as highlighted. */
export const isHighlighted = ({ targets }: Pick<CloseUpOptions, 'targets'>, name: CloseUpField): boolean =>
  targets.some((target) => (target.kind === 'field' || target.kind === 'blank') && target.name === name)

/** Whether a value is the answer to a question that is still open. */
export const isBlank = (
  { targets, hasOpenQuestion }: Pick<CloseUpOptions, 'targets' | 'hasOpenQuestion'>,
  name: CloseUpField,
): boolean => hasOpenQuestion && targets.some((target) => target.kind === 'blank' && target.name === name)

/** Returns the servers that a step highlights, or all of them if it highlights none. */
export function listHighlightedServers({ servers, targets }: CloseUpOptions): readonly ServerViewModel[] {
  const highlighted = servers.filter(({ id }) =>
    targets.some((target) => target.kind === 'server' && target.server === id),
  )
  return highlighted.length > 0 ? highlighted : servers
}

/** The font size is capped at the larger of these: about that of a page's heading, or that of a slide's title. */
const MAX_FONT_SIZE = { px: 28, timesMinimum: 2 } as const

/** Returns the largest font size at which a picture of the given size fits, but at least the minimum. */
export function fitFontSize(
  options: Pick<CloseUpOptions, 'width' | 'height' | 'minFontSize'>,
  widthEm: number,
  heightEm: number,
): number {
  const { width, height, minFontSize } = options
  const fitting = Math.min(width / (widthEm + 2 * MARGIN_EM), height / (heightEm + 2 * MARGIN_EM))
  const maxFontSize = Math.max(MAX_FONT_SIZE.px, MAX_FONT_SIZE.timesMinimum * minFontSize)
  return clamp(fitting, minFontSize, maxFontSize)
}

/** Returns the font size of a picture's notes and labels, given that of its ordinary text. */
export const smallFontSize = ({ minFontSize }: { readonly minFontSize: number }, fontSize: number): number =>
  Math.max(minFontSize, 0.85 * fontSize)

/** Joins the parts of a picture. Later parts are painted over earlier ones. */
export const combineScenes = <S = Shape>(
  ...parts: readonly Partial<CloseUpScene<NoInfer<S>>>[]
): CloseUpScene<S> => ({
  shapes: parts.flatMap(({ shapes = [] }) => shapes),
  description: parts.flatMap(({ description = [] }) => description),
})
