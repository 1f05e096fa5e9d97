import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The report's text for each safety property (Figure 3), by its ID. `other` is the second server involved. */
export const SAFETY_FINDINGS = {
  ElectionSafety: {
    name: t('Election Safety'),
    hint: t(
      'Check how votes are granted and counted, and make sure that a server stops sending messages as leader once it steps down.',
    ),
    describe: (server, { other, term }, format) => [
      t(/* id: traceTwoLeaders */ '{server} and {other} both acted as leader in term {term}.', {
        server,
        other: format.server(other),
        term: format.term(term),
      }),
      t('At most one leader can be elected in a term.'),
    ],
  },
  LeaderAppendOnly: {
    name: t('Leader Append-Only'),
    field: 'log',
    hint: t('Find all code that shortens the log, and check whether a leader can run it.'),
    describe: (server, { first, last }, format) => [
      t('{server} deleted or overwrote {entries} while it was leader.', {
        server,
        entries: format.entries(first, last),
      }),
      t('A leader only appends to its log.'),
    ],
  },
  LogMatching: {
    name: t('Log Matching'),
    field: 'log',
    hint: t(
      'Check how the AppendEntries handler uses prevLogIndex and prevLogTerm, and where it stores entries.',
    ),
    describe: (server, { other, index, term, differsBefore }, format) => {
      const values = { server, other: format.server(other), entry: format.entry({ index, term }) }
      return [
        differsBefore
          ? t(
              '{server} has {entry}, but in {other}’s log that entry was preceded by a different entry.',
              values,
            )
          : t('{server} has {entry}, but in {other}’s log that entry held a different command.', values),
        t(
          'If two logs contain an entry with the same index and term, the logs must be identical up to and including that entry.',
        ),
      ]
    },
  },
  LeaderCompleteness: {
    name: t('Leader Completeness'),
    hint: t(
      'Check how voters compare logs, when the leader advances commitIndex, and whether logs are saved.',
    ),
    describe: (server, { term, index, other }, format) => [
      t(
        /* id: traceLeaderLacksEntry */ '{server} became leader of term {term} without entry {index}, which {other} had committed.',
        {
          server,
          term: format.term(term),
          index: format.index(index),
          other: format.server(other),
        },
      ),
      t('The new leader can overwrite that entry on the other servers.'),
    ],
  },
  StateMachineSafety: {
    name: t('State Machine Safety'),
    hint: t('Check when servers advance commitIndex and how they apply entries.'),
    describe: (server, { other, index, commands, terms }, format) => {
      const values = { server, other: format.server(other), index: format.index(index) }
      return terms === null
        ? [
            t('{server} and {other} applied different commands at index {index}.', values),
            t('{server} applied “{command}”, and {other} applied “{otherCommand}”.', {
              ...values,
              command: format.command(commands[0], commands[1]),
              otherCommand: format.command(commands[1], commands[0]),
            }),
          ]
        : [
            t('{server} and {other} committed different entries at index {index}.', values),
            t('One is from term {term}, and the other from term {otherTerm}.', {
              term: format.term(terms[0]),
              otherTerm: format.term(terms[1]),
            }),
          ]
    },
  },
} satisfies Partial<TraceRuleTexts>
