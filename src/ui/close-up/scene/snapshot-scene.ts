import { t } from '#core/i18n/translate.ts'
import { textShape } from '../../cluster/logs/scene/shapes.ts'
import { formatCompactConfiguration } from '../../cluster/selectors/members.ts'
import { formatStore } from '../../cluster/selectors/storage.ts'
import { formatServerName } from '../../components/format.ts'
import { buildCard, type CardField, FIELD_HEIGHT_EM, fitHeadings, layOutCard, measureCard } from './card.ts'
import { buildIndexLabels, buildLog, buildName, spanBox } from './log-row.ts'
import type { CloseUpScene } from './scene.ts'
import { type CloseUpOptions, combineScenes, fitFontSize, isNamed, listNamedServers } from './scene.ts'
import { layOutRowColumns, listNamedVariables, measureRows } from './variables.ts'

const ROW_EM = 3.2
const GAP_EM = 2.4
const LABELS_EM = 1.6

/** Builds a server's log with its snapshot opened up below it (§7, Figure 12). */
export function buildSnapshotScene(options: CloseUpOptions): CloseUpScene {
  const named = listNamedServers(options)
  const server = named.find(({ id }) => options.serversAtStep[id - 1]?.snapshot) ?? named[0]
  if (server === undefined) return combineScenes()
  const { snapshot } = server
  const contained: CardField[] =
    snapshot === null
      ? []
      : [
          { name: 'lastIncludedIndex', value: String(snapshot.lastIncludedIndex) },
          { name: 'lastIncludedTerm', value: String(snapshot.lastIncludedTerm) },
          { name: 'stateMachine', value: formatStore(snapshot.store) },
          {
            name: 'configuration',
            value: formatCompactConfiguration({ voters: snapshot.voters, next: null }),
          },
          ...(snapshot.sessions > 0 ? [{ name: 'sessions', value: String(snapshot.sessions) } as const] : []),
        ]
  const fields = fitHeadings(options, contained)
  const contents = { ...listNamedVariables(options), before: [], after: [], pointerLines: [] }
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
  const last = snapshot?.lastIncludedIndex ?? 0
  const namesLast = isNamed(options, 'lastIncludedIndex') || isNamed(options, 'lastIncludedTerm')
  const row = combineScenes(buildName(server, nameX, band, fontSize), {
    shapes: [
      ...buildLog(server, grid, band, options),
      ...buildIndexLabels(grid, band.y - 0.85 * fontSize, namesLast && last > 0 ? [last] : []),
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
      findReferents: () => [spanBox(grid, band, grid.first, last)],
    }),
  )
}
