import { MousePointer2, Network, Plus, Power, Scissors, Terminal, TimerOff, Users, X } from 'lucide-react'
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { clusterLearners, currentLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { ClusterDiagramTool } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  addServerToCluster,
  getNextServerId,
  requestMembershipChange,
  whyCannotChangeMembers,
} from '#services/actions/cluster.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { applyDraftPartition, resetStageTool, toPartitionGroups } from '#services/selection/selection.ts'
import { isPresenting, openDialog, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../../components/Button.tsx'
import { CommandButton } from '../../../components/CommandButton.tsx'
import { ToastErrorBoundary } from '../../../errors/boundaries.tsx'
import { getShortcutHint } from '../../../extensions/command-table.ts'
import { useRun, useRunState, useThrottledRunState } from '../../../hooks/run-context.ts'
import { CommandBox } from '../../clients/CommandBox.tsx'
import { getLatestVoterIds } from '../../selectors/members.ts'
import { isMessageSelected } from '../../selectors/messages.ts'
import { LinkToolbar, MessageToolbar, SiteToolbar } from './SelectionToolbar.tsx'
import { ServerToolbar } from './ServerToolbar.tsx'
import './stage-toolbar.css'
import './membership-controls.css'

const TOOLS: readonly { tool: Exclude<ClusterDiagramTool, 'point'>; name: string; icon: typeof Power }[] = [
  { tool: 'select', name: t('Select'), icon: MousePointer2 },
  { tool: 'crash', name: t('Crash'), icon: Power },
  { tool: 'timeout', name: t('Time out'), icon: TimerOff },
  { tool: 'partition', name: t('Partition'), icon: Scissors },
  { tool: 'command', name: t('Send command'), icon: Terminal },
  { tool: 'members', name: t('Members'), icon: Users },
]

interface Props {
  readonly onHeight: (height: number) => void
  /** Whether to leave out the tool buttons, and show only the active tool's controls or the selection's actions. */
  readonly hideButtons?: boolean
}

/**
 * The controls at the bottom of the stage: the tools, or in their place the actions for the selected server,
 * message or link, with the active tool's controls above. Reports their height in CSS pixels through `onHeight`.
 */
export function StageToolbar({ onHeight, hideButtons = false }: Props) {
  const tool = useRunState((state) => state.tool)
  const container = useRef<HTMLDivElement>(null)
  useReportHeight(container, onHeight)
  return (
    <div className="tools-container" ref={container}>
      {tool !== 'select' && <ActiveToolControls tool={tool} />}
      <ToastErrorBoundary>
        <ToolsOrSelection tool={tool} hideButtons={hideButtons} />
      </ToastErrorBoundary>
    </div>
  )
}

function ToolsOrSelection({ tool, hideButtons }: { tool: ClusterDiagramTool; hideButtons: boolean }) {
  const presenting = useUiState(isPresenting)
  const server = useRunState(({ selection, frame }) =>
    selection?.kind === 'server' ? frame?.servers[selection.server - 1]?.id : undefined,
  )
  const flight = useThrottledRunState(({ frame, selection }) =>
    frame?.inFlightMessages.find(({ name }) => isMessageSelected(selection, name)),
  )
  const link = useRunState(({ selection, selectedLink }) => (selection === null ? selectedLink : null))
  const site = useRunState(({ selection, selectedSite, frame }) =>
    selection === null ? frame?.topology.sites.find(({ name }) => name === selectedSite) : undefined,
  )
  // The command box sends to the selected server, so that server's actions stay visible.
  if (server !== undefined && (tool === 'select' || tool === 'command')) return <ServerToolbar id={server} />
  if (flight !== undefined && tool === 'select')
    return <MessageToolbar flight={flight} hasPanel={!presenting && !hideButtons} />
  if (link !== null && tool === 'select') return <LinkToolbar link={link} />
  if (site !== undefined && tool === 'select') return <SiteToolbar site={site} />
  if (hideButtons) return null
  return (
    <div className="stage-dock tools" role="toolbar" aria-label={t('Tools')}>
      {TOOLS.map(({ tool: id, name, icon: Icon }) => (
        <CommandButton
          key={id}
          command={`tool.${id}`}
          hideShortcut
          variant="quiet"
          title={t('{label} ({hotkey})', { label: name, hotkey: getShortcutHint(`tool.${id}`) ?? '' })}
          aria-pressed={tool === id}
        >
          <Icon aria-hidden="true" className="tools-icon" />
          <span className="tools-name">{name}</span>
        </CommandButton>
      ))}
      {/* Present mode has no other button for the settings. */}
      {presenting && (
        <CommandButton command="dialog.settings" hideShortcut variant="quiet" title={t('Network')}>
          <Network aria-hidden="true" className="tools-icon" />
          <span className="tools-name">{t('Network')}</span>
        </CommandButton>
      )}
    </div>
  )
}

/** The active tool's hint or controls, with a button to dismiss it. */
function ActiveToolControls({ tool }: { tool: Exclude<ClusterDiagramTool, 'select'> }) {
  const run = useRun()
  return (
    <div className="tools-help">
      <ToastErrorBoundary onError={() => resetStageTool(run)}>{TOOL_CONTENT[tool]}</ToastErrorBoundary>
      <Button
        small
        variant="quiet"
        label={t('Close the tool')}
        hotkey="Esc"
        onClick={() => resetStageTool(run)}
      >
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}

const TOOL_CONTENT: Readonly<Record<Exclude<ClusterDiagramTool, 'select'>, ReactNode>> = {
  crash: <CrashControls />,
  timeout: <p>{t('Click a server to make it start an election now.')}</p>,
  point: (
    <p>
      {t(
        'Click servers, links, messages or log entries to highlight them. Click again to remove a highlight.',
      )}
    </p>
  ),
  partition: <PartitionControls />,
  command: <ClientCommand />,
  members: <MembershipControls />,
}

/** The crash tool's hint, and a button that crashes all servers or, once they are all down, restarts them. */
function CrashControls() {
  const isAllDown = useRunState(({ frame }) => frame?.servers.every(({ state }) => state === 'down') === true)
  return (
    <>
      <p>{t(/* id: crashToolHelp */ 'Click a server to crash or restart it.')}</p>
      <CommandButton small command={isAllDown ? 'cluster.restartAll' : 'cluster.powerCut'}>
        {isAllDown ? t('Restart all') : t('Power cut')}
      </CommandButton>
    </>
  )
}

/** An input that sends a client command to the selected server, or else to the leader if there is one. */
function ClientCommand() {
  const run = useRun()
  const server = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : null))
  const leader = useRunState(({ frame }) => (frame && currentLeader(frame.servers)?.id) ?? null)
  const submitLabel =
    server !== null
      ? t('Send to {server}', { server: formatNodeName(server) })
      : leader === null
        ? t('Send to any server')
        : t('Send to the leader')
  return (
    <CommandBox
      server={server ?? leader}
      name={t('Command')}
      submitLabel={submitLabel}
      onEscape={() => resetStageTool(run)}
    />
  )
}

