import { listCutLinks, listLinkOverrides } from '../../analysis/queries/world.ts'
import { type LogIndex, logIndex, type Micros } from '../../core/base/ids.ts'
import type { World } from '../../core/simulation/world.ts'
import type { ClientFrame, Frame, LogWindow, RecordDelta } from '../protocol/protocol.ts'
import { buildSafetyFrame, type CheckedHistory, findViolationAtEvent } from './safety-frame.ts'
import { buildServerFrame } from './server-frame.ts'
import { listUpcomingEvents } from './upcoming.ts'

const MAX_MESSAGES_PER_FRAME = 600

/** Builds the frame for the history's current position. */
export function buildFrame(
  history: CheckedHistory,
  epoch: number,
  time: Micros,
  reached: boolean,
  window: LogWindow,
  recordDelta: RecordDelta,
): Frame {
  const { world } = history
  const flights = world.network.flights.first(MAX_MESSAGES_PER_FRAME)
  const first = firstVisibleIndex(window, world)
  const isEnd = history.end !== null && world.events === history.end.event + 1
  return {
    epoch,
    events: world.events,
    time,
    reached,
    until: history.until(),
    eventsNow: world.eventsNow,
    committed: world.committed,
    at: world.now,
    scriptDone: world.scriptDone,
    servers: world.hosts.map((host) =>
      buildServerFrame(host, world, flights, { first, columns: window.columns }),
    ),
    flights,
    flightCount: world.network.flights.size,
    cuts: listCutLinks(world),
    links: listLinkOverrides(world),
    clients: world.clients.map(clientFrame),
    settings: world.settings,
    firstLogIndex: first,
    happened: history.happened,
    upcoming: isEnd ? [] : listUpcomingEvents(world, flights),
    end: isEnd && history.end !== null ? { ...history.end, violation: history.end.verdict } : null,
    violation: findViolationAtEvent(history, world.events - 1),
    safety: buildSafetyFrame(history),
    recordDelta,
  }
}

function firstVisibleIndex({ first, columns }: LogWindow, world: World): LogIndex {
  if (first !== 'head') return first
  const longest = Math.max(...world.hosts.map((host) => host.server.log.length))
  // Leave one empty column for the nextIndex marker.
  return logIndex(Math.max(1, longest + 2 - columns))
}

function clientFrame(client: World['clients'][number]): ClientFrame {
  const { id, leader, open, done, nextAt } = client
  return { id, leader, open, done, nextAt }
}
