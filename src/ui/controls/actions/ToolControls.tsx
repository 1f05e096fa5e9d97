import { X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClusterDiagramTool } from '#engine/client/run/state.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import {
  applyDraftPartition,
  applyDraftWrite,
  resetRingTool,
  toPartitionGroups,
} from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { CommandButton } from '../../components/CommandButton.tsx'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import { describeRecipients } from '../../components/selectors/target-names.ts'
import { CommandBox } from '../CommandBox.tsx'
import './action-bar.css'

const MembershipControls = lazyComponent(() =>
  import('./MembershipControls.tsx').then((module) => module.MembershipControls),
)

/** The active tool's hint or controls, with a button to dismiss it. */
export function ToolControls({ tool }: { tool: Exclude<ClusterDiagramTool, 'select'> }) {
  const run = useRun()
  const row = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // These controls replace the menu from which the tool was chosen. If that left nothing focused, take the focus.
    if (document.activeElement === document.body) row.current?.focus({ preventScroll: true })
  }, [])
  return (
    <div className="action-row tool-controls" ref={row} tabIndex={-1}>
      {TOOL_CONTENT[tool]}
      <Button variant="quiet" label={t('Close the tool')} hotkey="Esc" onClick={() => resetRingTool(run)}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}

const TOOL_CONTENT: Readonly<Record<Exclude<ClusterDiagramTool, 'select'>, ReactNode>> = {
  crash: <CrashControls />,
  timeout: <p>{t('Select a server to make it start an election now.')}</p>,
  elect: <p>{t('Select the server to elect.')}</p>,
  write: <PartialWriteControls />,
  partition: <PartitionControls />,
  command: <ClientCommand />,
  members: <MembershipControls />,
}

/** The crash tool's hint, and a button that crashes all servers or, once they are all down, restarts them. */
function CrashControls() {
  const isAllDown = useRunState(({ frame }) => frame?.servers.every(({ state }) => state === 'down') === true)
  return (
    <>
      <p>{t(/* id: crashToolHelp */ 'Select a server to crash or restart it.')}</p>
      <CommandButton command={isAllDown ? 'cluster.restartAll' : 'cluster.powerCut'}>
        {isAllDown ? t('Restart all') : t('Power cut')}
      </CommandButton>
    </>
  )
}

/** Says who will get the entry, and has the button that sends it. */
function PartialWriteControls() {
  const run = useRun()
  const recipients = useRunState((state) => state.draftRecipients)
  return (
    <>
      <p>{describeRecipients(recipients)}</p>
      <Button variant="primary" onClick={() => applyDraftWrite(run)}>
        {t('Send and crash')}
      </Button>
    </>
  )
}

/** An input that sends a client command to the selected server, or else to the leader if there is one. */
function ClientCommand() {
  const run = useRun()
  const server = useRunState(findSelectedServer)
  const leader = useRunState(({ frame }) => (frame && currentLeader(frame.servers)?.id) ?? null)
  return (
    <CommandBox
      server={server ?? leader}
      name={t('Command')}
      submitLabel={formatSubmitLabel(server, leader)}
      onEscape={() => resetRingTool(run)}
    />
  )
}

function formatSubmitLabel(selected: ServerId | null, leader: ServerId | null): string {
  if (selected !== null) return t('Send to {server}', { server: formatNodeName(selected) })
  return leader === null ? t('Send to any server') : t('Send to the leader')
}

/** Shows the sides chosen so far, such as `S1 S2 | S3 S4 S5`, and a button that applies the partition. */
function PartitionControls() {
  const run = useRun()
  const draft = useRunState((state) => state.draftPartition)
  const sides = toPartitionGroups(draft)
  const text =
    sides === null
      ? t('Draw across links, or select the servers on one side.')
      : sides.map((side) => side.map(formatNodeName).join(' ')).join(' | ')
  return (
    <>
      <p>{text}</p>
      <Button variant="primary" disabled={sides === null} onClick={() => applyDraftPartition(run)}>
        {t('Partition')}
      </Button>
    </>
  )
}
