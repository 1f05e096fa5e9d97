import type { LogBoardCell } from '../../analysis/log-board/board.ts'
import type { CommitStatus } from '../../analysis/log-board/committed.ts'
import type { EntryLossPlan } from '../../analysis/log-board/lose.ts'
import {
  describeBoardCandidate,
  describeEntrySafety,
  describeLeaderHistory,
  explainUnreachableLogs,
} from '../../content/narration/board.ts'
import { nameOf, type ServerId } from '../../core/base/ids.ts'
import { holdersOf } from './question.ts'
import type { Answered } from './use-answers.ts'

/** What the reader says about the logs of a puzzle; `null` for what is still open. */
export interface Given {
  readonly can: boolean | null
  readonly winners: readonly ServerId[]
  readonly fate: CommitStatus | null
}

export const NOTHING: Given = { can: null, winners: [], fate: null }

/** If the logs are impossible, the rest needs no answer. */
export const isComplete = ({ can, fate }: Given, cell: LogBoardCell | null): boolean =>
  can === false || (can === true && (fate !== null || cell === null))

/** Where the logs say something else than the reader, each with its reason. Nothing is left if all of it is right. */
export function reasonsAgainst(
  { can, winners, fate }: Given,
  answered: Answered,
  cell: LogBoardCell | null,
): string[] {
  const { answer, board, losses } = answered
  if (answer.kind === 'impossible')
    return can ? [`These logs cannot occur. ${explainUnreachableLogs(answer.why).text}`] : []
  if (answer.kind === 'undecided') return []
  if (can === false) return [`These logs can occur. ${describeLeaderHistory(answer.history)}`]
  const aboutWinners = answer.candidates
    .filter(({ server, wins }) => wins !== winners.includes(server))
    .map((one) => `${nameOf(one.server)} ${describeBoardCandidate(one, board.length)}.`)
  const real = cell === null ? null : (answer.fates[cell.server - 1]?.[cell.index - 1] ?? null)
  if (cell === null || real === null || real === fate) return aboutWinners
  const loss = losses[cell.server - 1]?.[cell.index - 1] ?? null
  const holders = holdersOf(board, cell).length
  return [
    ...aboutWinners,
    `Entry ${cell.index} ${FATE_WORDS[real]}. ${whyFate(real, holders, answered, loss)}`,
  ]
}

function whyFate(
  fate: CommitStatus,
  holders: number,
  { board }: Answered,
  loss: EntryLossPlan | null,
): string {
  if (fate === 'yes') return 'Every run that ends in these logs commits it.'
  if (fate === 'maybe') return 'A majority has it, but the logs do not tell when it got there.'
  if (loss === null) return 'No run that ends in these logs commits it.'
  return describeEntrySafety(fate, holders, board.length, loss).replace(/^No\. /, '')
}

export const FATE_WORDS = {
  yes: 'is certainly committed',
  maybe: 'may be committed',
  no: 'is not committed',
} as const
