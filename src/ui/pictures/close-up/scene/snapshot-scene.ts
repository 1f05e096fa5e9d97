// Sizes are in pixels unless their name says ems.

import { t } from '#core/i18n/translate.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, formatStore } from '../../../components/format.ts'
import { formatCompactConfiguration } from '../../../components/selectors/members.ts'
import { textShape } from '../../logs/scene/shapes.ts'
import { buildCard, type CardField, FIELD_HEIGHT_EM, fitHeadings, layOutCard, measureCard } from './card.ts'
import { buildIndexLabels, buildLog, buildNameDisc, spanBox } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import {
  type CloseUpOptions,
  combineScenes,
  fitFontSize,
  isHighlighted,
  listHighlightedServers,
} from './scene.ts'
import { layOutRowColumns, listHighlightedVariables, measureRows } from './variables.ts'

/** The height of the log. */
const ROW_EM = 3.2
/** The gap between the log and the card. */
const GAP_EM = 2.4
/** The height of the index numbers above the log, and that of the title below the card. */
const LABELS_EM = 1.6
/** Added to the height of the parts when the font size is chosen. */
const SPARE_HEIGHT_EM = 1
const TOTAL_HEIGHT_EM = 2 * LABELS_EM + ROW_EM + GAP_EM + FIELD_HEIGHT_EM + SPARE_HEIGHT_EM
/** How far the center of the index numbers is above the log. */
const INDEX_OFFSET_EM = 0.85

/**
 * Builds the log and the snapshot of the first highlighted server that has a snapshot at the lesson's current step (§7,
 * Figure 12). The snapshot is a card below the log. Until playback reaches the event that takes the snapshot, there is
 * only the log.
 */
export function buildSnapshotScene(options: CloseUpOptions): CloseUpScene {
  const highlighted = listHighlightedServers(options)
  const server = highlighted.find(({ id }) => options.serversAtStep[id - 1]?.snapshot) ?? highlighted[0]
  // Without a server, the scene has no parts and is empty.
  if (server === undefined) return combineScenes()
  const { snapshot } = server
  // On a narrow screen, the fields' names are split into lines.
  const fields = fitHeadings(options, snapshot === null ? [] : listSnapshotFields(snapshot))
  // The row shows the highlighted log indexes, but no variables before or after the log, and no pointers into it.
  const { indexes } = listHighlightedVariables(options)
  const logOnly = { indexes, beforeLog: [], afterLog: [], pointerLines: [] }

  const widthEm = Math.max(measureCard(fields), measureRows(options, logOnly))
  const fontSize = fitFontSize(options, widthEm, TOTAL_HEIGHT_EM)
  // The log and the card are centered together, so the card is below the center by half of what is above it.
  const heightAboveCard = (ROW_EM + GAP_EM) * fontSize
  const cardCenterY = (options.height + heightAboveCard) / 2
  const card = layOutCard(fields, { width: options.width, middle: cardCenterY, fontSize })
  // `logColumns` places the log's entries horizontally, and `logRow` vertically.
  const { grid: logColumns, nameX } = layOutRowColumns(options, logOnly, fontSize)
  const logRow = { y: card.box.y - heightAboveCard, height: ROW_EM * fontSize }

  const lastIncluded = snapshot?.lastIncludedIndex ?? 0
  const highlightsLastEntry =
    isHighlighted(options, 'lastIncludedIndex') || isHighlighted(options, 'lastIncludedTerm')
  const highlightedIndexes = highlightsLastEntry && lastIncluded > 0 ? [lastIncluded] : []
  const row = combineScenes(buildNameDisc(server, nameX, logRow, fontSize), {
    shapes: [
      ...buildLog(server, logColumns, logRow, options),
      ...buildIndexLabels(logColumns, logRow.y - INDEX_OFFSET_EM * fontSize, highlightedIndexes),
    ],
  })
  if (snapshot === null) return row

  const snapshotBox = spanBox(logColumns, logRow, logColumns.first, lastIncluded)
  const title = t('Inside {server}’s snapshot', { server: formatServerName(server.id) })
  const anchor = { x: options.width / 2, y: card.box.y + card.box.height + fontSize }
  return combineScenes(
    row,
    { shapes: [textShape(title, anchor, { fontSize, style: 'title' })], description: [title] },
    buildCard(options, card, {
      term: snapshot.lastIncludedTerm,
      // A highlighted field gets a curve to the part of the log that the snapshot covers.
      findReferents: () => [snapshotBox],
    }),
  )
}

function listSnapshotFields(snapshot: SnapshotViewModel): CardField[] {
  const fields: CardField[] = [
    { name: 'lastIncludedIndex', value: String(snapshot.lastIncludedIndex) },
    { name: 'lastIncludedTerm', value: String(snapshot.lastIncludedTerm) },
    { name: 'stateMachine', value: formatStore(snapshot.store) },
    { name: 'configuration', value: formatCompactConfiguration({ voters: snapshot.voters, next: null }) },
  ]
  if (snapshot.sessions > 0) fields.push({ name: 'sessions', value: String(snapshot.sessions) })
  return fields
}
