// Every sentence of a summary. Each is a claim: an ID, which selects an oracle in `testing`, and raw values. A claim in
// a panel is about that panel's part of the run. "Reach" means over working links, between running servers.

import { formatCommandList, MAX_LISTED_COMMANDS } from '#content/narration/command-list.ts'
import { formatClaimParts } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { formatLinkList, type Links } from '#content/narration/link-list.ts'
import { describeMessageKind } from '#content/narration/message-phrases.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { describeSafetyViolation, SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import {
  formatCommandInSentence,
  formatPartitionGroups,
  formatSentenceParts,
  formatVoteTallies,
  type SentencePart,
  tSentence,
} from '#content/narration/sentence.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { formatNodeName, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import type { BugId } from '#core/bugs/bugs.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { formatList, joinSentences, removeSpacesWithinChinese } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { type ClientCommand, type CommandResult, isKeyValueCommand } from '#core/raft/model/commands.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { formatCommandResult } from '#core/raft/model/format-result.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { BUG_TEXT } from '#core/scenario/bugs/text.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

export type SummaryClaimId = keyof typeof SENTENCES
export type SummaryClaimValues<Id extends SummaryClaimId> =
  Parameters<(typeof SENTENCES)[Id]> extends [infer Values] ? Values : unknown

export type SummaryClaim = {
  [Id in SummaryClaimId]: { readonly id: Id } & SummaryClaimValues<Id>
}[SummaryClaimId]

/** Translates a claim. Its strong parts are what a reader must not miss. */
export const formatSummaryClaim = (claim: SummaryClaim): SentencePart[] =>
  SENTENCES[claim.id](claim as never).map((part) => ({ ...part, text: removeSpacesWithinChinese(part.text) }))

/** Translates claims into one text without emphasis. */
export const formatSummaryText = (claims: readonly SummaryClaim[]): string =>
  joinSentences(...claims.map((claim) => formatSentenceParts(formatSummaryClaim(claim))))

/** An entry in a sentence. With `isAmbiguous`, the sentence leaves out another with the same label. */
export interface NamedEntry extends LogEntry {
  readonly isAmbiguous: boolean
}

/** One of a client's operations. With `isRepeat`, the user's previous equal command has no result. */
export interface NamedCommand {
  readonly client: NodeId
  readonly serial: number
  readonly command: ClientCommand
  readonly isRepeat: boolean
}

type Server = { readonly server: ServerId }
type Servers = { readonly servers: readonly ServerId[] }
type InTerm = { readonly term: Term }
/** The servers whose votes the winner counted, apart from itself. */
type Victory = Server & InTerm & { readonly voters: readonly ServerId[] }
type Entries = { readonly entries: readonly NamedEntry[] }
type Commands = { readonly commands: readonly NamedCommand[] }
type Count = { readonly count: number }

/** Like `formatCommandList`, but counts equal commands only if all are equal. Otherwise their order would be lost. */
function formatInOrder(commands: Parameters<typeof formatCommandList>[0]): string {
  if (commands.length > MAX_LISTED_COMMANDS) return formatCommandList(commands)
  const names = commands.map((command) => formatCommandList([command]))
  return new Set(names).size === 1 ? formatCommandList(commands) : formatList(names)
}

function formatEntries(entries: readonly NamedEntry[], startsSentence = false): string {
  // A shortened list has its count in parentheses, so its ends go without theirs.
  const isShortened = entries.length > MAX_LISTED_COMMANDS
  return formatInOrder(
    entries.map(({ command, index, term, isAmbiguous }, i) => {
      if (isKeyValueCommand(command))
        return { command, index, term, isAmbiguous: isAmbiguous && !isShortened }
      if (command.kind !== 'Configuration') return t('“{command}”', { command: formatEntryPayload(command) })
      return startsSentence && i === 0
        ? t('Configuration entry {index}', { index })
        : t('configuration entry {index}', { index })
    }),
  )
}

