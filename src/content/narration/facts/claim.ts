// A caption is made of claims: sentences that keep their ID and their values as data until they are shown.
// `caption-properties.test.ts` picks an oracle by the ID and checks the values, so the wording is free to change.

import type { QuorumCount } from '#analysis/queries/cluster.ts'
import { formatNodeName, type LogIndex, type Micros, type NodeId } from '#core/base/ids.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { formatList, removeSpacesWithinChinese } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand, CommandResult } from '#core/raft/model/commands.ts'
import { formatCommandResult } from '#core/raft/model/format-command.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { getMessageProperty, type MessageField } from '#core/simulation/model/edit.ts'
import type { MissingCommittedEntries } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { formatCommandList } from '../command-list.ts'
import { describeLostWrite } from '../forced-configuration.ts'
import { formatLinkList } from '../link-list.ts'
import { describeMessageKind } from '../messages.ts'
import type { OpeningClaimId } from '../opening.ts'
import { describeQuorumCount, describeRunningVoterShortage } from '../quorum.ts'
import { formatRepairs } from '../repairs.ts'
import {
  describeDuration,
  formatCommandInSentence,
  formatEntryRange,
  formatNodeList,
  formatPartitionGroups,
  formatSentenceParts,
  type SentencePart,
  tSentence,
} from '../sentence.ts'
import { describeLinkSettings, describeSettingsChange, formatClockRate } from '../settings.ts'
import { formatSiteLatency } from '../sites.ts'
import type { EventClaimId, ReportClaimId } from './claim-ids.ts'
import { STAGE_MESSAGES, type StageClaimId } from './stage-claims.ts'
import { STATE_MESSAGES, type StateClaimId } from './state-claims.ts'

/** One sentence of a caption, before it is translated. */
export interface Claim {
  /** Names what the sentence asserts, and so its oracle. `null` for a remark, which is not checked. */
  readonly id: ClaimId | null
  /** The English message, in which `<b>…</b>` marks what happened. */
  readonly message: string
  readonly values: ClaimValues
}

/** Each kind of ID has a table of oracles, whose type requires one for every ID. */
export type ClaimId = EventClaimId | ReportClaimId | StageClaimId | StateClaimId | OpeningClaimId

/**
 * Declares a sentence about an event: `claim('voted', '{server} votes for {candidate}.', { server, candidate })`.
 * @param id Sentences that assert the same thing share an ID. Add a new one to `claim-ids.ts`.
 * @param values Raw values, such as server IDs. A placeholder's name decides how its value is printed.
 */
export const claim = (
  id: EventClaimId | ReportClaimId,
  message: string,
  values: ClaimValues = {},
): Claim => ({
  id,
  message,
  values,
})

/** Returns a sentence about the state. `values` must include those of its placeholders, and whoever it calls "it". */
export const stateClaim = (id: StateClaimId, values: ClaimValues = {}): Claim => ({
  id,
  message: STATE_MESSAGES[id],
  values,
})

/** Returns a sentence about a stage of a command or a repair. `values` are as for `stateClaim`. */
export const stageClaim = (id: StageClaimId, values: ClaimValues): Claim => ({
  id,
  message: STAGE_MESSAGES[id],
  values,
})

/** Declares a sentence that asserts nothing about the run, such as an invitation or a general truth about Raft. */
export const remark = (message: string): Claim => ({ id: null, message, values: {} })

/** Translates a claim and fills in its values. */
export function formatClaimParts({ message, values }: Claim): SentencePart[] {
  const formats: Readonly<Record<string, ((value: never) => string | number) | undefined>> = VALUE_FORMATS
  const printed = Object.entries(values).map(([name, value]) => [
    name,
    formats[name]?.(value as never) ?? value,
  ])
  return tSentence(message, Object.fromEntries(printed)).map((part) => ({
    ...part,
    text: removeSpacesWithinChinese(part.text),
  }))
}

/** Translates a claim to text without emphasis. */
export const formatClaim = (sentence: Claim): string => formatSentenceParts(formatClaimParts(sentence))

/** How many members are running. `serverCount` includes the servers that are not members. */
type RunningMembers = QuorumCount & { readonly serverCount: number }

/** Formats a duration from the settings, which is usually a whole number of milliseconds. */
const formatSetDuration = (micros: number): string => `${micros / 1000} ms`

