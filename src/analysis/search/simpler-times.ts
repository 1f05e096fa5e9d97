import type { Micros } from '../../core/base/ids.ts'
import type { ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'

/** The granularities to which times are rounded, coarsest first. */
const ROUNDING_MICROS = [10_000, 5_000, 1_000]
/** Gaps up to this length are not shortened. */
const SHORT_GAP_MICROS = 20_000

/** A shrinking pass that reduces the idle time between interventions. */
export function* shortenGaps(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (let i = 0; i < best.script.length; i++) {
    for (const part of [1, 0.5]) {
      const gap = gapBefore(best.script, i)
      if (gap <= SHORT_GAP_MICROS) break
      const by = Math.floor((gap - SHORT_GAP_MICROS / 2) * part)
      const accepted: SimulationConfig | null = yield { ...best, script: shiftedFrom(best.script, i, by) }
      if (accepted !== null) best = accepted
    }
  }
}

/** A shrinking pass that rounds intervention times, first all at once and then one at a time. */
export function* roundScriptTimes(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (const grid of ROUNDING_MICROS) {
    const script = best.script.map((item) => withTime(item, Math.round(item.at / grid) * grid))
    if (script.every((item, i) => isSameTime(item, best.script[i]))) break
    const accepted: SimulationConfig | null = yield { ...best, script }
    if (accepted === null) continue
    best = accepted
    break
  }
  for (let i = 0; i < best.script.length; i++) {
    for (const at of rounderThan(best.script, i)) {
      const script = best.script.map((item, j) => (i === j ? withTime(item, at) : item))
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}

/** Yields nearby, rounder times for item `i` that preserve the order of the script. */
function* rounderThan(script: readonly ScriptItem[], i: number): Generator<number> {
  const item = script[i]
  if (item === undefined) return
  const after = script[i - 1]?.at ?? 0
  const before = script[i + 1]?.at ?? Infinity
  for (const grid of ROUNDING_MICROS) {
    if (item.at % grid === 0 && item.skip === 0) return
    const below = Math.floor(item.at / grid) * grid
    for (const at of [below, below + grid]) if (at >= after && at <= before) yield at
  }
}

const withTime = (item: ScriptItem, at: number): ScriptItem => ({ ...item, at: at as Micros, skip: 0 })

const isSameTime = (a: ScriptItem, b: ScriptItem | undefined): boolean => a.at === b?.at && a.skip === b.skip

const gapBefore = (script: readonly ScriptItem[], i: number): number =>
  (script[i]?.at ?? 0) - (script[i - 1]?.at ?? 0)

const shiftedFrom = (script: readonly ScriptItem[], from: number, by: number): ScriptItem[] =>
  script.map((item, i) => (i < from ? item : withTime(item, item.at - by)))
