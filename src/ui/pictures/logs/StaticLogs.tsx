import { type ComponentProps, type ReactNode, useLayoutEffect, useRef } from 'react'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { EntryGlyph, type EntryLook } from '../common/EntryGlyph.tsx'
import { Outline } from './RowDrawing.tsx'
import { ShapeList, SnapshotGlyph, translateTo } from './ShapeDrawing.tsx'
import {
  buildStaticLogsScene,
  getEntryLabel,
  measureScrollTo,
  type StaticEntry,
  type StaticLog,
  type StaticLogsOptions,
  type StaticLogsScene,
  type StaticRow,
} from './static-scene.ts'
import './logs-drawing.css'
import './static-logs.css'

/** The props of a transparent button that covers an entry or a name. */
export type LogButtonProps = ComponentProps<'button'>

interface Props extends Omit<StaticLogsOptions, 'width'> {
  readonly logs: readonly StaticLog[]
  /** If the logs are too long to fit, the log index to scroll to at first. By default, they show their start. */
  readonly opensAt?: number
  /** Makes an entry a button, unless it returns `null`. `row` is the position in `logs`. */
  readonly getEntryButton?: (entry: StaticEntry, row: number) => LogButtonProps | null
  /** Makes a name a button, unless it returns `null`. */
  readonly getNameButton?: (row: number) => LogButtonProps | null
}

/**
 * Draws logs that are given as plain data, such as an exercise's, as large as the container's width allows. Long logs
 * scroll underneath a second copy of the names, which stays in place. An invisible table on top of the drawing serves
 * screen readers and holds the buttons.
 */
export function StaticLogs({ logs, opensAt, getEntryButton, getNameButton, ...options }: Props) {
  const container = useRef<HTMLDivElement>(null)
  const { width } = useElementSize(container, {})
  const scene = buildStaticLogsScene(logs, { ...options, width: width || UNMEASURED_WIDTH_PX })
  const isScrolling = width > 0 && scene.width > width
  const scrollLeft = isScrolling && opensAt !== undefined ? measureScrollTo(scene, opensAt) : null
  useLayoutEffect(() => {
    if (scrollLeft !== null && container.current) container.current.scrollLeft = scrollLeft
  }, [scrollLeft])
  const firstIndex = scene.indexes[0]?.index ?? 1
  // Keyboard users scroll by focusing the entries' buttons. Without those, the container itself takes the focus.
  const isFocusable = isScrolling && getEntryButton === undefined
  return (
    <div
      className="static-logs"
      ref={container}
      style={{ scrollPaddingLeft: scene.left }}
      tabIndex={isFocusable ? 0 : undefined}
    >
      <StaticLogsDrawing scene={scene} />
      {isScrolling && (
        <svg
          className="logs-drawing static-logs-names"
          width={scene.left - STICKY_NAMES_GAP_PX}
          height={scene.height}
          aria-hidden="true"
        >
          <Names scene={scene} />
        </svg>
      )}
      <table aria-label={t('Logs')} style={{ width: scene.width }}>
        <thead className="visually-hidden">
          <tr>
            <th scope="col">{t('index')}</th>
            {scene.indexes.map(({ index }) => (
              <th scope="col" key={index}>
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {scene.rows.map(({ log, nameBox, cells }, row) => (
            <tr key={row} style={{ top: nameBox.y }}>
              <th scope="row" style={{ width: nameBox.x + nameBox.width, height: nameBox.height }}>
                <CellContent name={describeName(log)} button={getNameButton?.(row)} />
              </th>
              {cells.map(({ entry, box: { x, y, ...size } }) => (
                <td
                  key={entry.index}
                  aria-colindex={entry.index - firstIndex + FIRST_ENTRY_COLUMN}
                  style={{ left: x, top: y - nameBox.y, ...size }}
                >
                  <CellContent name={describeEntry(entry)} button={getEntryButton?.(entry, row)} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

/** The width to assume if the container has none, as in a part of the page that is shown only in print. */
const UNMEASURED_WIDTH_PX = 640
/** The gap between the opaque background of the names and the first column. */
const STICKY_NAMES_GAP_PX = 4
/** ARIA counts columns from 1, and the names are in the first. */
const FIRST_ENTRY_COLUMN = 2

const CellContent = ({ name, button }: { name: string; button: LogButtonProps | null | undefined }) =>
  button ? (
    <button type="button" aria-label={name} {...button} />
  ) : (
    <span className="visually-hidden">{name}</span>
  )

const describeName = ({ name, leaderTerm, notes = [] }: StaticLog): string =>
  joinPhrases(name, leaderTerm !== undefined && t('leader'), ...notes)

/** What a screen reader says for the ways in which an entry can be drawn. The other looks are not announced. */
const LOOK_NAMES: Partial<Record<EntryLook, string>> = {
  committed: t('committed'),
  erased: t('erased'),
  expected: t('empty place'),
  probe: t('the entry that the request asks about'),
}

function describeEntry({
  index,
  term,
  look = 'stored',
  label = '',
  isSnapshot = false,
}: StaticEntry): string {
  const isTermUnknown = term === 0
  return joinPhrases(
    isSnapshot && t('snapshot'),
    isTermUnknown ? t('index {index}', { index }) : t('index {index}, term {term}', { index, term }),
    label !== '' && label,
    LOOK_NAMES[look] ?? false,
  )
}

/** Draws a scene as a plain SVG, which `serializeSvgElement` can export. Screen readers skip it. */
export function StaticLogsDrawing({ scene, children }: { scene: StaticLogsScene; children?: ReactNode }) {
  const { width, height, minFontSize, indexes, rows } = scene
  return (
    <svg
      className="logs-drawing"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
    >
      <ShapeList shapes={indexes.map(({ label }) => label)} minFontSize={minFontSize} />
      <Names scene={scene} />
      {rows.map(({ cells }, row) =>
        cells.map((cell) => <Cell key={`${row} ${cell.entry.index}`} {...cell} scene={scene} />),
      )}
      {children}
    </svg>
  )
}

const Names = ({ scene: { rows, minFontSize } }: { readonly scene: StaticLogsScene }) => (
  <ShapeList shapes={rows.map(({ name }) => name)} minFontSize={minFontSize} />
)

const ERASED_SNAPSHOT_OPACITY = 0.35

/** Draws one entry. If it is the last one that a snapshot replaces, the snapshot fills the row up to and behind it. */
function Cell({ entry, box, scene }: StaticRow['cells'][number] & { readonly scene: StaticLogsScene }) {
  const { index, term, isSnapshot = false, outline = null } = entry
  const { look = isSnapshot ? 'committed' : 'stored' } = entry
  const size = { width: box.width, height: box.height, minFontSize: scene.minFontSize }
  const widthBeforeEntry = box.x - scene.left
  return (
    <g className={`logs-cell ${outline ?? ''}`} transform={translateTo(box)}>
      {isSnapshot && (
        <g
          transform={`translate(${-widthBeforeEntry} 0)`}
          opacity={look === 'erased' ? ERASED_SNAPSHOT_OPACITY : undefined}
        >
          <SnapshotGlyph
            {...size}
            lastIncludedIndex={index}
            term={term}
            store={[]}
            width={widthBeforeEntry + box.width}
            faceWidth={widthBeforeEntry}
          />
        </g>
      )}
      <EntryGlyph look={look} term={term} label={getEntryLabel(entry)} {...size} />
      <Outline box={box} outline={outline} isActive={false} />
    </g>
  )
}