const nameServer = ({ server }: Server) => ({ server: formatNodeName(server) })
const nameServers = ({ servers }: Servers) => ({ servers: formatNodeList(servers), count: servers.length })
const nameVictory = (victory: Victory) => ({
  ...nameServer(victory),
  term: victory.term,
  voters: formatNodeList(victory.voters),
  voterCount: victory.voters.length,
})
const nameEntries = ({ entries }: Entries) => ({
  entries: formatEntries(entries),
  subject: formatEntries(entries, true),
  // Commands that are all equal are named once, as in "x←1 (twice)".
  length:
    entries.length > MAX_LISTED_COMMANDS
      ? entries.length
      : new Set(entries.map((entry) => formatEntries([entry]))).size,
})
const nameCommands = ({ commands }: Commands) => ({
  commands: formatInOrder(
    commands.map(({ command, isRepeat }) =>
      isRepeat ? t('{command} (sent again)', { command: formatCommandInSentence(command) }) : command,
    ),
  ),
  length: commands.length,
})

const HEADINGS = {
  /** It has the highest term of all that lead at some time in the part. */
  leads: (values: Server & InTerm) =>
    tSentence('{server} leads term {term}', { ...nameServer(values), term: values.term }),
  /** The lowest and the highest term that has a leader at some time in a merged part. */
  spansTerms: (values: { readonly firstTerm: Term; readonly lastTerm: Term }) =>
    tSentence('Terms {firstTerm} to {lastTerm}', { firstTerm: values.firstTerm, lastTerm: values.lastTerm }),
  /** The term's vote is split in the part, and nobody wins an election in the part. */
  isSplit: ({ term }: InTerm) => tSentence('Term {term} is split', { term }),
  /** Somebody campaigns or asks for pre-votes, and nobody wins an election in the part. */
  nobodyWins: ({ isLast }: { readonly isLast: boolean }) =>
    isLast ? tSentence('No winner yet') : tSentence('Nobody wins'),
  /** Nobody is leader at any time in the part. */
  noLeader: () => tSentence('No leader'),
}