/** How each placeholder that is not a plain number is printed. Durations are in microseconds. */
const VALUE_FORMATS = {
  server: formatNodeName,
  client: formatNodeName,
  candidate: formatNodeName,
  voter: formatNodeName,
  leader: formatNodeName,
  follower: formatNodeName,
  learner: formatNodeName,
  target: formatNodeName,
  peer: formatNodeName,
  other: formatNodeName,
  sender: formatNodeName,
  recipient: formatNodeName,
  servers: formatNodeList,
  peers: formatNodeList,
  voters: formatNodeList,
  newVoters: formatNodeList,
  learners: formatNodeList,
  followers: formatNodeList,
  laggingFollowers: formatNodeList,
  faultyServers: formatNodeList,
  term: displayTerm,
  oldTerm: displayTerm,
  staleTerm: displayTerm,
  currentTerm: displayTerm,
  entryTerm: displayTerm,
  leaderTerm: displayTerm,
  candidateTerm: displayTerm,
  index: displayIndex,
  first: displayIndex,
  last: displayIndex,
  lastIndex: displayIndex,
  lastApplied: displayIndex,
  groups: formatPartitionGroups,
  cutLinks: formatLinkList,
  restoredLinks: formatLinkList,
  repairs: formatRepairs,
  site: translateStoredName,
  otherSite: translateStoredName,
  sites: (names: readonly string[]) => formatList(names.map((name) => translateStoredName(name))),
  members: (running: RunningMembers) => describeQuorumCount(running, running.serverCount),
  shortage: (running: RunningMembers) => describeRunningVoterShortage(running, running.serverCount),
  state: (state: 'down' | 'paused') => state,
  duration: describeDuration,
  delay: formatSetDuration,
  timeout: formatSetDuration,
  longestTimeout: formatSetDuration,
  latency: (latency: number) => formatSiteLatency(latency as Micros),
  reverseLatency: (latency: number) => formatSiteLatency(latency as Micros),
  rate: formatClockRate,
  entries: ({ first, last }: { first: number; last: number }) =>
    formatEntryRange(first as LogIndex, last as LogIndex),
  contents: ({
    first,
    last,
    commands,
  }: {
    first: number
    last: number
    commands: readonly ClientCommand[]
  }) =>
    commands.length > 0 ? formatCommandList(commands) : formatEntryRange(first as LogIndex, last as LogIndex),
  log: (count: number) =>
    count === 0
      ? t('an empty log')
      : t('a log of {count, plural, one {# entry} other {# entries}}', { count }),
  message: ({ kind, from }: { kind: MessageKind; from: NodeId }) => describeMessageKind(kind, from),
  // An imported trace has only the text of a command.
  command: (command: ClientCommand | string) =>
    typeof command === 'string' ? command : formatCommandInSentence(command),
  commands: formatCommandList,
  tallies: (tallies: readonly { votes: number }[]) =>
    tallies
      .map(({ votes }) => String(votes))
      .reduce((votes, otherVotes) => t('{votes} to {otherVotes}', { votes, otherVotes })),
  result: ({ command, result }: { command: ClientCommand; result: CommandResult }) =>
    formatCommandResult(command, result),
  writes: (writes: MissingCommittedEntries['writes']) => formatList(writes.map(describeLostWrite)),
  // `null` is a link that has gone back to the cluster's settings.
  settings: (settings: Partial<Settings> | null) =>
    settings === null ? describeLinkSettings(null) : describeSettingsChange(settings),
  key: (key: string) => key,
  variable: (name: string) => name,
  field: (name: MessageField | 'entries') => (name === 'entries' ? name : getMessageProperty(name)),
  oldValue: (value: number | boolean) => String(value),
  value: (value: number | boolean) => String(value),
  assertion: (assertion: string) => assertion,
}

type NumberName =
  | ('from' | 'to' | 'length' | 'candidateLength')
  | (
      | 'count'
      | 'votes'
      | 'needed'
      | 'newVotes'
      | 'newNeeded'
      | 'copyCount'
      | 'voterCount'
      | 'learnerCount'
      | 'total'
      | 'limit'
    )
  | ('percent' | 'bytes' | 'received' | 'round' | 'attempt' | 'serial' | 'session')

/** The values that a claim can state, by placeholder name. */
export type ClaimValues = {
  readonly [Name in keyof typeof VALUE_FORMATS]?: Parameters<(typeof VALUE_FORMATS)[Name]>[0]
} & { readonly [Name in NumberName]?: number }
