import { useRef } from 'react'
import { formatNodeName, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { selectServer } from '#services/selection/selection.ts'
import { MessagePanel } from '#ui/cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '#ui/cluster/inspector/ServerPanel.tsx'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import '#ui/cluster/panels/panels.css'
import './inspect-dialog.css'

/** Side dialog with the selected server or message. It stands in for the Inspect tab in present mode and what-if. */
export function InspectDialog() {
  const run = useRun()
  const body = useRef<HTMLDivElement>(null)
  const servers = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const selected = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : null))
  return (
    <DialogFrame
      title={t('Inspect')}
      shape="side"
      initialFocus={() => body.current?.querySelector<HTMLElement>('.inline-edit > input') ?? null}
    >
      <div className="inspect-dialog" ref={body}>
        <fieldset className="button-row" aria-label={t('What to inspect')}>
          {[...Array.from({ length: servers }, (_, i) => serverId(i + 1)), null].map((id) => (
            <Button
              key={id}
              small
              variant="quiet"
              aria-pressed={id === selected}
              onClick={() => selectServer(run, id)}
            >
              {id === null ? t('Messages') : formatNodeName(id)}
            </Button>
          ))}
        </fieldset>
        {selected === null ? <MessagePanel /> : <ServerPanel />}
      </div>
    </DialogFrame>
  )
}
