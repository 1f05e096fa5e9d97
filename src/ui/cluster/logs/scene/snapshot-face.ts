import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { type Box, estimateLabelWidth } from '../../scene/geometry.ts'
import { boxAt, centerOf, clamp, type TextShape, textShape } from './shapes.ts'

/** What a snapshot's block says: which entries it replaces, and the state that they produced (§7). */
export interface SnapshotFace {
  readonly title: TextShape | null
  /** A small copy of the state machine, or `null` if it is empty or there is no room. */
  readonly state: { readonly box: Box; readonly text: TextShape } | null
}

interface Contents extends Pick<SnapshotViewModel, 'store'> {
  readonly lastIncludedIndex: number
}
type Size = Pick<Box, 'width' | 'height'>

/** The most keys that a block lists. */
const MAX_KEYS = 4
/** The space between a block's edge and its contents, in CSS pixels. */
const PADDING = 4

/** Lays out the face of a block whose top left corner is at the origin. The state is below or beside the title. */
export function layOutSnapshotFace(
  { lastIncludedIndex: index, store }: Contents,
  { width, height }: Size,
  minFontSize: number,
): SnapshotFace {
  const fontSize = clamp(Math.min(0.24 * height, width / 14), minFontSize, 2 * minFontSize)
  if (height < 0.9 * fontSize) return { title: null, state: null }
  const range = { first: displayIndex(1), index: displayIndex(index) }
  const titles = [
    t('snapshot of entries {first}–{index}', range),
    t('snapshot {first}–{index}', range),
    t('snapshot'),
  ]
  const placeTitle = (area: Box, texts: readonly string[]) => {
    const text = texts.find((one) => estimateLabelWidth(one, fontSize) <= area.width)
    const anchor = { ...centerOf(area), align: 'center' } as const
    return text === undefined ? null : textShape(text, anchor, { fontSize, style: 'inverse' })
  }
  const whole = { x: PADDING, y: 0, width: width - 2 * PADDING, height }
  const titleWidth = Math.max(0.4 * whole.width, estimateLabelWidth(t('snapshot'), fontSize) + PADDING)
  const [titleArea, stateArea] =
    height >= 2.3 * fontSize + PADDING
      ? [
          { ...whole, y: 1, height: 0.44 * height },
          { ...whole, y: 0.44 * height, height: 0.56 * height - PADDING },
        ]
      : [
          { ...whole, width: titleWidth },
          { x: PADDING + titleWidth, y: 2, width: whole.width - titleWidth, height: height - 4 },
        ]
  const [title, state] = [placeTitle(titleArea, titles), placeState(store, stateArea, fontSize)]
  return title !== null && state !== null
    ? { title, state }
    : { title: placeTitle(whole, [...titles, `…${range.index}`]), state: null }
}

function placeState(store: Contents['store'], area: Box, fontSize: number): SnapshotFace['state'] {
  if (area.height < fontSize) return null
  const text = listStateTexts(store).find((one) => estimateLabelWidth(one, fontSize) + PADDING <= area.width)
  if (text === undefined) return null
  const anchor = { ...centerOf(area), align: 'center' } as const
  const width = Math.min(area.width, estimateLabelWidth(text, fontSize) + fontSize)
  return {
    box: boxAt(anchor, width, Math.min(area.height, 2 * fontSize)),
    text: textShape(text, anchor, { fontSize, style: 'strong' }),
  }
}

/** Returns the ways to write a store on one line, longest first. */
function listStateTexts(store: Contents['store']): string[] {
  const pairs = store.slice(0, MAX_KEYS).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return pairs.flatMap((_, omitted) => {
    const shown = pairs.slice(0, pairs.length - omitted)
    const more = shown.length < store.length ? ', …' : ''
    return [' = ', '='].map((sign) => shown.map((pair) => pair.join(sign)).join(', ') + more)
  })
}
