import { sanitizeDisplayName } from '../base/visible.ts'
import { t } from '../i18n/translate.ts'
import {
  type InitialServerState,
  type Intervention,
  listReferencedSites,
  listServersAddedBy,
  type ScriptItem,
} from '../simulation/model/script.ts'
import type { SiteLayout } from '../simulation/model/topology.ts'
import {
  formatValidationIssue,
  type ValidationIssue,
  validateFields,
  withErrorLocation,
} from './encoding/codec.ts'
import { interventionCodec } from './intervention-codec.ts'
import { countScenarioServers, type Scenario } from './scenario.ts'
import { SCENARIO_FIELD_CODECS } from './scenario-codec.ts'
import { describeRemovedBug, upgradeScenario } from './upgrade.ts'

/** A valid scenario, or an error message to show to the user. */
export type ScenarioValidationResult =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly sentence: string }

/** Validates untrusted data as a scenario. All external input must pass this check before it is simulated. */
export function validateScenario(input: unknown): ScenarioValidationResult {
  const value = upgradeScenario(input)
  const removed = describeRemovedBug(value)
  if (removed !== null) return { ok: false, sentence: removed }
  const found = validateFields(value, SCENARIO_FIELD_CODECS, Object.keys(SCENARIO_FIELD_CODECS))
  if (found !== null) return { ok: false, sentence: formatValidationIssue(found) }
  const scenario = value as Scenario
  const problem = findScenarioInconsistency(scenario)
  if (problem !== null) return { ok: false, sentence: problem }
  // Sanitize the name rather than rejecting the whole scenario over it.
  return { ok: true, scenario: { ...scenario, name: sanitizeDisplayName(scenario.name) } }
}

/**
 * Checks that a scenario's fields agree with each other. Returns a user-facing error message, or `null` if
 * they do.
 */
export function findScenarioInconsistency(scenario: Scenario): string | null {
  const found = locateInconsistency(scenario)
  if (found === null) return null
  return found.location === undefined ? found.sentence : withErrorLocation(found.location, found.sentence)
}

/**
 * Returns what `validateScenario` would report, or `null`, with its place as a path instead of in the words of a
 * scenario file. It is for formats that have other names for the fields.
 */
export function findScenarioIssue(scenario: Scenario): ValidationIssue | null {
  const issue = validateFields(scenario, SCENARIO_FIELD_CODECS, Object.keys(SCENARIO_FIELD_CODECS))
  if (issue !== null) return issue
  const found = locateInconsistency(scenario)
  return found && { path: found.path, describe: () => found.sentence }
}

interface Inconsistency {
  readonly path: ValidationIssue['path']
  /** Names the place in a scenario file, unless the sentence does. */
  readonly location?: string
  readonly sentence: string
}

function locateInconsistency(scenario: Scenario): Inconsistency | null {
  const { servers, initial, script, view, steps } = scenario
  const problem = (initial && checkInitialState(initial, servers)) ?? checkScript(script, servers)
  if (problem !== null) return problem
  const count = countScenarioServers(scenario)
  const selected = checkServersExist(SCENARIO_FIELD_CODECS.view.referencedServers(view), count)
  if (selected !== null) return { path: ['view'], location: 'view.selection', sentence: selected }
  const highlighted = checkServersExist(SCENARIO_FIELD_CODECS.steps.referencedServers(steps), count)
  return highlighted === null ? null : { path: ['steps'], location: 'steps', sentence: highlighted }
}

function checkInitialState(initial: readonly InitialServerState[], servers: number): Inconsistency | null {
  if (initial.length !== servers) {
    const sentence = t(
      'The "initial" field describes {count, plural, one {# server} other {# servers}}, but the cluster has {servers}.',
      { count: initial.length, servers },
    )
    return { path: ['initial'], sentence }
  }
  for (const [i, server] of initial.entries()) {
    const sentence = checkInitialServer(server, servers)
    if (sentence !== null)
      return {
        path: ['initial', i],
        location: t('Initial state of {server}', { server: `S${i + 1}` }),
        sentence,
      }
  }
  const names = initial.map(({ name }, i) => name ?? `S${i + 1}`)
  const duplicate = names.find((name, i) => names.indexOf(name) !== i)
  const sentence =
    duplicate === undefined
      ? (checkLatestTerm(initial) ?? checkLogMatching(initial) ?? checkVolatileState(initial))
      : t('{server} is listed twice.', { server: duplicate })
  return sentence === null ? null : { path: ['initial'], sentence }
}

/** Checks the initial leader and commit indexes. Returns an error message or `null`. */
function checkVolatileState(initial: readonly InitialServerState[]): string | null {
  if (initial.filter(({ isLeader }) => isLeader).length > 1)
    return t('Only one server can start as the leader.')
  if (initial.some(({ isLeader, isDown }) => isLeader && isDown))
    return t('A server that is down cannot start as the leader.')
  const isMajority = (holds: (other: InitialServerState) => boolean) =>
    initial.filter(holds).length > initial.length / 2
  for (const [i, { currentTerm, votedFor, log, commitIndex, isLeader }] of initial.entries()) {
    const couldHaveVoted = (other: InitialServerState) =>
      other.currentTerm > currentTerm || (other.currentTerm === currentTerm && other.votedFor === i + 1)
    if (isLeader && (votedFor !== i + 1 || !isMajority(couldHaveVoted)))
      return t('{server} cannot start as the leader unless it has votes from a majority, including itself.', {
        server: `S${i + 1}`,
      })
    if (commitIndex === undefined) continue
    const term = log[commitIndex - 1]?.term
    if (term === undefined || !isMajority((other) => other.log[commitIndex - 1]?.term === term))
      return t(
        '{server} cannot start with commitIndex {commitIndex} unless the entry at that index is in its own log and on a majority of the servers.',
        { server: `S${i + 1}`, commitIndex },
      )
  }
  return null
}

