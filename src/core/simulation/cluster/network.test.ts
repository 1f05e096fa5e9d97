import { describe, expect, it } from 'vitest'
import { millis, serverId } from '../../base/ids.ts'
import { buildRequestVote } from '../../raft/testing/server-test-bench.ts'
import { BASIC_CLUSTER_SETTINGS, type NetworkLinkSettings } from '../model/settings.ts'
import type { InFlightMessage } from './network.ts'
import { Network } from './network.ts'

const [S1, S2, S3] = [serverId(1), serverId(2), serverId(3)]
const base: NetworkLinkSettings = BASIC_CLUSTER_SETTINGS
const certain = 1_000_000

/** Sends `count` messages from S1 to S2, one each `gap` ms. */
function stream(
  network: Network,
  count: number,
  gap: number,
  settings: NetworkLinkSettings = base,
): InFlightMessage[] {
  return Array.from({ length: count }, (_, i) => {
    return network.send(buildRequestVote({ from: 1, to: 2 }), settings, millis(i * gap), 0).flight
  })
}

describe('latency', () => {
  it('is drawn between its bounds for every message', () => {
    const took = stream(new Network(1), 2000, 50).map((flight) => flight.arrivesAt - flight.sentAt)
    expect(Math.min(...took)).toBeGreaterThanOrEqual(10_000)
    expect(Math.max(...took)).toBeLessThanOrEqual(20_000)
    expect(new Set(took).size).toBeGreaterThan(1500)
  })

  it('a link keeps the order of its messages while reorder is 0', () => {
    const arrivals = stream(new Network(1), 2000, 0.5).map((flight) => flight.arrivesAt)
    expect(arrivals).toEqual([...arrivals].sort((a, b) => a - b))
    expect(new Set(arrivals).size).toBe(arrivals.length)
  })

  it('with reordering, about the configured share of messages is overtaken', () => {
    const flights = stream(new Network(1), 2000, 5, { ...base, reorder: 200_000 })
    const overtaken = flights.filter((flight, i) =>
      flights.slice(i + 1).some((next) => next.arrivesAt < flight.arrivesAt),
    )
    expect(Math.abs(overtaken.length - 400)).toBeLessThan(100)
  })
})

describe('loss and duplication', () => {
  it.each([0, 100_000, 500_000, certain])('loses %i messages per million in transit', (loss) => {
    const lost = stream(new Network(1), 5000, 50, { ...base, loss }).filter(
      (flight) => flight.lossReason === 'Loss',
    )
    expect(Math.abs(lost.length - loss / 200)).toBeLessThan(loss % certain === 0 ? 1 : 150)
    for (const flight of lost) {
      expect(flight.endsAt).toBeGreaterThan(flight.sentAt)
      expect(flight.endsAt).toBeLessThan(flight.arrivesAt)
    }
  })

  it.each([0, 100_000, certain])('duplicates %i messages per million', (duplicate) => {
    const network = new Network(1)
    const sent = Array.from({ length: 2000 }, (_, i) =>
      network.send(buildRequestVote({ from: 1, to: 2 }), { ...base, duplicate }, millis(i * 50), 0),
    )
    const twice = sent.filter((result) => result.duplicate !== null)
    expect(Math.abs(twice.length - duplicate / 500)).toBeLessThan(duplicate % certain === 0 ? 1 : 60)
    for (const { flight, duplicate: copy } of twice) expect(copy?.id).toEqual({ ...flight.id, copy: 1 })
  })
})

describe('per-link settings', () => {
  it('apply to one direction until they are cleared', () => {
    const network = new Network(1)
    network.setLink(S1, S2, { ...base, loss: certain })
    const lost = (from: number, to: number) =>
      network.send(buildRequestVote({ from, to }), base, millis(0), 0).flight.lossReason
    expect([lost(1, 2), lost(2, 1), lost(1, 3)]).toEqual(['Loss', null, null])
    network.setLink(S1, S2, null)
    expect(lost(1, 2)).toBe(null)
  })
})

describe('randomness is keyed by link and sequence number', () => {
  it('traffic on other links changes nothing on this one', () => {
    const alone = stream(new Network(1), 100, 50)
    const busy = new Network(1)
    const among = Array.from({ length: 100 }, (_, i) => {
      busy.send(buildRequestVote({ from: 2, to: 1 }), base, millis(i * 50), 0)
      busy.send(buildRequestVote({ from: 1, to: 3 }), base, millis(i * 50), 0)
      return busy.send(buildRequestVote({ from: 1, to: 2 }), base, millis(i * 50), 0).flight
    })
    expect(among.map(({ id, arrivesAt }) => [id, arrivesAt])).toEqual(
      alone.map(({ id, arrivesAt }) => [id, arrivesAt]),
    )
  })

  it('loss and duplication do not change the latency of other messages', () => {
    const settings = { ...base, loss: 300_000, duplicate: 300_000 }
    const plain = stream(new Network(1), 200, 50).map(({ arrivesAt }) => arrivesAt)
    expect(stream(new Network(1), 200, 50, settings).map(({ arrivesAt }) => arrivesAt)).toEqual(plain)
  })

  it('another seed gives another run', () => {
    const [result, otherResult] = [1, 2].map((seed) =>
      stream(new Network(seed), 20, 50).map(({ arrivesAt }) => arrivesAt),
    )
    expect(result).not.toEqual(otherResult)
  })
})

describe('a copy of a network', () => {
  it('behaves identically and is independent of the original', () => {
    const network = new Network(1)
    stream(network, 10, 50)
    const copy = network.copy()
    network.setCuts(() => true, [S1, S2, S3], millis(500))
    expect([network.isCut(1, 2), copy.isCut(1, 2)]).toEqual([true, false])
    const next = (of: Network) => of.send(buildRequestVote({ from: 2, to: 1 }), base, millis(600), 0).flight
    network.setCuts(() => false, [S1, S2, S3], millis(500))
    expect(next(copy)).toEqual(next(network))
  })
})
