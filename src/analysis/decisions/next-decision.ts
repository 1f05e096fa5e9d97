import { isServer, micros, millis, type ServerId } from '#core/base/ids.ts'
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
  /** Where the decision is expected, if a question has already been built for it. */
  readonly until?: DecisionQuestion['until']
}

/** A decision, and where it is in its run. */
export interface DecisionInRun extends Decision {
  readonly messageId: MessageId
  /** Where to stop: the message is about to arrive, and nothing else happens to the server until it does. */
  readonly before: StoredPosition
  readonly until: DecisionQuestion['until']
}

/** How far ahead a decision is looked for, in milliseconds of simulated time. */
export const DECISION_SEARCH_MS = 2000
/** Bounds the work, because this runs on the page and a link can hold any scenario. */
const MAX_EVENTS = 100_000
/** The part of its way that the message still has to go, so that it is not hidden by the server. */
const REMAINING_WAY = 0.25

const NO_REPORTER: RuleReporter = { report() {} }

/** Simulates a scenario, and finds the first matching decision after `start`. Returns `null` if none comes soon. */
export function findNextDecision(
  setup: SimulationConfig,
  start: StoredPosition,
  query: DecisionQuery,
): DecisionInRun | null {
  const world = new World(setup)
  const advance = () => {
    spendEvents(1)
    return world.eventCount < MAX_EVENTS && world.advance()
  }
  while (!hasRunAllEventsBefore(world, toRunPosition(start)) && advance());
  const position = () => getWorldPosition(world)
  let earliest: StoredPosition = { at: start.at, skip: start.skip }
  let trigger: SimulationEventTrigger | null = null
  let found: DecisionInRun | null = null
  world.observer = {
    event(_index, _at, _cause, next) {
      trigger = next
      if (next.kind === 'Act') earliest = position()
    },
    input(id) {
      if (id !== query.server) return NO_REPORTER
      const flight = trigger?.kind === 'Arrival' ? trigger.flight : null
      const decision = flight && decideOnArrival(world, flight, query)
      if (decision && (!confirmsOnlyCommittedEntries(decision) || world.now === query.until?.at)) {
        const before = choosePausePosition(flight, earliest, position())
        found = { ...decision, messageId: flight.name, before, until: position() }
      }
      earliest = position()
      return NO_REPORTER
    },
  }
  while (found === null && world.nextAt() <= start.at + millis(DECISION_SEARCH_MS) && advance());
  return found
}

/** Decides as the queried server would if the message arrived now. Returns `null` if it does not match the query. */
export function decideOnArrival(
  world: World,
  { message }: InFlightMessage,
  query: DecisionQuery,
): Decision | null {
  if (!isServer(message.from) || message.from !== (query.sender ?? message.from)) return null
  const { server, clock } = world.hostOf(query.server) as Host
  return decide(query.decision, {
    server: copyServer(server),
    message: message as PeerMessage,
    senderLog: copyServer((world.hostOf(message.from) as Host).server).log,
    settings: world.settings,
    now: simulationTimeToHostClock(clock, world.now),
  })
}

/** Such a reply can commit nothing, so an author who asks for the next commit decision does not mean it. */
const confirmsOnlyCommittedEntries = ({ kind, server, message }: Decision): boolean =>
  kind === 'commit' &&
  message.kind === 'AppendEntriesReply' &&
  message.lastNewEntryIndex <= server.commitIndex

function choosePausePosition(
  { sentAt }: InFlightMessage,
  earliest: StoredPosition,
  until: DecisionQuestion['until'],
): StoredPosition {
  const at = micros(until.at - Math.floor(REMAINING_WAY * (until.at - sentAt)))
  if (at === until.at) return { at, skip: until.skip - 1 }
  return at > earliest.at ? afterEventsAt(at) : earliest
}
