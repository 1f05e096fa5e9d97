// A lesson's close-up of a snapshot (§7, Figure 12): a server's log, and below it a *card*, with one box for each field
// of the snapshot. Sizes are in pixels unless their name says ems.

import { t } from '#core/i18n/translate.ts'
import type { SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { textShape } from '../../cluster/logs/scene/shapes.ts'
import { formatCompactConfiguration } from '../../cluster/selectors/members.ts'
import { formatStore } from '../../cluster/selectors/storage.ts'
import { formatServerName } from '../../components/format.ts'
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

/**
 * Builds the log and the snapshot of the first highlighted server that has a snapshot at the lesson's current step.
 * Until playback reaches the event that takes the snapshot, there is only the log.
 */
export function buildSnapshotScene(options: CloseUpOptions): CloseUpScene {
  const highlighted = listHighlightedServers(options)
  const server = highlighted.find(({ id }) => options.serversAtStep[id - 1]?.snapshot) ?? highlighted[0]
  if (server === undefined) return combineScenes()
  const { snapshot } = server
  const fields = fitHeadings(options, snapshot === null ? [] : listSnapshotFields(snapshot))
  // The row has only the log, without the server's variables.
  const contents = { ...listHighlightedVariables(options), before: [], after: [], pointerLines: [] }

  const heightEm = 2 * LABELS_EM + ROW_EM + GAP_EM + FIELD_HEIGHT_EM + 1
  const fontSize = fitFontSize(
    options,
    Math.max(measureCard(fields), measureRows(options, contents)),
    heightEm,
  )
  const middle = (options.height + (ROW_EM + GAP_EM) * fontSize) / 2
  const card = layOutCard(fields, { width: options.width, middle, fontSize })
  const { grid, nameX } = layOutRowColumns(options, contents, fontSize)
  const band = { y: card.box.y - (GAP_EM + ROW_EM) * fontSize, height: ROW_EM * fontSize }

  const lastIncluded = snapshot?.lastIncludedIndex ?? 0
  const highlightsLastEntry =
    isHighlighted(options, 'lastIncludedIndex') || isHighlighted(options, 'lastIncludedTerm')
  const highlightedIndexes = highlightsLastEntry && lastIncluded > 0 ? [lastIncluded] : []
  const row = combineScenes(buildNameDisc(server, nameX, band, fontSize), {
    shapes: [
      ...buildLog(server, grid, band, options),
      ...buildIndexLabels(grid, band.y - 0.85 * fontSize, highlightedIndexes),
    ],
  })
  if (snapshot === null) return row

  const title = t('Inside {server}’s snapshot', { server: formatServerName(server.id) })
  const anchor = { x: options.width / 2, y: card.box.y + card.box.height + fontSize }
  return combineScenes(
    row,
    { shapes: [textShape(title, anchor, { fontSize, style: 'title' })], description: [title] },
    buildCard(options, card, {
      term: snapshot.lastIncludedTerm,
      // Every field refers to the part of the log that the snapshot covers.
      findReferents: () => [spanBox(grid, band, grid.first, lastIncluded)],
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
