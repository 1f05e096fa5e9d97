// The text of a cell in the table of link latencies, and the interventions that a new text stands for.

import { dequal } from 'dequal'
import { micros, type ServerId } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  findLinkOverride,
  findOwnLatency,
  formatLatencyRange,
  getInheritedLinkSettings,
  haveSameFaultRates,
  type LatencyRange,
  type LinkSource,
} from '#ui/cluster/selectors/link-latencies.ts'

/** The limits of a link's latency, in µs. */
export const LINK_LATENCY_LIMITS = { min: 100, max: 60_000_000 } as const

/** The latencies of a link from its first end to its second, and back. `null` is the inherited latency. */
export type LinkLatencies = readonly [LatencyRange | null, LatencyRange | null]

/** Formats a link's latencies in ms: `25` or `10–20` for both directions, `25/40` if they differ, or `` if inherited. */
export function formatLinkLatencies(source: LinkSource, a: ServerId, b: ServerId): string {
  const [forward, backward] = [findOwnLatency(source, a, b), findOwnLatency(source, b, a)]
  if (dequal(forward, backward)) return forward === null ? '' : formatLatencyRange(forward)
  return [forward, backward]
    .map((own) => formatLatencyRange(own ?? getInheritedLinkSettings(source, a, b)))
    .join('/')
}

/** Parses the notation of `formatLinkLatencies`. Returns `null` if it is malformed or a latency is out of range. */
export function parseLinkLatencies(text: string): LinkLatencies | null {
  const parts = text.normalize('NFKC').replaceAll('ms', '').split('/')
  const ranges = parts.map((part) => (part.trim() === '' ? null : parseRange(part)))
  const [forward, backward = forward] = ranges
  if (ranges.length > 2 || ranges.includes(undefined)) return null
  return [forward ?? null, backward ?? null]
}

function parseRange(text: string): LatencyRange | undefined {
  const bounds = text.split(/[-–~]/).map((bound) => parseTypedNumber(bound, 1000) ?? 0)
  const [min = 0, max = min] = bounds
  const isValid =
    bounds.length <= 2 && LINK_LATENCY_LIMITS.min <= min && min <= max && max <= LINK_LATENCY_LIMITS.max
  return isValid ? { latencyMin: micros(min), latencyMax: micros(max) } : undefined
}

/** Lists the interventions that give a link these latencies and keep its fault rates, without any that changes nothing. */
export function listLatencyInterventions(
  source: LinkSource,
  [a, b]: readonly [ServerId, ServerId],
  latencies: LinkLatencies,
): Intervention[] {
  return [[a, b] as const, [b, a] as const].flatMap(([from, to], i) => {
    const latency = latencies[i] ?? null
    const own = findLinkOverride(source, from, to)
    const inherited = getInheritedLinkSettings(source, from, to)
    const { latencyMin, latencyMax } = latency ?? inherited
    const changed = { ...(own ?? inherited), latencyMin, latencyMax }
    const settings = latency === null && haveSameFaultRates(changed, inherited) ? null : changed
    return dequal(settings, own) ? [] : { kind: 'SetLink', from, to, settings }
  })
}
