import type { Micros } from '../../core/base/ids.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { EventTrigger, SimulationObserver } from '../../core/simulation/trace.ts'

/** Records the facts of the most recent event. */
export class LastEventRecorder implements SimulationObserver {
  facts: Fact[] = []

  event(_index: number, _at: Micros, _cause: number, _what: EventTrigger): void {
    this.facts = []
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
  }

  sent(): void {}
  ended(): void {}
  redirected(): void {}
}
