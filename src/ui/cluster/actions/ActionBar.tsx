// The bar of buttons with which the user acts on the simulated cluster. It shows one of three things:
// - the controls of the active tool;
// - otherwise, the actions for the selected server, message, link or site;
// - otherwise, one-click actions such as "Crash the leader".

import { type MouseEvent, useEffect, useRef } from 'react'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { canEditRun } from '#services/actions/edit.ts'
import { resetRingTool } from '#services/selection/selection.ts'
import { ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { lazyComponent } from '../../lazy/lazy-component.tsx'
import { isMessageSelected } from '../selectors/messages.ts'
import { QuickActions } from './QuickActions.tsx'
import { LinkToolbar, MessageToolbar, SiteToolbar } from './SelectionToolbar.tsx'
import { ServerToolbar } from './ServerToolbar.tsx'
import './action-bar.css'

const ToolControls = lazyComponent(() => import('./ToolControls.tsx').then((module) => module.ToolControls))

interface Props {
  /** Whether the view has a side panel that can show the details of a server or message. Defaults to true. */
  readonly hasDetails?: boolean
}

/**
 * Renders the bar, or nothing for a read-only run. The bar's height never changes, so switching its contents does not
 * move the ring.
 */
export function ActionBar({ hasDetails = true }: Props) {
  const run = useRun()
  const tool = useRunState((state) => state.tool)
  const hasLoaded = useRunState(({ frame }) => frame !== null)
  // The tools' controls load once the cluster is drawn, so that they are ready when a tool is chosen.
  useEffect(() => {
    if (hasLoaded) void trackWork(ToolControls.preload())
  }, [hasLoaded])
  const lastClicked = useRef<Element | null>(null)
  // The first click of a double-click may change the bar and put a different button under the pointer. Swallow the
  // second click in that case. `event.detail` counts consecutive clicks.
  const ignoreStrayClick = (event: MouseEvent) => {
    const button = (event.target as Element).closest('button')
    if (event.detail > 1 && button !== lastClicked.current) event.stopPropagation()
    lastClicked.current = button
  }
  if (!canEditRun(run)) return null
  return (
    <div className="action-bar" onClickCapture={ignoreStrayClick}>
      <ToastErrorBoundary key={tool} onError={() => resetRingTool(run)}>
        {tool === 'select' ? (
          <SelectionOrQuickActions hasDetails={hasDetails} />
        ) : (
          <ToolControls tool={tool} />
        )}
      </ToastErrorBoundary>
    </div>
  )
}

/** The toolbar of whatever is selected. A selected server or message takes precedence over a link or a site. */
function SelectionOrQuickActions({ hasDetails }: Required<Props>) {
  const server = useRunState(({ selection, frame }) =>
    selection?.kind === 'server' ? frame?.servers[selection.server - 1]?.id : undefined,
  )
  const flight = useSelectedMessage()
  const link = useRunState(({ selection, selectedLink }) => (selection === null ? selectedLink : null))
  const site = useRunState(({ selection, selectedSite, frame }) =>
    selection === null ? frame?.topology.sites.find(({ name }) => name === selectedSite) : undefined,
  )
  if (server !== undefined) return <ServerToolbar id={server} hasDetails={hasDetails} />
  if (flight !== undefined) return <MessageToolbar flight={flight} hasDetails={hasDetails} />
  if (link !== null) return <LinkToolbar link={link} />
  if (site !== undefined) return <SiteToolbar site={site} />
  return <QuickActions />
}

/**
 * Returns the selected message, if it has been in flight at some time while selected.
 *
 * The message is still returned after it arrives. That keeps its toolbar in place, so that a click on Drop that comes
 * too late does not land on a different action. The exception is a message that the user has just dropped or delivered.
 */
function useSelectedMessage(): InFlightMessage | undefined {
  const lastResult = useRef<InFlightMessage>(undefined)
  return useThrottledRunState(({ frame, selection, scenario }) => {
    const lastAction = scenario.script[(frame?.interventionCount ?? 0) - 1]?.act
    const wasDroppedOrDelivered =
      (lastAction?.kind === 'Drop' || lastAction?.kind === 'Deliver') &&
      isMessageSelected(selection, lastAction.message)
    const candidates = [...(frame?.inFlightMessages ?? [])]
    if (lastResult.current !== undefined && !wasDroppedOrDelivered) candidates.push(lastResult.current)
    lastResult.current = candidates.find(({ id }) => isMessageSelected(selection, id))
    return lastResult.current
  })
}
