// Checks that a summary leaves out nothing important.

import { difference, group } from 'd3-array'
import { dequal } from 'dequal'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import { BASIC_CLUSTER_SETTINGS, RAFT_EXTENSION_SETTING_KEYS } from '#core/simulation/model/settings.ts'
import type { SummaryClaim } from '../sentences.ts'
import { MAX_PANELS, type RunSummary, type SummaryPanel } from '../summary.ts'
import { getEntryKey, hasEntry, isByLeader, isSameEntry, type RunHistory } from './history.ts'
import type { Part } from './part.ts'
import type { Replay } from './replay.ts'
import { getInitialSettings, isAcknowledged, isUnansweredWrite } from './state-oracles.ts'

/** Describes what the summary as a whole lacks. */
export const listOmissionsOfSummary = (summary: RunSummary, run: RunHistory): string[] => [
  ...listLayoutProblems(summary, run),
  ...listUnnamedLeaders(summary, run),
  ...listUntoldWrites(summary, run),
  ...listUntoldViolations(summary, run),
  ...listUntoldSettings(summary, run),
]

/** Describes what one panel lacks. */
export const listOmissionsOfPanel = (panel: SummaryPanel, part: Part): string[] => [
  ...listUntoldRemovals(panel, part),
  ...(isSilentMerge(panel, part) ? ['merges parts without saying so'] : []),
]

function listLayoutProblems({ panels }: RunSummary, { steps }: RunHistory): string[] {
  const ends = panels.map(({ to }) => to.eventCount)
  const starts = panels.map(({ from }) => from.eventCount)
  // The end may need a panel besides the violations.
  const limit = Math.max(MAX_PANELS, listFirstViolations(steps).length + 1)
  return [
    dequal([0, ...ends], [...starts, steps.length - 1]) ? [] : 'the parts do not cover the run',
    panels.length <= limit ? [] : 'too many panels',
  ].flat()
}

/** A leader changes a log by appending to its own, or through its requests. */
function listUnnamedLeaders({ panels }: RunSummary, { gains, removals, victories }: RunHistory): string[] {
  // A bug or an edit can give a leader's request a higher term than the one that it won.
  const nameLeader = (id: number, term: number) => {
    const won = victories.findLast(({ after }) => after.id === id && after.term <= term)
    return `S${id} in term ${won?.after.term ?? term}`
  }
  const leaders = [...gains, ...removals].flatMap((change) => {
    const { step, before, after } = change
    const message = step.received?.message
    if (isByLeader(change) && message !== undefined && 'leaderId' in message)
      return nameLeader(message.leaderId, message.term)
    const isAppend = after.role === 'leader' && after.log.length > before.log.length
    return isAppend ? nameLeader(after.id, after.term) : []
  })
  const named = panels
    .flatMap(({ heading, sentences }) => [heading, ...sentences])
    .flatMap(listNamedLeaders)
    .map(({ server, term }) => `S${server} in term ${term}`)
  return [...difference(leaders, named)].map((leader) => `omits the leader ${leader}`)
}

/** A claim's own oracle checks that the leader belongs to the claim's part. */
function listNamedLeaders(claim: SummaryClaim): readonly { server: number; term: number }[] {
  if (claim.id === 'leadEarlier') return claim.leaders
  const isNaming =
    claim.id === 'leads' ||
    claim.id === 'wins' ||
    claim.id === 'winsTerm' ||
    claim.id === 'winsDespiteRefusal' ||
    claim.id === 'winsByLastTerm'
  return isNaming ? [claim] : []
}

function listUntoldWrites({ outcome }: RunSummary, { operations }: RunHistory): string[] {
  const told = outcome.flatMap((claim) => ('commands' in claim ? claim.commands : []))
  const isSentAgain = ({ client, serial, command }: Replay['operations'][number]) =>
    client === MANUAL_CLIENT_ID &&
    operations.some(
      (later) => later.client === client && later.serial > serial && dequal(later.command, command),
    )
  return operations.flatMap((operation) => {
    const { client, serial } = operation
    const count = told.filter((named) => named.client === client && named.serial === serial).length
    if (count > 1) return `gives command ${client}/${serial} two outcomes`
    const isDue = isAcknowledged(operation) || (isUnansweredWrite(operation) && !isSentAgain(operation))
    return isDue && count === 0 ? `omits the outcome of write ${client}/${serial}` : []
  })
}

const listFirstViolations = (steps: RunHistory['steps']) =>
  [
    ...group(
      steps.flatMap(({ violations }) => violations),
      ({ kind }) => kind,
    ).values(),
  ].flatMap((violations) => violations.slice(0, 1))

function listUntoldViolations({ panels, outcome }: RunSummary, { steps, world }: RunHistory): string[] {
  const sentences = panels.flatMap((panel) => panel.sentences)
  const untold = listFirstViolations(steps).flatMap((violation) => {
    const isIn = (claims: readonly SummaryClaim[]) =>
      claims.some((claim) => 'violation' in claim && dequal(claim.violation, violation))
    return isIn(sentences) && isIn(outcome) ? [] : `omits the violation of ${violation.kind}`
  })
  const isHaltTold =
    world.halted === null ||
    [...sentences, ...outcome].some(
      (claim) => claim.id === 'reports' && dequal(claim.fact, world.halted?.fact),
    )
  return isHaltTold ? untold : [...untold, 'omits why the run halts']
}

function listUntoldSettings({ setup }: RunSummary, run: RunHistory): string[] {
  const initial = getInitialSettings(run)
  return RAFT_EXTENSION_SETTING_KEYS.filter((key) => initial[key] !== BASIC_CLUSTER_SETTINGS[key])
    .filter((key) => !setup.some((claim) => claim.id === 'hasSettings' && key in claim.settings))
    .map((key) => `omits the setting ${key}`)
}

function listUntoldRemovals({ sentences }: SummaryPanel, part: Part): string[] {
  const untold = part
    .within(part.run.removals)
    .filter(({ entry }) => isKeyValueWrite(entry.command))
    .filter(
      (removal) =>
        !sentences.some(
          (claim) =>
            claim.id === (isByLeader(removal) ? 'erased' : 'lost') &&
            'entries' in claim &&
            claim.entries.some((entry) => isSameEntry(entry, removal.entry)),
        ),
    )
  return [...new Set(untold.map(({ entry }) => `omits the removal of ${getEntryKey(entry)}`))]
}

/** A panel is due before the campaign of each new leader, unless the logs are as in the panel before. */
function isSilentMerge({ heading, sentences }: SummaryPanel, part: Part): boolean {
  const [, ...laterVictories] = part.within(part.run.victories)
  const hasTwoParts = laterVictories.some((victory) => {
    const campaign = part
      .within(part.run.campaigns)
      .find(({ after }) => after.id === victory.after.id && after.term === victory.after.term)
    // A campaign begins with its pre-vote.
    const servers =
      part.steps.findLast(
        ({ eventCount, servers }) =>
          eventCount < (campaign?.step.eventCount ?? 0) &&
          servers[victory.after.id - 1]?.role !== 'pre-candidate',
      )?.servers ?? []
    return servers.some(({ id, log }) =>
      log.some((entry) => !hasEntry(part.start.servers[id - 1]?.log ?? [], entry)),
    )
  })
  return (hasTwoParts || heading.id === 'spansTerms') && !sentences.some(({ id }) => id === 'merges')
}
