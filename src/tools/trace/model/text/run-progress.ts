import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { TraceEvent } from '../events/event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import type { RunProgress, Straggler } from '../progress/progress.ts'
import { createTraceFormatter, type TraceFormatter } from './findings/formatter.ts'
import { describeWait, STALL_TEXT } from './findings/stalls.ts'

/** Whether a cluster was making progress when its run ended. */
export interface ReportedProgress<Note = LineNote> {
  /** The run's number in the trace, counting from 1. */
  readonly run: number
  /** `partial` means that a majority was making progress, but another running server was not. */
  readonly status: 'progressing' | 'partial' | 'stalled' | 'unknown'
  readonly sentence: string
  /** Notes on where progress stopped: one for a `stalled` cluster, or one for each lagging server if `partial`. */
  readonly since: readonly Note[]
  /** What each server did last. */
  readonly lastActions: readonly (Note & { readonly node: string })[]
}

/** A sentence about a 1-based line of the trace. */
export interface LineNote {
  readonly line: number
  readonly sentence: string
}

const MAX_EARLIER_RUNS = 3

/** Describes the end of a trace's last run, preceded by the first few earlier runs that ended in a lasting stall. */
export function describeProgress(
  { names, conventions }: Pick<ParsedTrace, 'names' | 'conventions'>,
  runs: readonly RunProgress[],
): ReportedProgress[] {
  const format = createTraceFormatter(names, conventions)
  const numbered = runs.map((progress, i) => ({ progress, run: i + 1 }))
  const stalledRuns = numbered
    .slice(0, -1)
    .filter(({ progress }) => progress.status === 'stalled' && progress.stall.isLasting)
  return [...stalledRuns.slice(0, MAX_EARLIER_RUNS), ...numbered.slice(-1)].map(({ progress, run }) => {
    const { status, sentence, since } = describeStatus(progress, format)
    return {
      run,
      status,
      sentence:
        runs.length > 1
          ? t('Run {run} of {count}: {text}', { run, count: runs.length, text: sentence })
          : sentence,
      since,
      lastActions: progress.lastEvents.map((event) => ({
        line: event.line,
        node: names[event.node] ?? '',
        sentence: joinSentences(describeAction(event, format), describeRole(event, format)),
      })),
    }
  })
}

function describeStatus(
  progress: RunProgress,
  format: TraceFormatter,
): Pick<ReportedProgress, 'status' | 'sentence' | 'since'> {
  if (progress.status === 'unknown') {
    // The check must know who the voters are, and which messages a majority of them received in which order.
    const sentence = t(
      'Progress was not checked. That needs the voters, and the messages that a majority of them received, in order.',
    )
    return { status: 'unknown', sentence, since: [] }
  }
  if (progress.status === 'stalled') {
    const { symptom, since: stallStart, wait, isLasting, mayBeIntended } = progress.stall
    const sentence = joinSentences(
      t(/* id: traceStalled */ 'The cluster was not making progress at the end.'),
      isLasting ? '' : t('The trace ends too soon to tell whether it would have recovered.'),
    )
    const { sentence: observation, hint = '' } = STALL_TEXT[symptom]
    // The hint says what to inspect in the program. It normally appears among the report's warnings. A stall
    // that the user's test may have caused on purpose is not listed there, so its hint goes here.
    const onset = joinSentences(observation, describeWait(wait.micros), mayBeIntended ? hint : '')
    return { status: 'stalled', sentence, since: [{ line: stallStart.event.line, sentence: onset }] }
  }
  // Only `crash` lines show when a run ended. Without them, it may have gone on with every server blocked.
  const { leader, commitIndex, showsEnd, stragglers } = progress
  return {
    status: stragglers.length > 0 ? 'partial' : 'progressing',
    sentence: joinSentences(
      t('The cluster was making progress at the end: its leader, {server}, was in contact with a majority.', {
        server: format.server(leader),
      }),
      commitIndex > 0
        ? t('Entries were committed through index {index}.', { index: format.index(commitIndex) })
        : '',
      showsEnd ? '' : t('A deadlock that silenced all servers after their last lines would not show.'),
    ),
    since: stragglers.map((straggler) => ({
      line: straggler.since.event.line,
      sentence: describeStraggler(straggler, format),
    })),
  }
}

/** Describes a server that was not making progress although the cluster was. */
function describeStraggler({ node, symptom }: Straggler, format: TraceFormatter): string {
  const values = { server: format.server(node) }
  switch (symptom) {
    case 'silent':
      return t(
        '{server} fell silent here. It was stopped, is blocked, or has no election timer running.',
        values,
      )
    case 'silentOrCutOff':
      return t('{server} fell silent here. It was stopped, is blocked, or was cut off.', values)
    case 'noLeader':
      return t(
        'From here on, no leader’s request reached {server}. Either it was cut off, or none was sent.',
        values,
      )
    case 'behind':
      return t('From here on, {server}’s commitIndex stood still, behind the cluster’s.', values)
    case 'unapplied':
      return t('From here on, {server} had a committed entry that it did not apply.', values)
  }
}

function describeAction({ node, kind, peer, message, index }: TraceEvent, format: TraceFormatter): string {
  const server = format.server(node)
  const rpc = {
    server,
    peer: format.server(peer),
    message: message?.kind === 'Other' ? message.name : format.message(message?.kind),
  }
  switch (kind) {
    case 'start':
      return t('{server} started.', { server })
    case 'crash':
      return t('{server} was stopped.', { server })
    case 'timeout':
      return t('{server} timed out.', { server })
    case 'send':
      return t('{server} sent its {message} to {peer}.', rpc)
    case 'recv':
      return t('{server} received {peer}’s {message}.', rpc)
    case 'propose':
      return t('{server} appended a command.', { server })
    case 'apply':
      return t('{server} was applying entry {index}.', {
        server,
        index: index === null ? '?' : format.index(index),
      })
    case 'state':
      return t('{server} recorded its state.', { server })
  }
}

function describeRole({ after: { role, term } }: TraceEvent, format: TraceFormatter): string {
  if (role === null || term === null) return ''
  return t(
    'It was {role, select, leader {the leader} candidate {a candidate} follower {a follower} other {a pre-candidate}} in term {term}.',
    { role, term: format.term(term) },
  )
}
