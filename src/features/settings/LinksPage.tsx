import { type KeyboardEvent, useId, useState } from 'react'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addInterventions } from '#services/actions/edit.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { useRun, useRunState, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import { formatLatencyRange, getInheritedLinkSettings } from '#ui/components/selectors/link-latencies.ts'
import type { DialogPage } from './dialog-page.ts'
import {
  formatLinkLatencies,
  LINK_LATENCY_LIMITS,
  listLatencyInterventions,
  parseLinkLatencies,
} from './link-latency-text.ts'
import './links-page.css'
import './settings-dialog.css'

export const LINKS_PAGE_TITLE = t('Links')
const TABLE_TITLE = t('One-way latency of each link, in ms')

/**
 * The page of the settings dialog with a table of latencies, which has one cell for each pair of servers. An edit is an
 * intervention, so it takes effect at the current time and can be undone.
 */
export function useLinksPage(): DialogPage {
  const run = useRun()
  const isChanged = useRunState(({ frame }) => frame !== null && frame.linkOverrides.length > 0)
  return {
    title: LINKS_PAGE_TITLE,
    content: <LinksPage />,
    warnings: [],
    isChanged,
    reset: () => resetLinks(run),
  }
}

/** Removes the settings of every link that has its own. */
function resetLinks(run: Run): void {
  run.withSettledFrame(({ linkOverrides }) => {
    const resets = linkOverrides.map(
      ({ from, to }) => ({ kind: 'SetLink', from, to, settings: null }) as const,
    )
    if (resets.length > 0) addInterventions(run, resets)
  })
}

function LinksPage() {
  const frame = useThrottledRunState((state) => state.frame)
  const errorsId = useId()
  /** The names, such as "S1–S2", of the links whose cell holds invalid text. */
  const [invalidLinks, setInvalidLinks] = useState<readonly string[]>([])
  if (frame === null) return null
  const ids = frame.servers.map(({ id }) => id)
  if (ids.length === 1)
    return <p className="notice neutral settings-fixed">{t('There is no other server.')}</p>
  // Each pair needs only one cell, so the table is a triangle without the last row and the first column.
  const rowIds = ids.slice(0, -1)
  const columnIds = ids.slice(1)
  const setInvalid = (link: string, isInvalid: boolean) =>
    setInvalidLinks((links) => [...links.filter((other) => other !== link), ...(isInvalid ? [link] : [])])
  return (
    <section className="settings-group links-page" aria-label={TABLE_TITLE}>
      <h3>{TABLE_TITLE}</h3>
      <div className="links-table">
        <table aria-label={TABLE_TITLE}>
          <thead>
            <tr>
              <td />
              {columnIds.map((id) => (
                <th key={id} scope="col">
                  {formatNodeName(id)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rowIds.map((from) => (
              <tr key={from}>
                <th scope="row">{formatNodeName(from)}</th>
                {columnIds.map((to) => (
                  <td key={to}>
                    {from < to && (
                      <LatencyCell
                        frame={frame}
                        from={from}
                        to={to}
                        errorsId={errorsId}
                        onValidate={setInvalid}
                      />
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div id={errorsId}>
        {invalidLinks.map((link) => (
          <p key={link} className="setting-error" role="alert">
            {t(
              /* id: invalidLinkLatency */ '{link}: Enter a latency from {min, number} to {max, number} ms, or a range such as 10-20.',
              {
                link,
                min: LINK_LATENCY_LIMITS.min / 1000,
                max: LINK_LATENCY_LIMITS.max / 1000,
              },
            )}
          </p>
        ))}
      </div>
      <p className="setting-description">
        {t(
          'A value applies in both directions, to messages sent from now on. An empty cell uses the default, which is shown in gray.',
        )}
      </p>
      <p className="setting-description">
        {t('10-20 is a range. 25/40 means 25 ms from the row’s server to the column’s, and 40 ms back.')}
      </p>
      <p className="setting-description">
        {t('Later changes to the network settings do not affect a link that has its own latency.')}
      </p>
    </section>
  )
}

/** Returns the table's first cell for two servers that are not down, or `null` if no such cell is on the page. */
export const findFirstLatencyCell = (): HTMLElement | null =>
  document.querySelector('.links-table input[data-running]:enabled')

interface CellProps {
  readonly frame: Frame
  /** The server of the cell's row. */
  readonly from: ServerId
  /** The server of the cell's column. */
  readonly to: ServerId
  /** The ID of the element that holds the table's error messages. */
  readonly errorsId: string
  /** Called with the link's name, such as "S1–S2", whenever its text is checked or discarded. */
  readonly onValidate: (link: string, isInvalid: boolean) => void
}

/** Edits the latency between two servers. Enter or leaving the cell applies the text, and Escape discards it. */
function LatencyCell({ frame, from, to, errorsId, onValidate }: CellProps) {
  const run = useRun()
  const appliedText = formatLinkLatencies(frame, from, to)
  /** The text being typed, or `null` when not editing. */
  const [draft, setDraft] = useState<string | null>(null)
  const [isInvalid, setInvalid] = useState(false)
  const link = `${formatNodeName(from)}–${formatNodeName(to)}`
  const markInvalid = (invalid: boolean) => {
    setInvalid(invalid)
    onValidate(link, invalid)
  }
  /** Applies the typed text, if any. Returns false if it is invalid. */
  const commit = (): boolean => {
    if (draft === null) return true
    const latencies = parseLinkLatencies(draft)
    markInvalid(latencies === null)
    if (latencies === null) return false
    setDraft(null)
    run.withSettledFrame((settled) => {
      const interventions = listLatencyInterventions(settled, [from, to], latencies)
      if (interventions.length > 0) addInterventions(run, interventions)
    })
    return true
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') {
      const next = findAdjacentCell(event.currentTarget, event.shiftKey ? -1 : 1)
      if (commit()) next?.focus()
    } else if (event.key === 'Escape' && draft !== null) {
      // The first Escape only discards the text, and leaves the dialog open.
      event.stopPropagation()
      setDraft(null)
      markInvalid(false)
    }
  }
  const defaultText = formatLatencyRange(getInheritedLinkSettings(frame, from, to))
  const textLength = Math.max(appliedText.length, defaultText.length)
  const areBothRunning = [from, to].every((id) => frame.servers[id - 1]?.state !== 'down')
  return (
    <input
      className="field"
      style={{ minWidth: `calc(${textLength}ch + 10px)` }}
      autoComplete="off"
      enterKeyHint="next"
      data-running={areBothRunning ? '' : undefined}
      disabled={frame.end !== null}
      aria-label={t('Link between {a} and {b}', { a: formatNodeName(from), b: formatNodeName(to) })}
      aria-invalid={isInvalid}
      aria-describedby={isInvalid ? errorsId : undefined}
      placeholder={defaultText}
      value={draft ?? appliedText}
      onFocus={({ currentTarget }) => {
        // Pause, so that the values that the user types into several cells take effect at the same simulated time.
        pausePlayback(run)
        currentTarget.select()
      }}
      onChange={({ currentTarget }) => setDraft(currentTarget.value)}
      onBlur={commit}
      onKeyDown={onKeyDown}
    />
  )
}

/** Returns the next (1) or previous (-1) cell of the table in reading order, if there is one. */
function findAdjacentCell(cell: HTMLInputElement, direction: 1 | -1): HTMLInputElement | undefined {
  const cells = [...(cell.closest('table')?.querySelectorAll('input') ?? [])]
  return cells[cells.indexOf(cell) + direction]
}
