import { isServer, type Micros, micros, millis, type ServerId } from '#core/base/ids.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import type { RuleReporter } from '#core/raft/model/rules.ts'
import { copyServer } from '#core/raft/model/server.ts'
import type { DecisionKind, DecisionQuestion } from '#core/scenario/step.ts'
import type { SimulationEventTrigger } from '#core/simulation/cluster/event-context.ts'
import { type Host, simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import {
  afterEventsAt,
  getWorldPosition,
  hasRunAllEventsBefore,
  type StoredPosition,
  toRunPosition,
} from '#core/simulation/history/position.ts'
import type { MessageId, SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { spendEvents } from '../goals/event-budget.ts'
import { type Decision, decide } from './decision.ts'

/** Which decision to look for. */
export interface DecisionQuery {
  readonly server: ServerId
  readonly decision: DecisionKind
  /** The server that sends the message, or `null` for any. */
  readonly sender: ServerId | null
  /** When looking up the message of an existing question: the position just after that message is handled. */
  readonly until?: DecisionQuestion['until']
}

/** A decision, and where it is in its run. */
export interface DecisionInRun extends Decision {
  readonly messageId: MessageId
  /** Where to stop: the message is about to arrive, and nothing else happens to the server until it does. */
  readonly before: StoredPosition
  /** The position just after the server has handled the message. */
  readonly until: DecisionQuestion['until']
}

/** How far ahead a decision is looked for, in milliseconds of simulated time. */
export const DECISION_SEARCH_MS = 2000
/** Bounds the work, because this runs on the page and a link can hold any scenario. */
const MAX_EVENTS = 100_000
/** The fraction of its path that the message has left at the pause, so that it is not hidden behind the server. */
const REMAINING_PATH_FRACTION = 0.25

/** The observer must return a listener for the rules that the server evaluates. This one ignores them. */
const IGNORE_RULES: RuleReporter = { report() {} }

/**
 * Simulates a scenario, and finds the first matching decision after `start`, and where playback pauses just before it.
 * Returns `null` if none comes soon.
 */
export function findNextDecision(
  setup: SimulationConfig,
  start: StoredPosition,
  query: DecisionQuery,
): DecisionInRun | null {
  const world = new World(setup)
  const advance = () => {
    // A caller may also have set a budget for all of its simulations together. This throws once that is used up.
    spendEvents(1)
    return world.eventCount < MAX_EVENTS && world.advance()
  }
  while (!hasRunAllEventsBefore(world, toRunPosition(start))) if (!advance()) break

  const position = () => getWorldPosition(world)
  // The pause must come after every intervention and every earlier input to the server.
  let earliestPause: StoredPosition = { at: start.at, skip: start.skip }
  let trigger: SimulationEventTrigger | null = null
  let result: DecisionInRun | null = null
  world.observer = {
    event(_index, _at, _cause, eventTrigger) {
      trigger = eventTrigger
      if (eventTrigger.kind === 'Act') earliestPause = position()
    },
    // Called just before a server handles an input, while its state is still unchanged.
    input(id) {
      if (id !== query.server) return IGNORE_RULES
      const flight = trigger?.kind === 'Arrival' ? trigger.flight : null
      const decision = flight && decideOnArrival(world, flight, query)
      if (decision && isWanted(decision, query, world.now)) {
        const before = choosePausePosition(flight, earliestPause, position())
        result = { ...decision, messageId: flight.id, before, until: position() }
      }
      earliestPause = position()
      return IGNORE_RULES
    },
  }
  // Run until the observer above has set `result`.
  const deadline = start.at + millis(DECISION_SEARCH_MS)
  while (result === null && world.nextAt() <= deadline) if (!advance()) break
  return result
}

/** Decides as the queried server would if the message arrived now. Returns `null` if it does not match the query. */
export function decideOnArrival(
  world: World,
  { message }: InFlightMessage,
  query: DecisionQuery,
): Decision | null {
  if (!isServer(message.from)) return null
  if (query.sender != null && message.from !== query.sender) return null
  const { server, clock } = world.hostOf(query.server) as Host
  return decide(query.decision, {
    server: copyServer(server),
    message: message as PeerMessage,
    senderLog: copyServer((world.hostOf(message.from) as Host).server).log,
    settings: world.settings,
    now: simulationTimeToHostClock(clock, world.now),
  })
}

/**
 * Whether the search stops at a decision. A reply that confirms only committed entries can commit nothing, so it is
 * not picked for a new question. An existing question about such a reply must still find it, by its time.
 */
const isWanted = (decision: Decision, query: DecisionQuery, now: Micros): boolean =>
  !confirmsOnlyCommittedEntries(decision) || now === query.until?.at

const confirmsOnlyCommittedEntries = ({ kind, server, message }: Decision): boolean =>
  kind === 'commit' &&
  message.kind === 'AppendEntriesReply' &&
  message.lastNewEntryIndex <= server.commitIndex

/** Returns a position at which a message has nearly arrived, but not before `earliestPause`. */
function choosePausePosition(
  { sentAt }: InFlightMessage,
  earliestPause: StoredPosition,
  afterArrival: DecisionQuestion['until'],
): StoredPosition {
  const flightMicros = afterArrival.at - sentAt
  const at = micros(afterArrival.at - Math.floor(REMAINING_PATH_FRACTION * flightMicros))
  // If the flight is too short to pause in, stop at the time of the arrival, one event before it.
  if (at === afterArrival.at) return { at, skip: afterArrival.skip - 1 }
  return at > earliestPause.at ? afterEventsAt(at) : earliestPause
}
