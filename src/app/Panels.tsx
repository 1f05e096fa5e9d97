import { unreachable } from '../core/base/assert.ts'
import type { Frame } from '../engine/protocol/protocol.ts'
import { AskPanel } from '../features/ask/AskPanel.tsx'
import { RecordedServers } from '../features/trace/RecordedServers.tsx'
import { TracePanel } from '../features/trace/TracePanel.tsx'
import { openPanel, type Panel, usePage } from '../services/ui-state/page.ts'
import { ClientsPanel } from '../ui/cluster/clients/ClientsPanel.tsx'
import { Announcer } from '../ui/cluster/events/Announcer.tsx'
import { WhatHappened } from '../ui/cluster/events/WhatHappened.tsx'
import { MessagePanel } from '../ui/cluster/inspector/MessagePanel.tsx'
import { ServerPanel } from '../ui/cluster/inspector/ServerPanel.tsx'
import { SafetyPanel } from '../ui/cluster/safety/SafetyPanel.tsx'
import { WhatComesNext } from '../ui/cluster/upcoming/WhatComesNext.tsx'
import { serverName } from '../ui/components/format.ts'
import { type Tab, TabList, TabPanel } from '../ui/components/Tabs.tsx'
import { Part } from '../ui/errors/Part.tsx'
import { useCalm, useRun } from '../ui/hooks/run-context.ts'
import '../ui/cluster/panels/panels.css'

/** There is no more to tell of a run that another program has written down. */
const OF_RECORDED: readonly Panel[] = ['trace', 'happened', 'server', 'safety']

/** The side panel: what happened, what comes next, and all there is to know about one thing. */
export function Panels() {
  const { isRecorded } = useRun()
  const wanted = usePage((state) => state.panel)
  const selected = useCalm((state) => (state.selection?.kind === 'server' ? state.selection.server : null))
  const hasBegun = useCalm(({ frame }) => frame !== null && frame.events > 0)
  const alarm = useCalm(({ frame }) => frame && alarmAt(frame))
  const all: readonly Tab<Panel>[] = [
    { id: 'trace', label: 'Your trace', short: 'Trace' },
    { id: 'happened', label: 'What happened', short: 'Happened' },
    { id: 'next', label: 'What comes next', short: 'Next' },
    { id: 'ask', label: 'Ask' },
    selected === null
      ? { id: 'server', label: 'Server' }
      : { id: 'server', label: `Server ${serverName(selected)}`, short: serverName(selected) },
    { id: 'message', label: 'Message' },
    { id: 'clients', label: 'Clients' },
    { id: 'safety', label: 'Safety', alarm: alarm ?? undefined },
  ]
  const tabs = all.filter(({ id }) => (isRecorded ? OF_RECORDED.includes(id) : id !== 'trace'))
  const open = tabs.some(({ id }) => id === wanted) ? wanted : isRecorded ? 'trace' : 'happened'
  return (
    <section className="panels" aria-label="Details">
      <TabList name="Panels" tabs={tabs} open={open} onOpen={openPanel} />
      <TabPanel key={open} id={open}>
        <Part>
          <Body panel={open} />
        </Part>
      </TabPanel>
      {hasBegun && <Announcer />}
    </section>
  )
}

function alarmAt({ end, safety, events }: Frame): string | null {
  if (end !== null) return 'The run ends here'
  return safety.stops.includes(events - 1) ? 'A promise is broken here' : null
}

function Body({ panel }: { panel: Panel }) {
  const { isRecorded } = useRun()
  switch (panel) {
    case 'trace':
      return <TracePanel />
    case 'happened':
      return <WhatHappened />
    case 'next':
      return <WhatComesNext />
    case 'ask':
      return <AskPanel />
    case 'server':
      return isRecorded ? <RecordedServers /> : <ServerPanel />
    case 'message':
      return <MessagePanel />
    case 'clients':
      return <ClientsPanel />
    case 'safety':
      return <SafetyPanel />
    default:
      return unreachable(panel)
  }
}
