// Writes the "Not checked" section of a trace's report. The checker skips a rule wherever the trace lacks evidence that
// the rule needs, such as the servers' logs or a message's term. For each kind of missing evidence, this section lists
// the skipped rules and says how to supply the evidence: by logging more, or with a mapping.

import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { UncheckedRules } from '../checks/finding.ts'
import type { MissingEvidence } from '../checks/rules/evidence.ts'
import type { MissingField } from '../normalize/missing-fields.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import { TRACE_RULE_TEXT } from './findings/findings.ts'

/** The `rules` that were skipped at some `lines` of the trace because one kind of evidence was `missing`. */
export interface ReportedUncheckedRules extends UncheckedRules {
  /** The first of those lines, or 0 if there is none. */
  readonly line: number
  /** What is missing. `sentence` adds the names of the rules. */
  readonly reason: string
  readonly sentence: string
  /** What to add to the trace. */
  readonly hint: string
  /** Whether the user can supply a message field or state field that is missing altogether. Such items come first. */
  readonly isEssential: boolean
}

/** Explains what a trace lacks, with the essential fields first. */
export function describeUncheckedRules(
  trace: ParsedTrace,
  items: readonly UncheckedRules[],
): ReportedUncheckedRules[] {
  return items
    .map((item) => describeItem(trace, item))
    .sort((a, b) => Number(b.isEssential) - Number(a.isEssential))
}

/** Lists the quoted names of rules. */
export const formatRuleNames = (rules: UncheckedRules['rules']): string =>
  formatList(rules.map((rule) => t('“{name}”', { name: TRACE_RULE_TEXT[rule].name })))

/** The message fields, by their names in Figure 2, that supply each kind of evidence. */
const MESSAGE_FIELDS: { readonly [Missing in MissingEvidence]?: readonly MissingField['meaning'][] } = {
  messageTerm: ['term'],
  entryId: ['prevLogIndex', 'prevLogTerm', 'lastLogIndex', 'lastLogTerm'],
  entries: ['entries'],
  leaderCommit: ['leaderCommit'],
  accepted: ['success', 'voteGranted'],
}

function describeItem(trace: ParsedTrace, unchecked: UncheckedRules): ReportedUncheckedRules {
  const { missing, rules, lines } = unchecked
  const { reason, advice } = MISSING_EVIDENCE_TEXT[missing]
  const absentFields = trace.missingFields.filter(({ meaning }) => MESSAGE_FIELDS[missing]?.includes(meaning))
  // Users decide what a trace in Whitewater's own format records. With other formats, they can only add more servers.
  const isFixable = trace.format === 'native' || missing === 'otherServers'
  const hint = isFixable
    ? (suggestMapping(absentFields) ?? advice)
    : t('This format does not record that information, but Whitewater’s own trace format does.')
  const names = formatRuleNames(rules)
  const sentence = names === '' ? reason : joinSentences(reason, t('Not checked: {rules}.', { rules: names }))
  const lacksMessageField = absentFields.length > 0
  const isEssential = isFixable && (lacksMessageField || lacksStateThroughout(trace, missing))
  return { ...unchecked, line: lines[0] ?? 0, reason, sentence, hint, isEssential }
}

/**
 * Whether the missing evidence is a field of the servers' state that no line shows. A trace without any state does not
 * count, because it records only messages on purpose.
 */
function lacksStateThroughout({ events }: ParsedTrace, missing: MissingEvidence): boolean {
  const field = (['term', 'vote', 'role', 'commit', 'log'] as const).find((name) => name === missing)
  if (field === undefined || events.some(({ after }) => after[field] !== null)) return false
  return events.some(({ statedFields }) => statedFields.length > 0)
}

