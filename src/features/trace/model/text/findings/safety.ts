import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The text of the findings about the safety properties in Figure 3. */
export const SAFETY_FINDINGS = {
  ElectionSafety: {
    name: t('Election Safety'),
    hint: t(
      'Check how votes are granted and counted, and make sure that a server stops sending messages as leader once it steps down.',
    ),
    describe: (server, { other, term }, f) => [
      t(/* id: traceTwoLeaders */ '{server} and {other} both acted as leader in term {term}.', {
        server,
        other: f.server(other),
        term: f.term(term),
      }),
      t('At most one leader can be elected in a term.'),
    ],
  },
  LeaderAppendOnly: {
    name: t('Leader Append-Only'),
    field: 'log',
    hint: t('Find all code that shortens the log, and check whether a leader can run it.'),
    describe: (server, { first, last }, f) => [
      t('{server} deleted or overwrote {entries} while it was leader.', {
        server,
        entries: f.entries(first, last),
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
    describe: (server, { other, index, term, differsBefore }, f) => {
      const values = { server, other: f.server(other), entry: f.entry({ index, term }) }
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
    describe: (server, { term, index, other }, f) => [
      t(
        /* id: traceLeaderLacksEntry */ '{server} became leader of term {term} without entry {index}, which {other} had committed.',
        {
          server,
          term: f.term(term),
          index: f.index(index),
          other: f.server(other),
        },
      ),
      t('The new leader can overwrite that entry on the other servers.'),
    ],
  },
  StateMachineSafety: {
    name: t('State Machine Safety'),
    hint: t('Check when servers advance commitIndex and how they apply entries.'),
    describe: (server, { other, index, commands, terms }, f) => {
      const values = { server, other: f.server(other), index: f.index(index) }
      return terms === null
        ? [
            t('{server} and {other} applied different commands at index {index}.', values),
            t('{server} applied “{command}”, and {other} applied “{otherCommand}”.', {
              ...values,
              command: f.command(commands[0]),
              otherCommand: f.command(commands[1]),
            }),
          ]
        : [
            t('{server} and {other} committed different entries at index {index}.', values),
            t('One is from term {term}, and the other from term {otherTerm}.', {
              term: f.term(terms[0]),
              otherTerm: f.term(terms[1]),
            }),
          ]
    },
  },
} satisfies Partial<TraceRuleTexts>
