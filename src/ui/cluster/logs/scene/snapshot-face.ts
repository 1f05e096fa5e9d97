import { displayIndex } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import type { Size } from '../../scene/geometry.ts'
import { type Box, centerOf, clamp, estimateLabelWidth } from '../../scene/geometry.ts'
import type { TextShape } from './shapes.ts'
import { boxAt, textShape } from './shapes.ts'
import { listStoreAbbreviations } from './state-machines.ts'

/** What a snapshot's block says: which entries it replaces, and the state that they produced (§7). */
export interface SnapshotFace {
  readonly title: TextShape | null
  /** A small copy of the state machine, or `null` if it is empty or there is no room. */
  readonly state: { readonly box: Box; readonly text: TextShape } | null
}

interface Contents extends Pick<SnapshotViewModel, 'store'> {
  readonly lastIncludedIndex: number
}

/** Text is sized so that a block measures at least this many ems. */
const BLOCK_EM = { width: 14, height: 4.2 } as const
/** The least height of a block with one line of text, and with the state below the title, in ems. */
const MIN_HEIGHT_EM = { oneLine: 0.9, twoLines: 2.3 } as const
/** The title's share of the height if the state is below it, and its least share of the width otherwise. */
const TITLE_SHARE = { height: 0.44, width: 0.4 } as const
/** The space between a block's edge and its contents, in CSS pixels. */
const PADDING = 4

/** Lays out the face of a block whose top left corner is at the origin. The state is below or beside the title. */
export function layOutSnapshotFace(
  { lastIncludedIndex: index, store }: Contents,
  { width, height }: Size,
  minFontSize: number,
): SnapshotFace {
  const fontSize = clamp(
    Math.min(height / BLOCK_EM.height, width / BLOCK_EM.width),
    minFontSize,
    2 * minFontSize,
  )
  if (height < MIN_HEIGHT_EM.oneLine * fontSize) return { title: null, state: null }
  const range = { first: displayIndex(1), index: displayIndex(index) }
  const titles = [
    t('snapshot of entries {first}–{index}', range),
    t('snapshot {first}–{index}', range),
    t('snapshot'),
  ]
  const placeTitle = (area: Box, texts: readonly string[]) => {
    const text = texts.find((one) => estimateLabelWidth(one, fontSize) <= area.width)
    return text === undefined ? null : textShape(text, centerOf(area), { fontSize, style: 'inverse' })
  }
  const whole = { x: PADDING, y: 0, width: width - 2 * PADDING, height }
  const titleWidth = Math.max(
    TITLE_SHARE.width * whole.width,
    estimateLabelWidth(t('snapshot'), fontSize) + PADDING,
  )
  const titleHeight = TITLE_SHARE.height * height
  const [titleArea, stateArea] =
    height >= MIN_HEIGHT_EM.twoLines * fontSize + PADDING
      ? [
          { ...whole, y: 1, height: titleHeight },
          { ...whole, y: titleHeight, height: height - titleHeight - PADDING },
        ]
      : [
          { ...whole, width: titleWidth },
          {
            x: PADDING + titleWidth,
            y: PADDING / 2,
            width: whole.width - titleWidth,
            height: height - PADDING,
          },
        ]
  const [title, state] = [placeTitle(titleArea, titles), placeState(store, stateArea, fontSize)]
  return title !== null && state !== null
    ? { title, state }
    : { title: placeTitle(whole, [...titles, `…${range.index}`]), state: null }
}

function placeState(store: Contents['store'], area: Box, fontSize: number): SnapshotFace['state'] {
  if (area.height < fontSize) return null
  const text = listStoreAbbreviations(store)
    .map((items) => items.join(', '))
    .find((one) => estimateLabelWidth(one, fontSize) + PADDING <= area.width)
  if (text === undefined) return null
  const anchor = centerOf(area)
  const width = Math.min(area.width, estimateLabelWidth(text, fontSize) + fontSize)
  return {
    box: boxAt(anchor, { width, height: Math.min(area.height, 2 * fontSize) }),
    text: textShape(text, anchor, { fontSize, style: 'strong' }),
  }
}
