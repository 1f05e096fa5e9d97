import { type Micros, type ServerId, serverId } from '#core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '#core/base/random.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  ALL_INTERVENTION_KINDS,
  buildIntervention,
  createSiteFieldFactories,
} from '#core/simulation/testing/observed-run.ts'
import { buildRandomEdit } from '#core/simulation/testing/random-edit.ts'
import type { Frame } from '../../protocol/protocol.ts'

/** A deterministic random number generator for randomized tests. */
export class SeededTestRandom {
  private readonly seed: number
  private n = 0

  constructor(seed: number) {
    this.seed = seed
  }

  below(limit: number): number {
    return randomUint32(this.seed, RandomPurpose.ClientChoice, 99, this.n++) % limit
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T
  }
}

const slow = { latencyMin: 1 as Micros, latencyMax: 3000 as Micros, loss: 0 }

/** Returns a random intervention that the UI could offer at `frame`. */
export function pickRandomIntervention(random: SeededTestRandom, frame: Frame): Intervention {
  const kind = random.pick(ALL_INTERVENTION_KINDS)
  const { inFlightMessages, clients } = frame
  const servers = serversFor(kind, random, frame)
  const members = [[], servers.slice(0, 1)]
  // Prefer messages to paused or crashed servers, which have more edge cases.
  const away = inFlightMessages.filter(({ id: { to } }) =>
    frame.servers.some(({ id, state }) => id === to && state !== 'up'),
  )
  const open = clients.flatMap(({ id, pending }) => pending.map(({ serial }) => ({ id, serial })))
  const operation = open.length === 0 ? undefined : random.pick(open)
  const act = buildIntervention(kind, {
    server: () => servers.shift(),
    anyServer: () => random.pick([null, ...servers]),
    servers: () => members.shift(),
    survivors: () => servers.slice(0, 2),
    groups: () => [servers.slice(0, 1 + random.below(servers.length))],
    client: () => operation?.id,
    serial: () => operation?.serial,
    command: () => ({ kind: 'Put', key: 'x', value: `${random.below(100)}` }),
    message: () =>
      inFlightMessages.length === 0 ? undefined : random.pick(away.length > 0 ? away : inFlightMessages).id,
    time: () => (1 + random.below(30_000)) as Micros,
    clockRate: () => random.pick([500, 777, 1000, 1333, 3000]),
    entryCount: () => random.pick([1, 3]),
    stallDuration: () => random.pick([0, 200_000]) as Micros,
    diskLatency: () => random.pick([null, 5000 as Micros]),
    storage: () => random.pick(['vote', 'disk']),
    settings: () => ({ clientRate: 1 + random.below(30), loss: random.below(200_000) }),
    linkSettings: () => random.pick([null, { ...slow, duplicate: 100_000, reorder: 100_000 }]),
    ...createSiteFieldFactories(random.pick(frame.servers).id, random.below(1000), random.below(1000)),
    edit(editKind) {
      const { id: server, currentTerm, lastIndex } = random.pick(frame.servers)
      const [peer, flight] = [random.pick(servers), inFlightMessages[0]]
      return buildRandomEdit(editKind, {
        server,
        peer,
        currentTerm,
        lastIndex,
        flight,
        choice: random.below(1e6),
      })
    },
  })
  return act ?? { kind: 'Heal' }
}

/** Returns all server ids, starting with a suitable target, such as a crashed server for a restart. */
function serversFor(kind: Intervention['kind'], random: SeededTestRandom, { servers }: Frame): ServerId[] {
  const wanted = kind === 'Restart' ? 'down' : kind === 'Resume' ? 'paused' : null
  const fit = servers.filter(({ state }) => state === wanted)
  const first = random.pick(fit.length > 0 ? fit : servers).id
  return servers.map((_, i) => serverId(((first - 1 + i) % servers.length) + 1))
}
