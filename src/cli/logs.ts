// `whitewater logs`: gives the log board's answers about a set of logs.

import { type ParseArgsConfig, parseArgs } from 'node:util'
import { getLogBoardNumbering, getServerLabel, type LogBoardState } from '#analysis/logs/board.ts'
import { serverId } from '#core/base/ids.ts'
import { cleanUrlFragment } from '#core/scenario/encoding/clean-fragment.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { analyzeLogBoard, type LogBoardAnalysis } from '#features/log-board/model/analyze.ts'
import { findServersWithEntry, listLogEntryOverwritePlans } from '#features/log-board/model/entry-loss.ts'
import type { LargerCluster } from '#features/log-board/model/larger-cluster.ts'
import {
  findServerByName,
  formatClusterLogs,
  parseClusterLogs,
} from '#features/log-board/model/notation/board-text.ts'
import { decodeClusterLogsFromUrl } from '#features/log-board/model/notation/board-url.ts'
import {
  askWhetherEntryIsSafe,
  describeEarlierEntries,
  describeElectionResultFromLogs,
  describeWhetherEntryIsSafe,
  formatVerdict,
} from '#features/log-board/model/text/answers.ts'
import { describeWhetherLogsCanOccur } from '#features/log-board/model/text/reachability.ts'
import {
  buildScenarioProducingLogs,
  buildScenarioStartingFromLogs,
  describeSimulatorDifferences,
} from '#features/log-board/model/text/scenarios.ts'
import { holdsForAnyClusterSize } from '#features/log-board/model/unreachable.ts'
import { printOutput, runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: logs LOG…|LINK [--down SERVERS] [--json]
  LOG     the terms of a server's entries, S1 first: 1,1,2 or - for an empty log.
          Any line that the log board accepts works too, such as "index 10 11 12".
  LINK    the address of logs on the log board
  --down  servers that are down: 1,3
  --json  print one JSON object
Exits with 0 if the logs can occur, 1 if they cannot without more servers or at all,
2 if they could not be read, and 3 if undecided.`

const EXIT_CODES = { possible: 0, impossible: 1, undecided: 3 } as const

interface Report {
  readonly board: LogBoardState
  readonly analysis: LogBoardAnalysis
  /** What was inferred from the input or is assumed. */
  readonly notes: readonly string[]
  readonly link: string | null
  readonly largerCluster: LargerClusterReport | null
}

interface LargerClusterReport {
  readonly servers: number
  /** The whole cluster, in the form of `readAs`. */
  readonly logs: readonly string[]
  /** A run that produces the logs. */
  readonly link: string
  /** A run that starts from them. */
  readonly playLink: string
}

async function main(): Promise<void> {
  const { values, positionals } = parseLogArguments()
  const read = readBoard(positionals)
  const board = withServersDown(read.board, values.down)
  const analysis = analyzeLogBoard(board)
  const link =
    analysis.kind === 'possible'
      ? await encodeScenarioLink(buildScenarioProducingLogs(board, analysis.replay), null)
      : null
  const largerCluster = analysis.largerCluster ? await reportLargerCluster(analysis.largerCluster) : null
  const notes = [
    ...(read.notes ?? []),
    describeEarlierEntries(board),
    link === null && largerCluster === null ? '' : describeSimulatorDifferences(board),
  ].filter((note) => note !== '')
  printOutput((values.json ? formatJson : formatText)({ board, analysis, notes, link, largerCluster }))
  process.exitCode = EXIT_CODES[analysis.kind]
}

async function reportLargerCluster({ board, replay }: LargerCluster): Promise<LargerClusterReport> {
  return {
    servers: board.length,
    logs: formatClusterLogs(board).split('\n'),
    link: await encodeScenarioLink(buildScenarioProducingLogs(board, replay), null),
    playLink: await encodeScenarioLink(buildScenarioStartingFromLogs(board, replay), null),
  }
}

function readBoard(args: readonly string[]) {
  if (args.length === 0) throw new UsageError(USAGE)
  // The label keeps a first log such as 1,2,3 from being read as a row of indexes.
  const text = args
    .map((arg, i) => (arg.trim() === '' ? '-' : i === 0 && /^\d+(?:,\d+)+$/.test(arg) ? `S1: ${arg}` : arg))
    .join('\n')
  const linked = /^#\/board\/(?:ask\/)?(\S+)$/.exec(cleanUrlFragment(text.replace(/^[^#\s]*/, '')))?.[1]
  const parsed = linked === undefined ? parseClusterLogs(text) : decodeClusterLogsFromUrl(linked)
  if (parsed.ok) return parsed
  const choices = (parsed.choices ?? []).map(
    ({ label, text }) =>
      `  ${label}: ${text
        .trim()
        .split('\n')
        .map((line) => `'${line}'`)
        .join(' ')}`,
  )
  throw new UsageError([parsed.sentence, ...choices].join('\n'))
}

function withServersDown(board: LogBoardState, lists: readonly string[]): LogBoardState {
  const labels = board.map((_, s) => getServerLabel(board, s + 1))
  const names = lists.flatMap((list) =>
    list
      .split(',')
      .flatMap((name) => (findServerByName(name, labels) === null ? (name.match(/\S+/g) ?? []) : name)),
  )
  const ids = names.map((name) => {
    const id = findServerByName(name, labels)
    if (id !== null) return id
    throw new UsageError(
      `--down names "${name}", but there ${labels.length === 1 ? 'is only' : 'are'} ${labels.join(', ')}.`,
    )
  })
  return board.map((server, s) => (ids.includes(serverId(s + 1)) ? { ...server, up: false } : server))
}

/** Node's own advice about an argument that starts with a dash does not fit logs. */
function parseLogArguments() {
  try {
    const options = {
      down: { type: 'string', multiple: true, default: [] },
      json: { type: 'boolean', default: false },
    } satisfies ParseArgsConfig['options']
    // parseArgs treats a lone "-" (an empty log) as a positional argument.
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new UsageError(
      `${code?.endsWith('UNKNOWN_OPTION') ? describeUnknownOption(message) : INVALID_OPTION_MESSAGE}\n${USAGE}`,
    )
  }
}

const INVALID_OPTION_MESSAGE = '--down needs the numbers of servers, such as --down 1,3. --json stands alone.'

const describeUnknownOption = (message: string): string =>
  `There is no option ${/'(.+?)'/.exec(message)?.[1] ?? 'like that'}. An empty log is a single dash.`

const REACHABLE = { possible: true, impossible: false, undecided: null } as const

function formatJson({ board, analysis, notes, link, largerCluster }: Report): string {
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const details = analysis.kind === 'impossible' ? null : analysis
  const losses = details === null ? [] : listLogEntryOverwritePlans(board)
  return JSON.stringify({
    readAs: formatClusterLogs(board).split('\n'),
    notes,
    firstIndex,
    reachable: REACHABLE[analysis.kind],
    ...(analysis.kind === 'impossible' && { impossibleInAnyCluster: holdsForAnyClusterSize(analysis.why) }),
    ...(largerCluster && { largerCluster }),
    why: describeWhetherLogsCanOccur(analysis, board),
    link,
    electable: (details?.candidates ?? [])
      .filter(({ wins }) => wins)
      .map(({ server }) => getServerLabel(board, server)),
    committed: (details?.commitStatuses ?? []).map((statuses) => statuses.slice(hidden)),
    safe: losses.map((plans) => plans.slice(hidden).map((plan) => plan === null)),
  })
}

function formatText({ board, analysis, notes, link, largerCluster }: Report): string {
  const paragraphs = [
    ['Read as:', formatClusterLogs(board).replace(/^/gm, '  '), ...notes],
    [describeWhetherLogsCanOccur(analysis, board)],
    ...(analysis.kind === 'impossible'
      ? []
      : [listElections(board, analysis), listEntrySafety(board, analysis)]),
    link === null ? [] : [link],
    largerCluster === null ? [] : listLargerCluster(largerCluster),
  ]
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')
}

const listLargerCluster = ({ servers, logs, link, playLink }: LargerClusterReport): string[] => [
  `With ${servers} servers:`,
  ...logs.map((log) => `  ${log}`),
  `Watch how: ${link}`,
  `Play from here: ${playLink}`,
]

type Details = Exclude<LogBoardAnalysis, { kind: 'impossible' }>

function listElections(board: LogBoardState, { candidates, commitStatuses }: Details): string[] {
  const width = Math.max(...board.map((_, s) => getServerLabel(board, s + 1).length))
  const rows = candidates.map((candidate, s) => {
    const log = (board[s]?.log ?? [])
      .map((term, i) => `${term}${COMMIT_MARKERS[commitStatuses[s]?.[i] ?? 'maybe']}`)
      .slice(getLogBoardNumbering(board).hidden)
    const verdict = formatVerdict(describeElectionResultFromLogs(candidate, board))
    return `${getServerLabel(board, s + 1).padEnd(width)}  ${log.join(' ').padEnd(24)}  ${verdict}`
  })
  return [...rows, '! is committed, ? may be']
}

/** Answers once for each distinct entry, in index order. */
function listEntrySafety(board: LogBoardState, { commitStatuses }: Details): string[] {
  const answers = listLogEntryOverwritePlans(board).flatMap((plans, s) =>
    plans.slice(getLogBoardNumbering(board).hidden).map((loss, i) => {
      const cell = { server: serverId(s + 1), index: getLogBoardNumbering(board).hidden + i + 1 }
      const status = commitStatuses[s]?.[cell.index - 1] ?? null
      const answer = describeWhetherEntryIsSafe(status, findServersWithEntry(board, cell).length, board, loss)
      return {
        i,
        text: `${askWhetherEntryIsSafe(board, cell)} ${formatVerdict(answer)}`,
      }
    }),
  )
  return [...new Set(answers.sort((a, b) => a.i - b.i).map(({ text }) => text))]
}

const COMMIT_MARKERS = { yes: '!', maybe: '?', no: '' } as const

runCliCommand(USAGE, main)
