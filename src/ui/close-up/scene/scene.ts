// What all close-ups share. All sizes are in CSS pixels unless their name says that they are in ems.

import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Shape } from '../../cluster/logs/scene/shapes.ts'
import type { Size } from '../../cluster/scene/geometry.ts'
import { clamp } from '../../cluster/scene/geometry.ts'
import type { SkipTest } from '../../cluster/selectors/skipped-commands.ts'

/** A picture of what a step names. */
export interface CloseUpScene<S = Shape> {
  /** Bottom first. */
  readonly shapes: readonly S[]
  /** What the picture shows, for screen readers. */
  readonly description: readonly string[]
}

/** What every close-up depends on. */
export interface CloseUpOptions extends Size {
  readonly minFontSize: number
  readonly targets: readonly HighlightTarget[]
  /** Whether the step's question is still open, which hides its blanks. */
  readonly hasOpenQuestion: boolean
  /** The servers as they are now. */
  readonly servers: readonly ServerViewModel[]
  /** The servers as they will be at the step. The layout makes room for them while playback is on its way. */
  readonly serversAtStep: readonly ServerViewModel[]
  readonly isSkipped?: SkipTest
}

/** The text of a blank. */
export const BLANK_TEXT = '?'
/** The space around a close-up. */
export const MARGIN_EM = 0.8

/** Whether a step highlights a field or a variable. */
export const isNamed = ({ targets }: Pick<CloseUpOptions, 'targets'>, name: CloseUpField): boolean =>
  targets.some((target) => (target.kind === 'field' || target.kind === 'blank') && target.name === name)

/** Whether a value is the answer to a question that is still open. */
export const isBlank = (
  { targets, hasOpenQuestion }: Pick<CloseUpOptions, 'targets' | 'hasOpenQuestion'>,
  name: CloseUpField,
): boolean => hasOpenQuestion && targets.some((target) => target.kind === 'blank' && target.name === name)

/** Returns the servers that a step highlights, or all of them if it highlights none. */
export function listNamedServers({ servers, targets }: CloseUpOptions): readonly ServerViewModel[] {
  const named = servers.filter(({ id }) =>
    targets.some((target) => target.kind === 'server' && target.server === id),
  )
  return named.length > 0 ? named : servers
}

/** Text grows no larger than a page's heading, or in present mode than a slide's title. */
const MAX_FONT_SIZE = { px: 28, ofMin: 2 } as const

/** Returns the largest font size at which a picture of the given size fits, but at least the minimum. */
export function fitFontSize(
  options: Pick<CloseUpOptions, 'width' | 'height' | 'minFontSize'>,
  widthEm: number,
  heightEm: number,
): number {
  const { width, height, minFontSize } = options
  const fitting = Math.min(width / (widthEm + 2 * MARGIN_EM), height / (heightEm + 2 * MARGIN_EM))
  return clamp(fitting, minFontSize, Math.max(MAX_FONT_SIZE.px, MAX_FONT_SIZE.ofMin * minFontSize))
}

/** Returns the font size of a picture's notes and labels, given that of its ordinary text. */
export const smallFontSize = ({ minFontSize }: { readonly minFontSize: number }, fontSize: number): number =>
  Math.max(minFontSize, 0.85 * fontSize)

/** Joins the parts of a picture, bottom first. */
export const combineScenes = <S = Shape>(
  ...parts: readonly Partial<CloseUpScene<NoInfer<S>>>[]
): CloseUpScene<S> => ({
  shapes: parts.flatMap(({ shapes = [] }) => shapes),
  description: parts.flatMap(({ description = [] }) => description),
})
