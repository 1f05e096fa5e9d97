import { type KeyboardEvent, useId, useState } from 'react'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addInterventions } from '#services/actions/edit.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { formatLatencyRange, getInheritedLinkSettings } from '#ui/cluster/selectors/link-latencies.ts'
import { useRun, useRunState, useThrottledRunState } from '#ui/hooks/run-context.ts'
import type { DialogPage } from './dialog-page.ts'
import {
  formatLinkLatencies,
  LINK_LATENCY_LIMITS,
  listLatencyInterventions,
  parseLinkLatencies,
} from './link-latency-text.ts'
import './links-page.css'

export const LINKS_PAGE_TITLE = t('Links')

/** The page of the settings dialog with a table of latencies, which has one cell for each pair of servers. */
export function useLinksPage(): DialogPage {
  const run = useRun()
  const isChanged = useRunState(({ frame }) => frame !== null && frame.links.length > 0)
  return {
    title: LINKS_PAGE_TITLE,
    content: <LinksPage />,
    warnings: [],
    isChanged,
    reset: () => resetLinks(run),
  }
}

function resetLinks(run: Run): void {
  run.withSettledFrame(({ links }) => {
    const resets = links.map(({ from, to }) => ({ kind: 'SetLink', from, to, settings: null }) as const)
    if (resets.length > 0) addInterventions(run, resets)
  })
}

function LinksPage() {
  const frame = useThrottledRunState((state) => state.frame)
  const errorsId = useId()
  const [invalidLinks, setInvalidLinks] = useState<readonly string[]>([])
  if (frame === null) return null
  const ids = frame.servers.map(({ id }) => id)
  if (ids.length === 1)
    return <p className="notice neutral settings-fixed">{t('There is no other server.')}</p>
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
              {ids.slice(1).map((id) => (
                <th key={id} scope="col">
                  {formatNodeName(id)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {ids.slice(0, -1).map((a) => (
              <tr key={a}>
                <th scope="row">{formatNodeName(a)}</th>
                {ids.slice(1).map((b) => (
                  <td key={b}>
                    {a < b && (
                      <LatencyCell frame={frame} a={a} b={b} errorsId={errorsId} onValidate={setInvalid} />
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

const TABLE_TITLE = t('One-way latency of each link, in ms')

interface CellProps {
  readonly frame: Frame
  readonly a: ServerId
  readonly b: ServerId
  readonly errorsId: string
  readonly onValidate: (link: string, isInvalid: boolean) => void
}

function LatencyCell({ frame, a, b, errorsId, onValidate }: CellProps) {
  const run = useRun()
  const shown = formatLinkLatencies(frame, a, b)
  /** The text being typed, or `null` when not editing. */
  const [draft, setDraft] = useState<string | null>(null)
  const [isInvalid, setInvalid] = useState(false)
  const link = `${formatNodeName(a)}–${formatNodeName(b)}`
  const mark = (invalid: boolean) => {
    setInvalid(invalid)
    onValidate(link, invalid)
  }
  const commit = (): boolean => {
    if (draft === null) return true
    const latencies = parseLinkLatencies(draft)
    mark(latencies === null)
    if (latencies === null) return false
    setDraft(null)
    run.withSettledFrame((settled) => {
      const interventions = listLatencyInterventions(settled, [a, b], latencies)
      if (interventions.length > 0) addInterventions(run, interventions)
    })
    return true
  }
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') {
      const cells = [...(event.currentTarget.closest('table')?.querySelectorAll('input') ?? [])]
      const next = cells[cells.indexOf(event.currentTarget) + (event.shiftKey ? -1 : 1)]
      if (commit()) next?.focus()
    } else if (event.key === 'Escape' && draft !== null) {
      // The first Escape only discards the text, and leaves the dialog open.
      event.stopPropagation()
      setDraft(null)
      mark(false)
    }
  }
  const inherited = formatLatencyRange(getInheritedLinkSettings(frame, a, b))
  return (
    <input
      className="field"
      style={{ minWidth: `calc(${Math.max(shown.length, inherited.length)}ch + 10px)` }}
      autoComplete="off"
      enterKeyHint="next"
      data-running={[a, b].every((id) => frame.servers[id - 1]?.state !== 'down') ? '' : undefined}
      disabled={frame.end !== null}
      aria-label={t('Link between {a} and {b}', { a: formatNodeName(a), b: formatNodeName(b) })}
      aria-invalid={isInvalid}
      aria-describedby={isInvalid ? errorsId : undefined}
      placeholder={inherited}
      value={draft ?? shown}
      onFocus={({ currentTarget }) => {
        // All values that are typed in one go then take effect at the same time.
        pausePlayback(run)
        currentTarget.select()
      }}
      onChange={({ currentTarget }) => setDraft(currentTarget.value)}
      onBlur={commit}
      onKeyDown={onKeyDown}
    />
  )
}
