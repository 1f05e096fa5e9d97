import { MousePointer2, Network, Power, Scissors, Terminal, TimerOff, Users, X } from 'lucide-react'
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from 'react'
import { formatNodeName } from '../../../core/base/ids.ts'
import type { StageTool } from '../../../engine/client/run/state.ts'
import { resetStageTool } from '../../../services/selection/tools.ts'
import { isPresenting, useUiState } from '../../../services/ui-state/page.ts'
import { Button } from '../../components/Button.tsx'
import { CommandButton } from '../../components/CommandButton.tsx'
import { ToastErrorBoundary } from '../../errors/Part.tsx'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { CommandBox } from '../clients/CommandBox.tsx'
import { MembershipControls } from './MembersBox.tsx'
import { PartitionControls } from './PartitionBox.tsx'
import { SelectedMessage } from './SelectedMessage.tsx'
import './tools.css'

const TOOLS: readonly { tool: Exclude<StageTool, 'point'>; name: string; icon: typeof Power }[] = [
  { tool: 'select', name: 'Select', icon: MousePointer2 },
  { tool: 'crash', name: 'Crash', icon: Power },
  { tool: 'timeout', name: 'Time out', icon: TimerOff },
  { tool: 'partition', name: 'Partition', icon: Scissors },
  { tool: 'command', name: 'Client command', icon: Terminal },
  { tool: 'members', name: 'Members', icon: Users },
]

interface Props {
  readonly onHeight: (height: number) => void
  /** Shows only the active tool's controls, for views that select tools elsewhere. */
  readonly hideButtons?: boolean
}

/**
 * The tool buttons and the active tool's controls. Reports the height that they occupy, in CSS pixels,
 * through `onHeight`.
 */
export function StageToolbar({ onHeight, hideButtons = false }: Props) {
  const tool = useRunState((state) => state.tool)
  const presenting = useUiState(isPresenting)
  const container = useRef<HTMLDivElement>(null)
  useReportHeight(container, onHeight)
  const bar = (
    <div className="tools" role="toolbar" aria-label="Tools">
      {TOOLS.map(({ tool: each, name, icon: Icon }) => (
        <CommandButton
          command={`tool.${each}`}
          key={each}
          variant="quiet"
          title={name}
          aria-pressed={tool === each}
        >
          <Icon aria-hidden="true" className="tools-icon" />
          <span className="tools-name">{name}</span>
        </CommandButton>
      ))}
      <CommandButton command="dialog.settings" variant="quiet" title="Network">
        <Network aria-hidden="true" className="tools-icon" />
        <span className="tools-name">Network</span>
      </CommandButton>
    </div>
  )
  return (
    <>
      <div className="tools-container" ref={container}>
        <ActiveToolControls tool={tool} hasPanel={!presenting && !hideButtons} />
        {!presenting && !hideButtons && bar}
      </div>
      {/* In presentation mode the buttons sit in a corner and do not count toward the height. */}
      {presenting && !hideButtons && bar}
    </>
  )
}

/** The active tool's hint or controls, with a button to dismiss it. */
function ActiveToolControls({ tool, hasPanel }: { tool: StageTool; hasPanel: boolean }) {
  const run = useRun()
  const hasMessage = useRunState(({ selection }) => selection?.kind === 'message')
  if (tool === 'select') {
    // If there is a side panel, it shows the message actions instead.
    return !hasPanel && hasMessage ? (
      <ToastErrorBoundary>
        <SelectedMessage />
      </ToastErrorBoundary>
    ) : null
  }
  return (
    <div className="tools-help">
      <ToastErrorBoundary onError={() => resetStageTool(run)}>{TOOL_CONTENT[tool]}</ToastErrorBoundary>
      <Button
        small
        variant="quiet"
        label="Put the tool away"
        hotkey="Esc"
        onClick={() => resetStageTool(run)}
      >
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}

const TOOL_CONTENT: Readonly<Record<Exclude<StageTool, 'select'>, ReactNode>> = {
  crash: <p>Click a server to crash or restart it.</p>,
  timeout: <p>Click a server to make it start an election now.</p>,
  point: <p>Click what the stop speaks of: servers, links, messages or log entries. Again lets go.</p>,
  partition: <PartitionControls />,
  command: <ClientCommand />,
  members: <MembershipControls />,
}

/** Sends a command to the selected server, or else to the one that the client believes is the leader. */
function ClientCommand() {
  const run = useRun()
  const server = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : null))
  const to = server === null ? 'the leader' : formatNodeName(server)
  return (
    <CommandBox
      server={server}
      name="Command"
      submitLabel={`Send to ${to}`}
      onEscape={() => resetStageTool(run)}
    />
  )
}

/** Gap between the toolbar and the server labels. */
const GAP_PX = 7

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
