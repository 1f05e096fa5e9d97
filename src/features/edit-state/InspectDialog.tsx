import { useRef } from 'react'
import { formatNodeName, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { selectServer } from '#services/selection/selection.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { MessagePanel } from '#ui/debugger/inspector/MessagePanel.tsx'
import { ServerPanel } from '#ui/debugger/inspector/ServerPanel.tsx'
import '#ui/debugger/panels/panels.css'
import './inspect-dialog.css'

/**
 * A side dialog that shows the selected server or message and lets the user edit it. It replaces the debugger's Inspect
 * tab in the views that have no debugger: present mode and the *What if* comparison.
 */
export function InspectDialog() {
  const run = useRun()
  const body = useRef<HTMLDivElement>(null)
  const serverCount = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const selectedServer = useRunState(({ selection }) =>
    selection?.kind === 'server' ? selection.server : null,
  )
  const serverIds = Array.from({ length: serverCount }, (_, i) => serverId(i + 1))
  // The last button, Messages, selects no server.
  const choices = [...serverIds, null]
  return (
    <DialogFrame
      title={t('Inspect')}
      shape="side"
      initialFocus={() => body.current?.querySelector<HTMLElement>('.inline-edit > input') ?? null}
    >
      <div className="inspect-dialog" ref={body}>
        <fieldset className="button-row" aria-label={t('What to inspect')}>
          {choices.map((id) => (
            <Button
              key={id}
              small
              variant="quiet"
              aria-pressed={id === selectedServer}
              onClick={() => selectServer(run, id)}
            >
              {id === null ? t('Messages') : formatNodeName(id)}
            </Button>
          ))}
        </fieldset>
        {selectedServer === null ? <MessagePanel /> : <ServerPanel />}
      </div>
    </DialogFrame>
  )
}
