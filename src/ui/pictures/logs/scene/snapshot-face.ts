// Lays out the text on a snapshot's block in the logs picture: a title such as “snapshot of entries 1–8”, and
// a small copy of the state that those entries produced (§7). Both shorten or disappear as the block shrinks.

import { clamp } from '#core/base/clamp.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { Size } from '../../common/geometry.ts'
import { type Box, centerOf, estimateLabelWidth } from '../../common/geometry.ts'
import type { TextShape } from './shapes.ts'
import { boxAt, textShape } from './shapes.ts'
import { listStoreAbbreviations } from './state-machines.ts'

/** The contents of a snapshot's block, in coordinates relative to its top left corner. */
export interface SnapshotFace {
  /** `null` if not even the shortest title fits. */
  readonly title: TextShape | null
  /** A small copy of the state machine, or `null` if it is empty or does not fit. */
  readonly state: { readonly box: Box; readonly text: TextShape } | null
}

interface Contents extends Pick<SnapshotViewModel, 'store'> {
  readonly lastIncludedIndex: number
}

/** The font size is a block's width or height divided by these, whichever gives less, within limits. */
const BLOCK_EM = { width: 14, height: 4.2 } as const
/** The least height of a block with one line of text, and with the state below the title, in ems. */
const MIN_HEIGHT_EM = { oneLine: 0.9, twoLines: 2.3 } as const
/** The title's share of the height, if the state is below it. */
const TITLE_HEIGHT_SHARE = 0.44
/** The title's least share of the width, if the state is beside it. */
const MIN_TITLE_WIDTH_SHARE = 0.4
/** How far the title's area is from the top of the block, if the state is below it. */
const TITLE_TOP_PX = 1
/** The space between a block's edge and its contents. */
const PADDING_PX = 4

/** Lays out a block of the given size. If the title and the state do not both fit, the title is shown alone. */
export function layOutSnapshotFace(
  { lastIncludedIndex, store }: Contents,
  { width, height }: Size,
  minFontSize: number,
): SnapshotFace {
  const fontSize = clamp(
    Math.min(height / BLOCK_EM.height, width / BLOCK_EM.width),
    minFontSize,
    2 * minFontSize,
  )
  if (height < MIN_HEIGHT_EM.oneLine * fontSize) return { title: null, state: null }
  const range = { first: displayIndex(1), index: displayIndex(lastIncludedIndex) }
  const titles = [
    t('snapshot of entries {first}–{index}', range),
    t('snapshot {first}–{index}', range),
    t('snapshot'),
  ]
  const placeTitle = (area: Box, texts: readonly string[]) => {
    const text = texts.find((candidate) => estimateLabelWidth(candidate, fontSize) <= area.width)
    return text === undefined ? null : textShape(text, centerOf(area), { fontSize, style: 'inverse' })
  }
  const fullArea = { x: PADDING_PX, y: 0, width: width - 2 * PADDING_PX, height }
  const { titleArea, stateArea } = divideBlock(fullArea, fontSize)
  const title = placeTitle(titleArea, titles)
  const state = placeState(store, stateArea, fontSize)
  if (title !== null && state !== null) return { title, state }
  return { title: placeTitle(fullArea, [...titles, `…${range.index}`]), state: null }
}

/** Puts the state below the title if the block is high enough, and otherwise beside it. */
function divideBlock(area: Box, fontSize: number): { titleArea: Box; stateArea: Box } {
  const { x, width, height } = area
  if (height >= MIN_HEIGHT_EM.twoLines * fontSize + PADDING_PX) {
    const titleHeight = TITLE_HEIGHT_SHARE * height
    return {
      titleArea: { ...area, y: TITLE_TOP_PX, height: titleHeight },
      stateArea: { ...area, y: titleHeight, height: height - titleHeight - PADDING_PX },
    }
  }
  const shortTitleWidth = estimateLabelWidth(t('snapshot'), fontSize) + PADDING_PX
  const titleWidth = Math.max(MIN_TITLE_WIDTH_SHARE * width, shortTitleWidth)
  return {
    titleArea: { ...area, width: titleWidth },
    stateArea: {
      x: x + titleWidth,
      y: PADDING_PX / 2,
      width: width - titleWidth,
      height: height - PADDING_PX,
    },
  }
}

/** Centers as much of the key-value store as fits on one line in `area`. Returns `null` if nothing fits. */
function placeState(store: Contents['store'], area: Box, fontSize: number): SnapshotFace['state'] {
  if (area.height < fontSize) return null
  // From the fullest to the shortest, such as “x = 1, y = 2” down to “x=1, …”.
  const wordings = listStoreAbbreviations(store).map((items) => items.join(', '))
  const text = wordings.find(
    (candidate) => estimateLabelWidth(candidate, fontSize) + PADDING_PX <= area.width,
  )
  if (text === undefined) return null
  const anchor = centerOf(area)
  const width = Math.min(area.width, estimateLabelWidth(text, fontSize) + fontSize)
  return {
    box: boxAt(anchor, { width, height: Math.min(area.height, 2 * fontSize) }),
    text: textShape(text, anchor, { fontSize, style: 'strong' }),
  }
}
