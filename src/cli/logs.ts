// `whitewater logs`: reports whether a set of logs is reachable, and which servers could win an election.

import { type ParseArgsConfig, parseArgs } from 'node:util'
import { analyzeLogBoard, type LogBoardAnalysis } from '#analysis/log-board/analyze.ts'
import type { LogBoardState } from '#analysis/log-board/board.ts'
import { parseClusterLogs } from '#analysis/log-board/text/board-text.ts'
import {
  describeElectionResultFromLogs,
  describeWhetherLogsCanOccur,
  formatVerdict,
} from '#content/narration/log-board.ts'
import { buildScenarioProducingLogs } from '#content/narration/log-board-scenarios.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { printOutput, runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: logs LOG… [--down SERVERS] [--json]
  LOG     the terms of a server's entries, S1 first: 1,1,2 or - for an empty log
  --down  servers that are down: 1,3
  --json  print one JSON object`

async function main(args: readonly string[]): Promise<void> {
  const { board, json } = readOptions(args)
  const analysis = analyzeLogBoard(board)
  const link =
    analysis.kind === 'possible'
      ? await encodeScenarioLink(buildScenarioProducingLogs(analysis.replay), null)
      : null
  printOutput(json ? formatJson(analysis, link) : formatText(board, analysis, link))
}

function readOptions(args: readonly string[]): { readonly board: LogBoardState; readonly json: boolean } {
  const { values, positionals } = parseArguments(args)
  if (positionals.length === 0) throw new UsageError(USAGE)
  // The label keeps a first log such as 1,2,3 from being read as a row of indexes.
  const parsed = parseClusterLogs(positionals.join('\n').replace(/^(?=\d[^:\n]*(?:\n|$))/, 'S1: '))
  if (!parsed.ok) throw new UsageError(parsed.sentence)
  const down = values.down.split(/[\s,]+/).filter((word) => word !== '')
  const ids = down.map((word) => Number(word.replace(/^s/i, '')))
  const unknownServer = down.find((_, i) => parsed.board[(ids[i] as number) - 1] === undefined)
  if (unknownServer !== undefined)
    throw new UsageError(
      `--down names "${unknownServer}", but there ${parsed.board.length === 1 ? 'is only S1' : `are S1 to S${parsed.board.length}`}.`,
    )
  return {
    board: parsed.board.map((server, s) => (ids.includes(s + 1) ? { ...server, up: false } : server)),
    json: values.json,
  }
}

function parseArguments(args: readonly string[]) {
  try {
    const options = {
      down: { type: 'string', default: '' },
      json: { type: 'boolean', default: false },
    } satisfies ParseArgsConfig['options']
    // parseArgs treats a lone "-" (an empty log) as a positional argument.
    return parseArgs({ args: [...args], options, allowPositionals: true })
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

function formatJson(analysis: LogBoardAnalysis, link: string | null): string {
  const { candidates, commitStatuses } =
    analysis.kind === 'impossible' ? { candidates: [], commitStatuses: [] } : analysis
  return JSON.stringify({
    reachable: REACHABLE[analysis.kind],
    why: describeWhetherLogsCanOccur(analysis),
    link,
    electable: candidates.filter(({ wins }) => wins).map(({ server }) => formatNodeName(server)),
    committed: commitStatuses,
  })
}

function formatText(board: LogBoardState, analysis: LogBoardAnalysis, link: string | null): string {
  if (analysis.kind === 'impossible') return describeWhetherLogsCanOccur(analysis)
  return [
    describeWhetherLogsCanOccur(analysis),
    ...analysis.candidates.map((candidate, s) => {
      const log = (board[s]?.log ?? []).map(
        (term, i) => `${term}${COMMIT_MARKERS[analysis.commitStatuses[s]?.[i] ?? 'maybe']}`,
      )
      return `${formatNodeName(candidate.server)}  ${log.join(' ').padEnd(24)}  ${formatVerdict(describeElectionResultFromLogs(candidate, board.length))}`
    }),
    '! is committed, ? may be',
    ...(link === null ? [] : [link]),
  ].join('\n')
}

const COMMIT_MARKERS = { yes: '!', maybe: '?', no: '' } as const

runCliCommand(USAGE, main)
