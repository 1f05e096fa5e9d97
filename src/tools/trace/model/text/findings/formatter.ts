// The formatter and the types for the texts that explain a violated rule in the trace checker's report. The checker
// numbers entries and terms from 1, as the paper does. The formatter converts them back, so that the author of a
// program that counts from 0 reads the same numbers in the report as in the trace.

import { formatList } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { TraceFindingDetails, TraceRuleId } from '../../checks/finding.ts'
import type { RecordedEntryId } from '../../events/parsed-line.ts'
import type { TraceConventions } from '../../normalize/conventions.ts'

const MAX_COMMAND_LENGTH = 40

/** Formats servers, indexes and terms the way the traced program writes them. A server is an index into `names`. */
export function createTraceFormatter(
  names: readonly string[],
  { firstIndex, firstCommitIndex, firstTerm }: TraceConventions,
) {
  const server = (node: number | null) => {
    const name = node === null ? undefined : names[node]
    if (name === undefined) return '?'
    return /^\d+$/.test(name) ? `S${name}` : name
  }
  const index = (value: number) => value + firstIndex - 1
  const term = (value: number) => value + firstTerm - 1
  // Term 0 means that the trace does not show the entry's term.
  const entry = (id: RecordedEntryId) =>
    id.term > 0
      ? t('entry {index} from term {term}', { index: index(id.index), term: term(id.term) })
      : t('entry {index}', { index: index(id.index) })
  return {
    server,
    index,
    commitIndex: (value: number) => value + firstCommitIndex - 1,
    term,
    entry,
    servers: (nodes: readonly number[]) =>
      formatList(nodes.map(server)) || tInContext('empty list of servers', 'nobody'),
    entries: (first: number, last: number) =>
      first >= last
        ? t('entry {index}', { index: index(last) })
        : t('entries {first}–{last}', { first: index(first), last: index(last) }),
    message: (kind = '') =>
      kind.endsWith('Reply') ? t('{rpc} reply', { rpc: kind.replace(/Reply$/, '') }) : kind,
    /** Shortens a command, to a part in which it differs from another. */
    command(text = '', other = '') {
      let shared = 0
      while (shared < text.length && text[shared] === other[shared]) shared++
      const rest = shared < MAX_COMMAND_LENGTH - 1 ? text : `…${text.slice(shared - MAX_COMMAND_LENGTH / 2)}`
      return rest.length > MAX_COMMAND_LENGTH ? `${rest.slice(0, MAX_COMMAND_LENGTH - 1)}…` : rest
    },
    describeLogEnd: (name: string, last: RecordedEntryId) =>
      last.index === 0
        ? t('{server}’s log is empty.', { server: name })
        : t('{server}’s log ends with {entry}.', { server: name, entry: entry(last) }),
  }
}

/** The functions that `createTraceFormatter` returns. */
export type TraceFormatter = ReturnType<typeof createTraceFormatter>

/** How a rule is named, and how a violation of it is explained to the program's author. */
interface TraceRuleText<Rule extends TraceRuleId> {
  readonly name: string
  /** The trace field to highlight, if a single one is at fault. A message's fields are capitalized, as in `Term`. */
  readonly field?: string
  /** Which part of the implementation to inspect. It names only causes that the evidence allows. */
  readonly hint: string | ((details: TraceFindingDetails<Rule>) => string)
  /** Added when a violation is only a warning, because a safe variant of Raft would do the same. */
  readonly safeVariant?: string
  /**
   * Returns a sentence about what the server did, and a detail. `server` is the name of the server at fault. The detail
   * gives the evidence or the consequence.
   */
  readonly describe: (
    server: string,
    details: TraceFindingDetails<Rule>,
    format: TraceFormatter,
  ) => readonly [sentence: string, detail: string]
}

/** The text for each rule, by its ID. */
export type TraceRuleTexts = { readonly [Rule in TraceRuleId]: TraceRuleText<Rule> }
