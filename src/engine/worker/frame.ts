import { listCutLinks, listLinkOverrides } from '../../analysis/queries/world.ts'
import { type LogIndex, logIndex, type Micros } from '../../core/base/ids.ts'
import type { World } from '../../core/simulation/world.ts'
import type { ClientFrame, Frame, LogWindow, News } from '../protocol/protocol.ts'
import { type Judged, safetyOf, violationIn } from './safety-frame.ts'
import { serverFrame } from './server-frame.ts'
import { upcomingOf } from './upcoming.ts'

/** How many messages on their way are told one by one. */
const MOST_FLIGHTS = 600

/** Everything that is drawn of the moment at which the history's cursor stands. */
export function frameOf(
  history: Judged,
  epoch: number,
  time: Micros,
  reached: boolean,
  window: LogWindow,
  more: News,
): Frame {
  const { world } = history
  const flights = world.network.flights.first(MOST_FLIGHTS)
  const first = firstIndexOf(window, world)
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
    servers: world.hosts.map((host) => serverFrame(host, world, flights, { first, columns: window.columns })),
    flights,
    flightCount: world.network.flights.size,
    cuts: listCutLinks(world),
    links: listLinkOverrides(world),
    clients: world.clients.map(clientFrame),
    settings: world.settings,
    firstLogIndex: first,
    happened: history.happened,
    upcoming: isEnd ? [] : upcomingOf(world, flights),
    end: isEnd && history.end !== null ? { ...history.end, violation: history.end.verdict } : null,
    violation: violationIn(history, world.events - 1),
    safety: safetyOf(history),
    more,
  }
}

function firstIndexOf({ first, columns }: LogWindow, world: World): LogIndex {
  if (first !== 'head') return first
  const longest = Math.max(...world.hosts.map((host) => host.server.log.length))
  // One free column at the end, for nextIndex to stand in.
  return logIndex(Math.max(1, longest + 2 - columns))
}

function clientFrame(client: World['clients'][number]): ClientFrame {
  const { id, leader, open, done, nextAt } = client
  return { id, leader, open, done, nextAt }
}
