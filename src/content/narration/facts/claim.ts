// Creates claims, and turns them into translated text:
//
//   formatClaim(claim('voted', '{server} votes for {candidate}.', { server: 1, candidate: 2 }))  // "S1 votes for S2."
//
// Keeping a claim as data lets tests check that captions are true without parsing text. `caption-properties.test.ts`
// uses the ID to pick an *oracle*, a function that checks the values against the run, so the wording is free to change.

import type { QuorumCount } from '#analysis/queries/cluster.ts'
import { formatNodeName, type LogIndex, type Micros, type NodeId } from '#core/base/ids.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { formatList, removeSpacesWithinChinese } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand, CommandResult } from '#core/raft/model/commands.ts'
import { formatCommandResult } from '#core/raft/model/format-result.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { Role } from '#core/raft/model/server.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { getMessageProperty, type MessageField } from '#core/simulation/model/edit.ts'
import type { MissingCommittedEntries } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { formatCommandList } from '../command-list.ts'
import { describeLostWrite } from '../forced-configuration.ts'
import { describeLinks, formatLinkList } from '../link-list.ts'
import { describeMessageKind } from '../message-phrases.ts'
import { formatNodeList } from '../node-list.ts'
import type { OpeningClaimId } from '../opening.ts'
import { describeQuorumCount, describeRunningVoterShortage } from '../quorum.ts'
import { formatRemedies } from '../remedies.ts'
import {
  describeDuration,
  formatCommandInSentence,
  formatEntryRange,
  formatPartitionGroups,
  formatSentenceParts,
  formatVoteTallies,
  type SentencePart,
  tSentence,
} from '../sentence.ts'
import { describeLinkSettings, describeSettingsChange, formatClockRate } from '../settings.ts'
import { formatSiteLatency } from '../sites.ts'
import type { AboutClaimId } from './about-claims.ts'
import type { ArgumentClaimId } from './argument-claims.ts'
import type { BeatClaimId } from './beat-claims.ts'
import type { EventClaimId, ReportClaimId } from './claim-ids.ts'
import { STATE_MESSAGES, type StateClaimId } from './state-claims.ts'

/** One sentence about a run, which keeps its ID and its raw values as data until it is translated and shown. */
export interface Claim {
  /** Names what the sentence asserts, and selects the oracle that checks it. `null` for an unchecked `remark`. */
  readonly id: ClaimId | null
  /** The English message in ICU MessageFormat, in which `<b>…</b>` marks what happened. */
  readonly message: string
  readonly values: ClaimValues
}

/** The ID of any claim. The tests have a table of oracles for each of these types, so no ID can go unchecked. */
export type ClaimId =
  EventClaimId | ReportClaimId | BeatClaimId | StateClaimId | OpeningClaimId | ArgumentClaimId | AboutClaimId

/**
 * Declares a sentence about an event: `claim('voted', '{server} votes for {candidate}.', { server, candidate })`.
 * @param id Sentences that assert the same thing share an ID. Add a new one to `claim-ids.ts`.
 * @param message A string literal, so that it can be extracted for translation. An `id:` comment before the literal
 * names this one message, so that tests can refer to it without quoting it.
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

/**
 * Returns a sentence about the cluster's current state, such as "There is no leader."
 * @param values A value for each placeholder. If the sentence calls a server or client "it", include that one too, so
 * that the oracle knows whom to check.
 */
export const stateClaim = (id: StateClaimId, values: ClaimValues = {}): Claim => ({
  id,
  message: STATE_MESSAGES[id],
  values,
})

/** Returns a function like `stateClaim`, for another table of messages. */
export const createClaimFactory =
  <Id extends ClaimId>(messages: Readonly<Record<Id, string>>) =>
  (id: Id, values: ClaimValues): Claim => ({ id, message: messages[id], values })

/** Declares a sentence that asserts nothing about the run, such as an invitation or a general truth about Raft. */
export const remark = (message: string): Claim => ({ id: null, message, values: {} })

/** Translates a claim and fills in its values. Returns the sentence split into bold and plain parts. */
export function formatClaimParts({ message, values }: Claim): SentencePart[] {
  // `ClaimValues` ensures that each value fits the format of its name, but TypeScript loses that link in a loop.
  const formats: Readonly<Record<string, ((value: never) => string | number) | undefined>> = VALUE_FORMATS
  const printedValues = Object.entries(values).map(([name, value]) => [
    name,
    formats[name]?.(value as never) ?? value,
  ])
  return tSentence(message, Object.fromEntries(printedValues)).map((part) => ({
    ...part,
    text: removeSpacesWithinChinese(part.text),
  }))
}