const ELECTIONS = {
  wins: (victory: Victory) =>
    tSentence(
      '{server} wins term {term} {voterCount, plural, =0 {with its own vote} one {once {voters} has voted for it} other {once {voters} have voted for it}}.',
      nameVictory(victory),
    ),
  winsTerm: (values: Server & InTerm) =>
    tSentence('{server} wins term {term}.', { ...nameServer(values), term: values.term }),
  /** The `servers` refuse it in that term, because of its log. */
  winsDespiteRefusal: (values: Victory & Servers) =>
    tSentence(
      '{servers} {count, plural, one {has a newer log and refuses} other {have newer logs and refuse}}, but {voters} {voterCount, plural, one {votes} other {vote}} for {server}.',
      { ...nameVictory(values), ...nameServers(values) },
    ),
  /** When each of the `servers` votes for it, the voter's last entry is of an earlier term, and is not in its log. */
  winsByLastTerm: (values: Server & InTerm & Servers) =>
    tSentence('{server} wins, since its log ends in a later term.', nameServer(values)),
  /** These are all of the many victories in the part, apart from the one that the heading names. */
  leadEarlier: ({ leaders }: { readonly leaders: readonly (Server & InTerm)[] }) =>
    tSentence('{servers} {count, plural, one {leads} other {lead}} {termCount} terms.', {
      ...nameServers({ servers: [...new Set(leaders.map(({ server }) => server))].sort((a, b) => a - b) }),
      termCount: leaders.length,
    }),
  /** The `servers` refuse it a vote or pre-vote because of its log. If given, they all have `entry` and it has not. */
  refusedForLog: (values: Server & Servers & { readonly entry: NamedEntry | null }) => {
    const names = { ...nameServer(values), ...nameServers(values) }
    return values.entry === null
      ? tSentence(
          '{servers} {count, plural, one {refuses} other {refuse}} {server}, whose log is behind.',
          names,
        )
      : tSentence(
          '{servers} {count, plural, one {refuses} other {refuse}} {server}, whose log lacks {entry}.',
          {
            ...names,
            entry: formatEntries([values.entry]),
          },
        )
  },
  /** The `servers` refuse it a vote or pre-vote, because they lead or have heard from a leader lately. */
  refusedForLeader: (values: Server & Servers) =>
    tSentence(
      '{servers} {count, plural, one {still has a leader, and refuses} other {still have a leader, and refuse}} to vote for {server}.',
      { ...nameServer(values), ...nameServers(values) },
    ),
  /** The `servers` refuse it in `term`, because they have voted for a third server. */
  refusedForVote: (values: Server & Servers & InTerm) =>
    tSentence(
      '{servers} {count, plural, one {has already voted in term {term}, and refuses} other {have already voted in term {term}, and refuse}} {server}.',
      { ...nameServer(values), ...nameServers(values), term: values.term },
    ),
  splitVote: (values: InTerm & { readonly tallies: readonly { candidate: ServerId; votes: number }[] }) =>
    tSentence('{servers} split the votes of term {term}, {tallies}, so none has a majority.', {
      term: values.term,
      servers: formatNodeList(values.tallies.map(({ candidate }) => candidate)),
      tallies: formatVoteTallies(values.tallies),
    }),
  /**
   * Each of the `servers` campaigns in a term that has no winner in the summary and no `splitVote` sentence, and `term`
   * is the highest. With `isCutOff`, none of them could reach a majority when it began such a campaign. With
   * `isLast`, nobody wins an election afterward in the summary.
   */
  campaignInVain: (
    values: Servers & InTerm & Readonly<Record<'isRepeated' | 'isCutOff' | 'isLast', boolean>>,
  ) =>
    tSentence(
      '{servers} {count, plural, one {campaigns} other {campaign}} {isRepeated, select, true {up to} other {in}} term {term}, {isCutOff, select, true {out of reach of a majority} other {{isLast, select, true {without a win so far} other {without winning}}}}.',
      {
        ...nameServers(values),
        term: values.term,
        isRepeated: values.isRepeated,
        isCutOff: values.isCutOff,
        isLast: values.isLast,
      },
    ),
  /** Each asks for pre-votes in the part, and does not become a candidate in it. */
  preVoteInVain: (values: Servers) =>
    tSentence(
      '{servers} {count, plural, one {asks for pre-votes, but starts} other {ask for pre-votes, but start}} no election.',
      nameServers(values),
    ),
  /** A leader adopts `term` from a message of `sender`. */
  stepsDownForTerm: (values: Server & InTerm & { readonly sender: ServerId }) =>
    tSentence('{server} sees term {term} from {sender} and steps down.', {
      ...nameServer(values),
      term: values.term,
      sender: formatNodeName(values.sender),
    }),
  stepsDownAlone: (values: Server) =>
    tSentence('{server} hears from no majority, and steps down.', nameServer(values)),
  stepsDownRemoved: (values: Server) =>
    tSentence('{server} is no longer a voter, and steps down.', nameServer(values)),
  /** The `target` starts an election because of its TimeoutNow. */
  handsOver: (values: Server & { readonly target: ServerId }) =>
    tSentence('{server} tells {target} to take over.', {
      ...nameServer(values),
      target: formatNodeName(values.target),
    }),
}

