// What the action bar shows in place of its one-click actions. The first screen does not need it, so it loads later.

import { type ReactNode, useRef } from 'react'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { isMessageSelected } from '../../components/selectors/messages.ts'
import { LinkToolbar, MessageToolbar, SiteToolbar } from './SelectionToolbar.tsx'
import { ServerToolbar } from './ServerToolbar.tsx'
import { ToolControls } from './ToolControls.tsx'

interface Props {
  /** See `ActionBar`. */
  readonly hasDetails: boolean
  /** What to show if the selected thing is gone. */
  readonly fallback: ReactNode
}

/** The controls of the active tool, or else the toolbar of the selection. */
export function ModeControls(props: Props) {
  const tool = useRunState((state) => state.tool)
  return tool === 'select' ? <SelectionControls {...props} /> : <ToolControls tool={tool} />
}

/** The toolbar of whatever is selected. A selected server or message takes precedence over a link or a site. */
function SelectionControls({ hasDetails, fallback }: Props) {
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
  return fallback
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
