import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'

import type { Intervention } from '#core/simulation/model/script.ts'
import { type Change, listSides } from './history.ts'
import { haveSameItems, listStepsOfEach, type Oracles, type Part } from './part.ts'
import type { Step } from './replay.ts'

/** The oracles for sentences about faults, repairs, mistakes and violations. */
export const FAULT_ORACLES = {
  crash: ({ servers }, part) => listStepsOfEach(servers, listProcessChanges('crash', part)),
  restart: ({ servers }, part) => listStepsOfEach(servers, listProcessChanges('restart', part)),
  pause: ({ servers }, part) => listStepsOfEach(servers, listProcessChanges('pause', part)),
  resume: ({ servers }, part) => listStepsOfEach(servers, listProcessChanges('resume', part)),
  partition: ({ sides, isRearranged }, part) =>
    listCutChanges(isRearranged, part).filter(
      (step) => sides.length > 0 && haveSameItems(sides.map(formatSide), listSides(step).map(formatSide)),
    ),
  cutLinks: ({ links, isRearranged }, part) =>
    listCutChanges(isRearranged, part).filter(
      (step) =>
        links.length > 0 &&
        !isNewPartition(step, part) &&
        haveSameItems(links.map(String), step.cuts.map(String)),
    ),
  heal: (_, part) => listLinkChanges(part).filter(({ cuts }) => cuts.length === 0),
  drop({ count, message, from, to }, part) {
    const drops = part.steps.flatMap((step) =>
      step.facts.flatMap((fact) =>
        fact.kind === 'MessageLost' &&
        fact.why === 'Dropped' &&
        fact.message === message &&
        fact.from === from
          ? { step, to: fact.to }
          : [],
      ),
    )
    const named = drops.filter((drop) => to.includes(drop.to))
    return (
      count >= to.length &&
      named.length >= count &&
      haveSameItems([...new Set(named.map((drop) => drop.to))], to) &&
      named.map(({ step }) => step)
    )
  },
  reports: ({ fact }, part) => part.steps.filter(({ facts }) => facts.some((other) => dequal(fact, other))),
  makesMistake: ({ server, bug }, part) =>
    part.steps.filter(({ facts }) =>
      facts.some((fact) => fact.kind === 'BugTriggered' && fact.server === server && fact.bug === bug),
    ),
  violates: ({ violation }, { end }) => end.violations.some((other) => dequal(other, violation)) && [end],
} satisfies Partial<Oracles>

const formatSide = (side: readonly ServerId[]): string => side.toSorted().join('+')

/** Several links that change at one time are one change, which may start from any of these states. */
const listStatesBefore = ({ at, eventCount }: Step, { run }: Part): Step[] =>
  run.steps.slice(0, eventCount).filter((_, i) => run.steps[i + 1]?.at === at)

const isNewPartition = (step: Step, part: Part): boolean =>
  listSides(step).length > 0 && !dequal(listSides(step), listSides(listStatesBefore(step, part)[0] as Step))

const listCutChanges = (isRearranged: boolean, part: Part): Step[] =>
  listLinkChanges(part).filter((step) =>
    listStatesBefore(step, part).some(({ cuts }) => isRearranged === cuts.length > 0),
  )

export const getAct = ({ trigger }: Step): Intervention | null =>
  trigger?.kind === 'Act' ? trigger.item.act : null

const PROCESS_CHANGES = {
  crash: ({ before, after }: Change) => before.state !== 'down' && after.state === 'down',
  restart: ({ before, after }: Change) => before.state === 'down' && after.state !== 'down',
  pause: ({ before, after }: Change) => before.state === 'up' && after.state === 'paused',
  resume: ({ before, after }: Change) => before.state === 'paused' && after.state === 'up',
}

export const listProcessChanges = (kind: keyof typeof PROCESS_CHANGES, part: Part): Change[] =>
  part.within(part.run.changes).filter(PROCESS_CHANGES[kind])

export const listLinkChanges = ({ steps, run }: Part): Step[] =>
  steps.filter(({ cuts, eventCount }) => !dequal(cuts, run.steps[eventCount - 1]?.cuts))

/** Whether an intervention changes anything. A change of settings at time 0 is a part of the setup. */
export const hasEffect = (step: Step): boolean =>
  !step.facts.some(({ kind }) => kind === 'NothingToDo') &&
  !(getAct(step)?.kind === 'Change' && step.at === 0)