/**
 * Checks that a majority of servers have reached the newest term in the initial logs.
 * Otherwise that term could not have had a leader (§5.2). Returns an error message or `null`.
 */
function checkLatestTerm(initial: readonly InitialServerState[]): string | null {
  const latest = Math.max(0, ...initial.flatMap(({ log }) => log.map(({ term }) => term)))
  const reached = initial.filter(({ currentTerm }) => currentTerm >= latest).length
  if (reached > initial.length / 2) return null
  return t(
    'Only {reached} of {servers} servers have reached term {term}, but a log has an entry from that term. That term’s leader would have needed the votes of a majority.',
    { reached, servers: initial.length, term: latest },
  )
}

function checkInitialServer(
  { currentTerm, votedFor, log }: InitialServerState,
  servers: number,
): string | null {
  if (votedFor !== null && votedFor > servers) return checkServersExist([votedFor], servers)
  if (votedFor !== null && currentTerm === 0) return t('There are no votes in term 0.')
  let last = 0
  for (const [i, { term }] of log.entries()) {
    if (term < last)
      return t(
        'Entry {index} has term {term}, which is lower than the previous entry’s term, {previousTerm}.',
        {
          index: i + 1,
          term,
          previousTerm: last,
        },
      )
    if (term > currentTerm)
      return t('Entry {index} has term {term}, which is higher than currentTerm {currentTerm}.', {
        index: i + 1,
        term,
        currentTerm,
      })
    last = term
  }
  return null
}

/**
 * Returns an error message if the initial logs violate the Log Matching Property (§5.3), otherwise `null`. By
 * induction it is enough to compare each entry and the term before it.
 */
function checkLogMatching(initial: readonly InitialServerState[]): string | null {
  const seen = new Map<string, { readonly entry: string; readonly server: number }>()
  for (const [s, { log }] of initial.entries()) {
    let before = 0
    for (const [i, { term, command }] of log.entries()) {
      const entry = `${before} ${JSON.stringify(Object.entries(command).sort())}`
      const key = `${i + 1} ${term}`
      const other = seen.get(key)
      if (other === undefined) seen.set(key, { entry, server: s + 1 })
      else if (other.entry !== entry)
        return t(
          /* id: initialLogsMismatch */ 'The initial logs of {first} and {second} both have an entry from term {term} at index {index}, so they must match up to that index (Log Matching, §5.3).',
          { first: `S${other.server}`, second: `S${s + 1}`, term, index: i + 1 },
        )
      before = term
    }
  }
  return null
}

function checkScript(script: readonly ScriptItem[], servers: number): Inconsistency | null {
  let last = 0
  let known = servers
  const sites = script.flatMap(({ act }) =>
    act.kind === 'SetSites' ? act.sites.map(({ name }) => name) : [],
  )
  for (const [i, { at, act }] of script.entries()) {
    // A membership change can add servers.
    known = Math.max(known, ...listServersAddedBy(act))
    const problem =
      at < last
        ? t('This line’s time is earlier than the previous line’s.')
        : (checkIntervention(act, known) ?? checkSiteNames(act, sites))
    if (problem !== null)
      return {
        path: ['script', i],
        location: t('Script line {number}', { number: i + 1 }),
        sentence: problem,
      }
    last = at
  }
  return null
}

function checkIntervention(intervention: Intervention, servers: number): string | null {
  if (intervention.kind === 'ChangeMembers' && intervention.add.length + intervention.remove.length === 0)
    return t('This line does not add or remove any server.')
  const layoutProblem = intervention.kind === 'SetSites' ? checkSiteLayout(intervention) : null
  if (layoutProblem !== null) return layoutProblem
  if (intervention.kind === 'ForceConfiguration' && intervention.survivors.length === 0)
    return t('A forced configuration needs at least one survivor.')
  const named = interventionCodec.referencedServers(intervention)
  const duplicate = named.find((id, i) => named.indexOf(id) !== i)
  return duplicate === undefined
    ? checkServersExist(named, servers)
    : t('{server} is listed twice.', { server: `S${duplicate}` })
}

function checkSiteLayout({ sites, latencies }: SiteLayout): string | null {
  const names = sites.map(({ name }) => name)
  const duplicate = names.find((name, i) => names.indexOf(name) !== i)
  if (duplicate !== undefined) return t('Two sites are named “{name}”.', { name: duplicate })
  if (latencies.length !== names.length || latencies.some((row) => row.length !== names.length))
    return t('The "latencies" field must have one row and one column for each site ({count} in total).', {
      count: names.length,
    })
  for (const [i, row] of latencies.entries()) {
    const j = row.findIndex((latency, other) => latency !== latencies[other]?.[i])
    if (j >= 0)
      return t('The latency between {site} and {other} must be the same in both directions.', {
        site: names[i] ?? '',
        other: names[j] ?? '',
      })
  }
  return null
}

/** Catches a misspelled site. A script whose `SetSites` was edited out stays valid; its site actions do nothing. */
function checkSiteNames(intervention: Intervention, sites: readonly string[]): string | null {
  const unknown = listReferencedSites(intervention).find((site) => !sites.includes(site))
  return unknown === undefined || sites.length === 0
    ? null
    : t('There is no site named “{name}”.', { name: unknown })
}

function checkServersExist(named: readonly number[], servers: number): string | null {
  const found = named.find((id) => id > servers)
  return found === undefined
    ? null
    : t(/* id: noSuchServer */ 'There is no {server} in a cluster of {servers}.', {
        server: `S${found}`,
        servers,
      })
}