/** Translates a claim to text without emphasis. */
export const formatClaim = (sentence: Claim): string => formatSentenceParts(formatClaimParts(sentence))

/** How many members are running. `serverCount` includes the servers that are not members. */
type RunningMembers = QuorumCount & { readonly serverCount: number }

/** Formats a duration from the settings, which is usually a whole number of milliseconds. */
const formatDurationSetting = (micros: number): string => `${micros / 1000} ms`

/** The log entries from index `first` through `last`. */
interface EntryRange {
  readonly first: number
  readonly last: number
}

const formatEntries = ({ first, last }: EntryRange): string =>
  formatEntryRange(first as LogIndex, last as LogIndex)

type EntryContents = EntryRange & { readonly commands: readonly ClientCommand[] }

/** Names entries by their commands, or by their indexes if `commands` is empty. */
const formatEntryContents = (entries: EntryContents): string =>
  entries.commands.length > 0 ? formatCommandList(entries.commands) : formatEntries(entries)

/**
 * Maps a placeholder's name to the function that prints its value. The function's parameter is also the type that
 * `ClaimValues` requires for that name. Plain numbers need no function, and are listed in `PlainNumberName`.
 */
const VALUE_FORMATS = {
  // Servers and clients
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

  // Terms and log indexes, in the numbering that the user has chosen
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

  // The network and the state of the cluster
  groups: formatPartitionGroups,
  links: describeLinks,
  cutLinks: formatLinkList,
  restoredLinks: formatLinkList,
  remedies: formatRemedies,
  site: translateStoredName,
  otherSite: translateStoredName,
  sites: (names: readonly string[]) => formatList(names.map((name) => translateStoredName(name))),
  members: (running: RunningMembers) => describeQuorumCount(running, running.serverCount),
  shortage: (running: RunningMembers) => describeRunningVoterShortage(running, running.serverCount),
  state: (state: 'down' | 'paused') => state,
  role: (role: Role) => role,

  // Durations, in microseconds, and the speed of a clock
  duration: describeDuration,
  timeLeft: (micros: number) => formatDurationSetting(100 * Math.round(micros / 100)),
  delay: formatDurationSetting,
  timeout: formatDurationSetting,
  latency: (latency: number) => formatSiteLatency(latency as Micros),
  reverseLatency: (latency: number) => formatSiteLatency(latency as Micros),
  rate: formatClockRate,

  // Entries, messages, commands and vote counts
  entries: formatEntries,
  contents: formatEntryContents,
  // One entry, at the start of a sentence
  entry: ({ first, commands }: EntryContents) =>
    commands.length > 0 ? formatCommandList(commands) : t('Entry {index}', { index: displayIndex(first) }),
  log: (count: number) =>
    count === 0
      ? t('an empty log')
      : t('a log of {count, plural, one {# entry} other {# entries}}', { count }),
  message: ({ kind, from }: { kind: MessageKind; from: NodeId }) => describeMessageKind(kind, from),
  // An imported trace has only the text of a command.
  command: (command: ClientCommand | string) =>
    typeof command === 'string' ? command : formatCommandInSentence(command),
  commands: formatCommandList,
  tallies: formatVoteTallies,
  result: ({ command, result }: { command: ClientCommand; result: CommandResult }) =>
    formatCommandResult(command, result),
  writes: (writes: MissingCommittedEntries['writes']) => formatList(writes.map(describeLostWrite)),

  // `null` is a link that has gone back to the cluster's settings.
  settings: (settings: Partial<Settings> | null) =>
    settings === null ? describeLinkSettings(null) : describeSettingsChange(settings),

  // Keys, edited fields and failed assertions, which are not translated
  key: (key: string) => key,
  variable: (name: string) => name,
  field: (name: MessageField | 'entries') => (name === 'entries' ? name : getMessageProperty(name)),
  oldValue: (value: number | boolean) => String(value),
  value: (value: number | boolean | string) => String(value),
  assertion: (assertion: string) => assertion,
}

/** The placeholders whose values are printed as they are. */
type PlainNumberName =
  | 'from'
  | 'to'
  | 'length'
  | 'candidateLength'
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
  | 'percent'
  | 'bytes'
  | 'received'
  | 'round'
  | 'attempt'
  | 'serial'
  | 'session'

/** The values that a claim can state, by placeholder name. */
export type ClaimValues = {
  readonly [Name in keyof typeof VALUE_FORMATS]?: Parameters<(typeof VALUE_FORMATS)[Name]>[0]
} & { readonly [Name in PlainNumberName]?: number } & {
  readonly [Name in 'isSelf' | 'isNowhere' | 'hasEntry' | 'hasSession']?: boolean
}