const WRITES = {
  /**
   * The leader `server` has appended the entries, which are not committed by the part's end. `servers` are all the
   * others that have had them by then, and together they are no majority.
   */
  reachesMinority: (values: Server & Servers & Entries & { readonly isUnderWay: boolean }) => {
    const names = { ...nameServer(values), ...nameServers(values), ...nameEntries(values) }
    // With `isUnderWay`, that server still leads, and either can reach a majority or the summary ends here.
    return values.isUnderWay
      ? tSentence(
          'So far, {server}’s {entries} {length, plural, one {has} other {have}} reached {count, plural, =0 {no follower} other {only {servers}}}.',
          names,
        )
      : tSentence(
          '{server}’s {entries} {length, plural, one {reaches} other {reach}} {count, plural, =0 {no follower} other {only {servers}}}.',
          names,
        )
  },
  /** A majority has had each entry by the part's end, when it is not committed. */
  reachesMajority: (values: Entries & { readonly isHeld: boolean }) =>
    // With `isHeld`, a leader of a later term has counted that majority (§5.4.2).
    values.isHeld
      ? tSentence(
          '{subject} {length, plural, one {reaches a majority, but <b>is not committed</b>: it is} other {reach a majority, but <b>are not committed</b>: they are}} from an earlier term.',
          nameEntries(values),
        )
      : tSentence(
          '{subject} {length, plural, one {reaches a majority, but is} other {reach a majority, but are}} not committed.',
          nameEntries(values),
        ),
  /** The entries are appended or copied in the part, and are not committed by its end. */
  uncommitted: (values: Entries) =>
    tSentence('{subject} {length, plural, one {is} other {are}} not committed.', nameEntries(values)),
  /** The entries are first committed in the part. */
  committed: (values: Entries) =>
    tSentence('{subject} {length, plural, one {is} other {are}} committed.', nameEntries(values)),
  /** Likewise, by this server. */
  committedBy: (values: Server & Entries) =>
    tSentence('{server} commits {entries}.', { ...nameServer(values), ...nameEntries(values) }),
  /** Likewise, and `servers` are all that have had them by the part's end. */
  committedOn: (values: Entries & Servers) =>
    tSentence('{subject} {length, plural, one {is} other {are}} committed, with copies on {servers}.', {
      ...nameEntries(values),
      ...nameServers(values),
    }),
  /** Likewise, and the `earlier` entries of older terms are first committed in the same event as one of them. */
  committedWith: (values: Entries & { readonly earlier: readonly NamedEntry[] }) =>
    tSentence(
      '{subject} {length, plural, one {is committed, and with it} other {are committed, and with them}} {earlier}.',
      { ...nameEntries(values), earlier: formatEntries(values.earlier) },
    ),
  /** The last configuration that is first committed in the part, if it is not a joint one. */
  membersChange: (values: Servers & { readonly learners: readonly ServerId[] }) =>
    tSentence(
      'The {count, plural, one {only voter is} other {voters are}} now {servers}{learnerCount, plural, =0 {} one {, with the learner {learners}} other {, with the learners {learners}}}.',
      {
        ...nameServers(values),
        learners: formatNodeList(values.learners),
        learnerCount: values.learners.length,
      },
    ),
  /** Likewise, if it is a joint one, from the voters `servers` to `next`. */
  jointConsensus: (values: Servers & { readonly next: readonly ServerId[] }) =>
    tSentence('Joint consensus is committed: decisions need a majority of {servers}, and one of {next}.', {
      servers: formatNodeList(values.servers),
      next: formatNodeList(values.next),
    }),
  /** A leader's request removes each entry from the logs of exactly these `servers`, or of some if none are given. */
  erased: (values: Entries & Servers) =>
    tSentence(
      '{count, plural, =0 {<b>Copies of {entries} are erased.</b>} other {<b>{subject} {length, plural, one {is} other {are}} erased</b> on {servers}.}}',
      { ...nameEntries(values), ...nameServers(values) },
    ),
  /** Likewise, but by a crash, a disk's failure, an edit or a forced configuration. */
  lost: (values: Entries & Servers) =>
    tSentence(
      '{count, plural, =0 {<b>Copies of {entries} are lost.</b>} one {<b>{servers} loses {entries}.</b>} other {<b>{servers} lose {entries}.</b>}}',
      { ...nameEntries(values), ...nameServers(values) },
    ),
  /** Each of the `servers` gets at least one of the entries, which were committed before the part, into its log. */
  catchUp: (values: Entries & Servers) =>
    tSentence('{servers} {count, plural, one {catches} other {catch}} up on {entries}.', {
      ...nameEntries(values),
      ...nameServers(values),
    }),
  installSnapshot: (values: Servers) =>
    tSentence(
      '{servers} {count, plural, one {catches} other {catch}} up from the leader’s snapshot.',
      nameServers(values),
    ),
  takeSnapshot: (values: Servers) =>
    tSentence(
      '{servers} {count, plural, one {takes a snapshot} other {take snapshots}}.',
      nameServers(values),
    ),
  /** One request is committed in a second entry. With a session, that entry is skipped. */
  committedAgain: (values: { readonly command: ClientCommand; readonly hasSession: boolean }) =>
    tSentence(
      '{hasSession, select, true {A repeat of {command} is committed, but its session skips it.} other {A repeat of {command} is committed, so <b>it runs again</b>.}}',
      { command: formatCommandInSentence(values.command), hasSession: values.hasSession },
    ),
  /** A client gets this answer from the server. */
  answers: (
    values: Server & {
      readonly command: ClientCommand
      readonly result: CommandResult
      readonly isStale: boolean
    },
  ) =>
    tSentence(
      '{server} answers {command} with “{result}”{isStale, select, true {, <b>which is stale</b>} other {}}.',
      {
        ...nameServer(values),
        command: formatCommandInSentence(values.command),
        result: formatCommandResult(values.command, values.result),
        isStale: values.isStale,
      },
    ),
}

