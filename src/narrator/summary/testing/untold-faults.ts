import { group } from 'd3-array'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { SummaryClaim } from '../sentences.ts'
import { FAULT_ORACLES, getAct, hasEffect, listLinkChanges, listProcessChanges } from './fault-oracles.ts'
import type { Part } from './part.ts'
import type { Step } from './replay.ts'

/** How many of a part's faults and repairs have no sentence. A reader may count them in more than one way. */
export interface UntoldFaults {
  /** Counts only those that a reader would miss, and a change of several links at one time as one. */
  readonly atLeast: number
  readonly atMost: number
}

export function countUntoldFaults(sentences: readonly SummaryClaim[], part: Part): UntoldFaults {
  const processes = countUntoldProcessChanges(sentences, part)
  const linkChanges = listLinkChanges(part)
  const linkSentences = sentences.filter(({ id }) => id === 'partition' || id === 'cutLinks' || id === 'heal')
  const reported = listReportedSteps(sentences, part)
  const others = part.steps.filter((step) => hasEffect(step) && !reported.includes(step))
  const countOthers = (kinds: readonly Intervention['kind'][]) =>
    others.filter((step) => kinds.some((kind) => kind === getAct(step)?.kind)).length
  const untoldLinkTimes = new Set(linkChanges.filter((step) => !reported.includes(step)).map(({ at }) => at))
  return {
    atLeast: processes + Math.max(0, untoldLinkTimes.size - linkSentences.length) + countOthers(NOTABLE),
    atMost: processes + linkChanges.length - linkSentences.length + countOthers([...NOTABLE, ...MINOR]),
  }
}

/** The interventions that need a sentence, besides those that stop or start a process, or change the cut links. */
const NOTABLE: readonly Intervention['kind'][] = [
  'RestartWithout',
  'RestartWithoutTail',
  'SetClock',
  'SetDisk',
  'StallDisk',
  'ForceConfiguration',
  'Change',
  'SetLink',
  'SetVariable',
  'SetLog',
  'SetMessageField',
  'SetMessageEntries',
]

/** The interventions that may pass for faults, but need no sentence. */
const MINOR: readonly Intervention['kind'][] = [
  'Drop',
  'Delay',
  'Duplicate',
  'SetTimer',
  'SetSites',
  'MoveServer',
  'SetSiteLatency',
  'PlaceClient',
]

/** A sentence tells of one change of each of its servers. */
function countUntoldProcessChanges(sentences: readonly SummaryClaim[], part: Part): number {
  let count = 0
  for (const kind of ['crash', 'restart', 'pause', 'resume'] as const) {
    const told = sentences.flatMap((claim) => (claim.id === kind ? claim.servers : []))
    // The sentence about a disk's failure tells of the restart too.
    const changes = listProcessChanges(kind, part).filter(
      ({ step }) => !getAct(step)?.kind.startsWith('RestartWithout'),
    )
    for (const [id, own] of group(changes, ({ after }) => after.id))
      count += Math.max(0, own.length - told.filter((server) => server === id).length)
  }
  return count
}

/** Finds a different step for each reported fact. */
function listReportedSteps(sentences: readonly SummaryClaim[], part: Part): Step[] {
  const steps: Step[] = []
  for (const claim of sentences) {
    const step =
      claim.id === 'reports' && FAULT_ORACLES.reports(claim, part).find((own) => !steps.includes(own))
    if (step) steps.push(step)
  }
  return steps
}