/** Suggests which of the program's fields to map to the missing ones, or returns `null` if it has no suggestion. */
function suggestMapping(fields: readonly MissingField[]): string | null {
  const names = [...new Set(fields.flatMap(({ candidates }) => candidates))]
  if (names.length === 0) return null
  const list = formatList(
    names.map((name) => t('“{name}”', { name })),
    'disjunction',
  )
  if (fields.some(({ candidates }) => candidates.length > 1))
    return t('Your name for it may be {names}. Map the right field under “fields”.', { names: list })
  const pairs = fields.flatMap(({ meaning, candidates }) => candidates.map((name) => [name, meaning]))
  return t(
    /* id: traceSuggestedMapping */ 'Your name for it may be {names}. If so, use this mapping: {mapping}',
    {
      names: list,
      mapping: JSON.stringify({ fields: Object.fromEntries(pairs) }),
    },
  )
}

/** What a trace lacks, and how to add it. */
interface MissingEvidenceText {
  readonly reason: string
  readonly advice: string
}

const missingState = (name: string, field: string): MissingEvidenceText => ({
  reason: t('The trace does not record {name}.', { name }),
  advice: t('Add “{field}” to each line on which the value changes.', { field }),
})
const missingMessageField = (...names: string[]): MissingEvidenceText => ({
  reason: t('Some messages have no recognizable {field}.', { field: formatList(names, 'disjunction') }),
  advice: t('Add the field to “msg”, or map your own field name to it under “fields”.'),
})

const MISSING_EVIDENCE_TEXT: Readonly<Record<MissingEvidence, MissingEvidenceText>> = {
  term: missingState('currentTerm', 'term'),
  vote: {
    reason: t('The trace does not record {name}.', { name: 'votedFor' }),
    advice: t('Add a “vote” field that uses the same server names as “node”.'),
  },
  role: {
    reason: t('The trace does not show a recognizable role.'),
    advice: t('Add a “role” field, or map your role names under “roles”.'),
  },
  commit: missingState('commitIndex', 'commit'),
  log: {
    reason: t('The trace does not show the log.'),
    advice: t('Add a “log” field, and also a “snap” field if your servers take snapshots.'),
  },
  peer: {
    reason: t('Some messages do not name their sender or recipient.'),
    advice: t('Add a “peer” field to every “send” and “recv” line.'),
  },
  messageTerm: missingMessageField('term'),
  entryId: missingMessageField('prevLogIndex', 'lastLogIndex'),
  entries: {
    reason: t('Some entries, or their terms, are not recognizable.'),
    advice: t(
      'Give each entry a nonzero “term”, and under “fields”, map the field that holds the list of entries.',
    ),
  },
  leaderCommit: missingMessageField('leaderCommit'),
  accepted: {
    reason: t('The outcome of some requests is unknown.'),
    advice: t(
      'Add a “reply” field, or map the reply’s outcome field to success or voteGranted under “fields”.',
    ),
  },
  isAfterHandling: {
    reason: t('The lines show the state from before each message was handled.'),
    advice: t('Write each line after the state has changed.'),
  },
  previousLine: {
    reason: t(
      'The state before some lines is unknown, because lines are missing or the trace begins mid-run.',
    ),
    advice: t(
      'Begin with a “start” line for each server, and write a line on every return path of every handler.',
    ),
  },
  messageType: {
    reason: t('Some messages are missing or were not understood.'),
    advice: t('Record every RPC, and map your RPC names under “types”.'),
  },
  members: {
    reason: t('The voters are unknown or are changing.'),
    advice: t('Add a “members” field to each line on which the configuration changes.'),
  },
  otherServers: {
    reason: t('Some servers’ votes or logs are not in the trace.'),
    advice: t('Include the lines from every server. Use --merge if they are in several files.'),
  },
  applies: {
    reason: t('The trace has no “apply” lines, though entries were committed.'),
    advice: t(
      'Add these lines. If your program already has code to write them, then the program never applied an entry.',
    ),
  },
  order: {
    reason: t('The order of lines from different servers is unknown.'),
    advice: t('Add a “t” field to every line.'),
  },
  timestamps: {
    reason: t('The heartbeat interval cannot be measured.'),
    advice: t('Add a “t” field to every line.'),
  },
  heartbeats: {
    reason: t('Too few heartbeats arrived within one term to measure their interval.'),
    advice: t(
      'Either the trace leaves heartbeats out, or leaders send them too rarely to keep followers from timing out.',
    ),
  },
}
