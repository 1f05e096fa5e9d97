import { useEffect, useState } from 'react'
import {
  describeForcedConfigurationRisks,
  describeLostWrite,
} from '#content/narration/forced-configuration.ts'
import { formatEntryRange } from '#content/narration/sentence.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ForcedConfigurationPreview } from '#core/simulation/interventions/forced-configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useDeepValue } from '#ui/components/hooks/use-deep.ts'
import { tRich } from '#ui/components/rich-message.ts'
import './force-configuration.css'

/**
 * Lets the user declare some survivors to be the whole cluster after its majority is lost for good, like etcd's
 * `--force-new-cluster`. That bypasses Raft and can lose committed entries, so the dialog previews the loss first.
 */
export function ForceConfigurationDialog() {
  const run = useRun()
  const frame = useRunState((state) => state.frame)
  const [excluded, setExcluded] = useState<readonly ServerId[]>([])
  useEffect(() => pausePlayback(run), [run])
  const servers = frame?.servers ?? []
  const survivors = servers
    .filter(({ id, state }) => state === 'up' && !excluded.includes(id))
    .map(({ id }) => id)
  const preview = usePreview(frame, survivors)
  if (frame === null) return null
  const disabledReason = getDisabledReason(frame, survivors)
  const setSurvives = (server: ServerId, survives: boolean) =>
    setExcluded(survives ? excluded.filter((id) => id !== server) : [...excluded, server])
  const confirm = () => {
    addIntervention(run, { kind: 'ForceConfiguration', survivors })
    closeDialog()
  }
  return (
    <DialogFrame
      title={t('Force a new configuration')}
      description={t(
        'This is an operator’s last resort when a majority of the servers are permanently lost. It bypasses Raft’s safety guarantees.',
      )}
      shape="small"
      footer={
        <div className="button-row">
          <Button onClick={closeDialog}>{t('Cancel')}</Button>
          <Button variant="primary" disabled={disabledReason !== null || preview === null} onClick={confirm}>
            {t('Force configuration')}
          </Button>
        </div>
      }
    >
      <fieldset className="force-survivors">
        <legend>{t('Survivors, which become the only members')}</legend>
        {servers.map((server) => (
          <label key={server.id}>
            <input
              type="checkbox"
              checked={survivors.includes(server.id)}
              disabled={server.state !== 'up'}
              onChange={({ target }) => setSurvives(server.id, target.checked)}
            />
            <b>{formatNodeName(server.id)}</b> {describeServer(server)}
          </label>
        ))}
      </fieldset>
      <div className="force-outcome" role="status">
        {disabledReason !== null ? (
          <p>{disabledReason}</p>
        ) : (
          preview !== null && <Outcome frame={frame} survivors={survivors} preview={preview} />
        )}
      </div>
    </DialogFrame>
  )
}

/** Returns why the configuration cannot be forced, or `null` if it can. */
function getDisabledReason(frame: Frame, survivors: readonly ServerId[]): string | null {
  if (frame.end !== null) return t('The run has ended. Go back to an earlier moment first.')
  if (survivors.length === 0) return t('Choose at least one running server.')
  return null
}

function describeServer({ state, lastIndex }: ServerViewModel): string {
  if (state !== 'up') return state === 'down' ? t('down') : t('paused')
  return lastIndex === 0
    ? t('empty log')
    : t('{count, plural, one {# entry} other {# entries}}', { count: lastIndex })
}

/** Asks the simulation's worker what the survivors would lose. Returns `null` until it has answered for them. */
function usePreview(frame: Frame | null, survivors: readonly ServerId[]): ForcedConfigurationPreview | null {
  const run = useRun()
  // This object keeps its identity while its contents are equal. `epoch` is included only so that an edit asks again.
  const question = useDeepValue({
    epoch: frame?.epoch,
    eventCount: frame?.eventCount ?? 0,
    chosen: survivors,
  })
  const [answer, setAnswer] = useState<{
    question: typeof question
    preview: ForcedConfigurationPreview | null
  }>()
  useEffect(() => {
    const { eventCount, chosen } = question
    if (chosen.length === 0) return
    // The worker answers in order, so the last answer belongs to the last question.
    void run
      .request({ kind: 'previewForce', position: { kind: 'events', eventCount }, survivors: chosen })
      .then((preview) => setAnswer({ question, preview }))
  }, [run, question])
  return answer?.question === question ? answer.preview : null
}

interface OutcomeProps {
  readonly frame: Frame
  readonly survivors: readonly ServerId[]
  readonly preview: ForcedConfigurationPreview
}

/** Says whose log the cluster would continue from (`source`), which committed entries would be lost, and the risks. */
function Outcome({ frame, survivors, preview: { source, lost } }: OutcomeProps) {
  const server = formatNodeName(source)
  return (
    <>
      {lost === null ? (
        <p>
          {tRich(
            '<b>No committed entry will be lost.</b> The cluster will continue from {server}’s log, which contains every committed entry.',
            { server },
          )}
        </p>
      ) : (
        <div className="notice bad force-loss">
          <p>
            {tRich(
              /* id: forcedLoss */ '<b>Committed {entries} will be lost.</b> The cluster will continue from {server}’s log, the most up-to-date among the survivors.',
              { entries: formatEntryRange(lost.first, lost.last), server },
            )}
          </p>
          {lost.writes.length > 0 && (
            <>
              <p>{t('These writes were acknowledged to clients but will be lost (latest per key):')}</p>
              <ul className="bullets">
                {lost.writes.map((write) => (
                  <li key={write.key}>{describeLostWrite(write)}</li>
                ))}
              </ul>
            </>
          )}
        </div>
      )}
      {describeForcedConfigurationRisks(frame, survivors, source).map((risk) => (
        <p key={risk}>{risk}</p>
      ))}
    </>
  )
}