const FAULTS = {
  crash: (values: Servers) =>
    tSentence('{servers} {count, plural, one {crashes} other {crash}}.', nameServers(values)),
  restart: (values: Servers) =>
    tSentence('{servers} {count, plural, one {restarts} other {restart}}.', nameServers(values)),
  pause: (values: Servers) =>
    tSentence('{servers} {count, plural, one {is} other {are}} paused.', nameServers(values)),
  resume: (values: Servers) =>
    tSentence('{servers} {count, plural, one {resumes} other {resume}}.', nameServers(values)),
  /** A change of the links leaves these sides. With `isRearranged`, links were cut before. */
  partition: ({ sides, isRearranged }: { readonly sides: Sides; readonly isRearranged: boolean }) => {
    const groups = formatPartitionGroups(sides)
    if (isRearranged) return tSentence('The sides are now {groups}.', { groups })
    const [smaller = []] = sides.toSorted((a, b) => a.length - b.length)
    return sides.length === 2 && smaller.length !== sides.flat().length / 2
      ? tSentence(
          '{servers} {count, plural, one {is} other {are}} cut off.',
          nameServers({ servers: smaller }),
        )
      : tSentence('The network splits: {groups}.', { groups })
  },
  /** A change of the links leaves exactly these cut, and no new partition. With `isRearranged`, likewise. */
  cutLinks: ({ links, isRearranged }: { readonly links: Links; readonly isRearranged: boolean }) =>
    isRearranged
      ? tSentence('The network is now cut only at {links}.', { links: formatLinkList(links) })
      : tSentence('The network is cut at {links}.', { links: formatLinkList(links) }),
  /** A change of the links leaves none cut. */
  heal: () => tSentence('The network heals.'),
  /** The user drops `count` messages of this kind from one sender. */
  drop: (
    values: Count & { readonly message: MessageKind; readonly from: NodeId; readonly to: readonly NodeId[] },
  ) =>
    tSentence('{recipients} {count, plural, one {misses} other {miss}} {message}.', {
      message: describeMessageKind(values.message, values.from),
      recipients: formatNodeList(values.to),
      count: values.to.length,
    }),
  /** Any other fault, and the end of a run that cannot go on, in the words of its caption. */
  reports: ({ fact }: { readonly fact: Fact }) =>
    formatClaimParts(listFactClaims(fact).statement).map(({ text }): SentencePart => ({ text })),
  makesMistake: (values: Server & { readonly bug: BugId }) =>
    tSentence('{server} makes the mistake “{bug}”.', {
      ...nameServer(values),
      bug: BUG_TEXT[values.bug].label,
    }),
  /** The violation is detected in the part's last event. */
  violates: ({ violation }: { readonly violation: SafetyViolation }) =>
    tSentence('<b>{property} is violated.</b>', { property: SAFETY_PROPERTY_TEXT[violation.kind].name }),
}

