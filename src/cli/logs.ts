import { type ParseArgsConfig, parseArgs } from 'node:util'
import { answerBoard, type BoardAnswer } from '../analysis/log-board/answer.ts'
import type { Board } from '../analysis/log-board/board.ts'
import { parseBoard } from '../content/log-board/parse.ts'
import { boardHistoryScenario } from '../content/log-board/scenarios.ts'
import { tellAnswer, tellCandidate } from '../content/narration/board.ts'
import { nameOf } from '../core/base/ids.ts'
import { encodeLink } from '../core/scenario/link.ts'
import { Mistake, print, runTool } from './tool.ts'

const USAGE = `Usage: logs LOG… [--down SERVERS] [--json]
  LOG     the terms of a server's entries, S1 first: 1,1,2 or - for an empty log
  --down  servers that are down: 1,3
  --json  print one JSON object`

async function main(args: readonly string[]): Promise<void> {
  const { board, json } = read(args)
  const answer = answerBoard(board)
  const link = answer.kind === 'possible' ? await encodeLink(boardHistoryScenario(answer.played), null) : null
  print(json ? asJson(answer, link) : asText(board, answer, link))
}

function read(args: readonly string[]): { readonly board: Board; readonly json: boolean } {
  const { values, positionals } = parse(args)
  if (positionals.length === 0) throw new Mistake(USAGE)
  const parsed = parseBoard(positionals.join('\n'))
  if (!parsed.ok) throw new Mistake(parsed.sentence)
  const down = values.down.split(/[\s,]+/).filter((word) => word !== '')
  const ids = down.map((word) => Number(word.replace(/^s/i, '')))
  const wrong = down.find((_, i) => parsed.board[(ids[i] as number) - 1] === undefined)
  if (wrong !== undefined)
    throw new Mistake(
      `--down names "${wrong}", but there ${parsed.board.length === 1 ? 'is only S1' : `are S1 to S${parsed.board.length}`}.`,
    )
  return {
    board: parsed.board.map((one, s) => (ids.includes(s + 1) ? { ...one, up: false } : one)),
    json: values.json,
  }
}

function parse(args: readonly string[]) {
  try {
    const options = {
      down: { type: 'string', default: '' },
      json: { type: 'boolean', default: false },
    } satisfies ParseArgsConfig['options']
    // An empty log is written as "-", which is no option.
    return parseArgs({ args: [...args], options, allowPositionals: true })
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new Mistake(`${code?.endsWith('UNKNOWN_OPTION') ? unknownOption(message) : WRONG_DOWN}\n${USAGE}`)
  }
}

const WRONG_DOWN = '--down needs the numbers of servers, such as --down 1,3. --json stands alone.'

const unknownOption = (message: string): string =>
  `There is no option ${/'(.+?)'/.exec(message)?.[1] ?? 'like that'}. An empty log is a single dash.`

const REACHABLE = { possible: true, impossible: false, undecided: null } as const

function asJson(answer: BoardAnswer, link: string | null): string {
  const { candidates, fates } = answer.kind === 'impossible' ? { candidates: [], fates: [] } : answer
  return JSON.stringify({
    reachable: REACHABLE[answer.kind],
    why: tellAnswer(answer),
    link,
    electable: candidates.filter(({ wins }) => wins).map(({ server }) => nameOf(server)),
    committed: fates,
  })
}

function asText(board: Board, answer: BoardAnswer, link: string | null): string {
  if (answer.kind === 'impossible') return tellAnswer(answer)
  return [
    tellAnswer(answer),
    ...answer.candidates.map((one, s) => {
      const log = (board[s]?.log ?? []).map((term, i) => `${term}${MARKS[answer.fates[s]?.[i] ?? 'maybe']}`)
      return `${nameOf(one.server)}  ${log.join(' ').padEnd(24)}  ${tellCandidate(one, board.length)}`
    }),
    '! is committed, ? may be',
    ...(link === null ? [] : [link]),
  ].join('\n')
}

const MARKS = { yes: '!', maybe: '?', no: '' } as const

runTool(USAGE, main)