/** Gap between the toolbar and the server labels. */
const GAP_PX = 4

function useReportHeight(container: RefObject<HTMLElement | null>, onHeight: (height: number) => void): void {
  useLayoutEffect(() => {
    const element = container.current
    const stage = element?.parentElement
    if (element === null || stage == null) return
    const observer = new ResizeObserver(() => {
      // A hidden element cannot be measured.
      if (element.offsetParent === null) return
      const height = stage.clientHeight - element.offsetTop + GAP_PX
      onHeight(height)
      stage.style.setProperty('--stage-footer', `${height}px`)
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [container, onHeight])
}

/** Shows the groups chosen so far, and a button that applies the partition. */
function PartitionControls() {
  const run = useRun()
  const groups = useRunState((state) => state.draftPartition)
  const chosen = toPartitionGroups(groups)
  const text =
    chosen === null
      ? t('Click the servers on one side of the partition.')
      : chosen.map((side) => side.map(formatNodeName).join(' ')).join(' | ')
  return (
    <>
      <span className="partition-draft">{text}</span>
      <Button variant="primary" small disabled={chosen === null} onClick={() => applyDraftPartition(run)}>
        {t('Partition')}
      </Button>
    </>
  )
}

/** Controls for adding a server or choosing a new set of members. */
function MembershipControls() {
  const frame = useThrottledRunState((state) => state.frame)
  return frame === null ? null : <MembershipForm frame={frame} members={getLatestVoterIds(frame)} />
}

function MembershipForm({ frame, members }: { frame: Frame; members: readonly ServerId[] }) {
  const run = useRun()
  const add = useAddServer(frame.servers.length)
  const [draft, setDraft] = useState(members)
  const [previousMembers, setPreviousMembers] = useState(members)
  if (previousMembers.join() !== members.join()) {
    // Reset the checkboxes when the membership changes.
    setPreviousMembers(members)
    setDraft(members)
  }
  const next = getNextServerId(frame)
  const disabledReason = whyCannotChangeMembers(draft, members, frame)
  const changed = draft.join() !== members.join()
  const toggle = (id: ServerId) =>
    setDraft(
      draft.includes(id) ? draft.filter((member) => member !== id) : [...draft, id].sort((a, b) => a - b),
    )
  return (
    <fieldset className="members-box">
      <legend className="visually-hidden">{t('Members of the cluster')}</legend>
      <Button
        small
        variant={changed ? 'plain' : 'primary'}
        disabledReason={next === null ? t('A cluster can have at most nine servers.') : null}
        title={t('The new server starts with an empty log and joins the cluster')}
        onClick={() => add('voter')}
      >
        <Plus aria-hidden="true" />
        {next === null ? t('Add a server') : t('Add {server}', { server: formatNodeName(next) })}
      </Button>
      <Button
        small
        disabledReason={next === null ? t('A cluster can have at most nine servers.') : null}
        title={t('A learner receives the log but cannot vote until you promote it')}
        onClick={() => add('learner')}
      >
        {t('Add learner')}
      </Button>
      {clusterLearners(frame.servers).map((server) => (
        <Button
          key={server}
          small
          title={t('Make this learner a voter')}
          onClick={() => addIntervention(run, { kind: 'PromoteLearner', server })}
        >
          {t('Promote {server}', { server: formatNodeName(server) })}
        </Button>
      ))}
      <span className="members-list">
        {frame.servers.map(({ id }) => (
          <label key={id}>
            <input type="checkbox" checked={draft.includes(id)} onChange={() => toggle(id)} />
            {formatNodeName(id)}
          </label>
        ))}
      </span>
      <Button
        small
        variant={changed && disabledReason === null ? 'primary' : 'plain'}
        disabledReason={disabledReason}
        onClick={() => requestMembershipChange(run, draft, members)}
      >
        {t('Change')}
      </Button>
      {changed && disabledReason !== null && (
        <span className="members-why" role="status">
          {disabledReason}{' '}
          {frame.settings.membership === 'single' && draft.length > 0 && (
            <button type="button" className="panel-link" onClick={() => openDialog('settings', 'membership')}>
              {t('Settings')}
            </button>
          )}
        </span>
      )}
    </fieldset>
  )
}

/** Returns a callback that adds a server and focuses it, so that the next key press does not add another. */
function useAddServer(servers: number): (as: 'voter' | 'learner') => void {
  const run = useRun()
  const before = useRef(Infinity)
  useEffect(() => {
    if (servers <= before.current) return
    before.current = Infinity
    // The new glyph appears only once the layout transition starts.
    return run.player.onTick(() => {
      const glyph = document.querySelector<SVGElement>(`.stage-svg [data-server-id="${servers}"]`)
      glyph?.focus()
      return glyph === null ? requestRedraw() : 'done'
    })
  }, [servers, run.player.onTick])
  return (as) => {
    before.current = servers
    addServerToCluster(run, as)
  }
}