/** These are about the state at the part's end, or about the part as a whole. */
const STATES = {
  /** It is running as leader, although a later term has had a leader. */
  stillActsAsLeader: (values: Server & InTerm & { readonly isCutOff: boolean }) =>
    // With `isCutOff`, it cannot reach a majority.
    tSentence(
      '{server} still acts as leader of term {term}{isCutOff, select, true {, without a majority} other {}}.',
      { ...nameServer(values), term: values.term, isCutOff: values.isCutOff },
    ),
  /** It is running as leader. */
  lacksMajority: (values: Server) =>
    tSentence('{server} still leads, but cannot reach a majority.', nameServer(values)),
  /** No running server can reach a majority of the voters that it knows. */
  noMajority: () => tSentence('No majority is left in contact.'),
  /** The running leader has these committed entries of earlier terms, above its commitIndex. */
  awaitsOwnEntry: (values: Server & InTerm & Entries) =>
    tSentence('{server} applies {entries} once an entry of term {term} is committed.', {
      ...nameServer(values),
      ...nameEntries(values),
      term: values.term,
    }),
  noLogChanges: () => tSentence('No log changes.'),
  /** The panel's picture is the state with which the run begins, as far as the logs go. */
  startsWithLogs: () => tSentence('The run starts with these logs.'),
  /** At least this many of the part's faults and repairs have no sentence. */
  omitsFaults: ({ count }: Count) =>
    tSentence(
      '({count, plural, one {# more fault or repair is} other {# more faults and repairs are}} not shown.)',
      {
        count,
      },
    ),
  /** The panel stands for this many that the summary would have without a limit. */
  merges: ({ count }: Count) => tSentence('({count} parts are merged here.)', { count }),
}

/** These are about the whole summary. A write is *acknowledged* once its client has heard that it succeeded. */
const OUTCOMES = {
  /** These initial settings differ from those of basic Raft. */
  hasSettings: ({ settings }: { readonly settings: Partial<Settings> }) =>
    tSentence('Settings: {settings}.', { settings: describeSettingsChange(settings) }),
  /** The first violation of its property, out of `count`. */
  wasViolated: ({ violation, count }: Count & { readonly violation: SafetyViolation }) =>
    tSentence('<b>{property} is violated{count, plural, one {} other { # times}}.</b> {details}', {
      property: SAFETY_PROPERTY_TEXT[violation.kind].name,
      count,
      details: describeSafetyViolation(violation)[0],
    }),
  /** They are acknowledged and committed, in a run that Raft's guarantees cover. */
  areSafe: (values: Commands) =>
    tSentence(
      '<b>{commands} {length, plural, one {was} other {were}} acknowledged, and cannot be lost</b> while the disks keep their data.',
      nameCommands(values),
    ),
  /** They are acknowledged, in a run that the guarantees do not cover. */
  areAcknowledged: (values: Commands) =>
    tSentence(
      '{commands} {length, plural, one {was} other {were}} acknowledged, but Raft’s guarantees do not cover this run.',
      nameCommands(values),
    ),
  /** They are acknowledged. No log or snapshot has them, or else the running leader of the highest term does not. */
  areBroken: (values: Commands & { readonly isNowhere: boolean }) =>
    tSentence(
      '<b>{commands} {length, plural, one {was} other {were}} acknowledged, but {length, plural, one {is} other {are}} {isNowhere, select, true {in no log} other {not in the leader’s log}}.</b>',
      { ...nameCommands(values), isNowhere: values.isNowhere },
    ),
  /** These writes have no result, and a committed entry. */
  areCommittedUnanswered: (values: Commands) =>
    tSentence(
      '{commands} {length, plural, one {is} other {are}} committed, but {length, plural, one {has} other {have}} not been acknowledged.',
      nameCommands(values),
    ),
  /** These writes have no result. They have had entries, which the committed log all rules out. */
  areDoomed: (values: Commands) =>
    tSentence(
      '{commands} {length, plural, one {was not acknowledged, and its entry} other {were not acknowledged, and their entries}} <b>can never be committed</b>.',
      nameCommands(values),
    ),
  /** These writes have no result, and no committed entry. */
  areOpen: (values: Commands) =>
    tSentence(
      '{commands} {length, plural, one {is} other {are}} neither committed nor acknowledged.',
      nameCommands(values),
    ),
  /** These commands are not writes, and have no result. */
  areUnanswered: (values: Commands) =>
    tSentence('The client has no reply to {commands}.', nameCommands(values)),
  noWrites: () => tSentence('No client has sent a write.'),
}

/** The wording of each claim, by its ID. */
export const SENTENCES = { ...HEADINGS, ...ELECTIONS, ...WRITES, ...FAULTS, ...STATES, ...OUTCOMES }
