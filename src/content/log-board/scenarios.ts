import type { Board, Cell } from '../../analysis/log-board/board.ts'
import { type Loss, playLoss } from '../../analysis/log-board/lose.ts'
import type { Played } from '../../analysis/log-board/play.ts'
import { micros, serverId } from '../../core/base/ids.ts'
import { fresh } from '../../core/scenario/fresh.ts'
import { ENGINE, type Scenario, slowdownFor } from '../../core/scenario/scenario.ts'
import type { Stop } from '../../core/scenario/stops.ts'
import { describeLeaderTerm } from '../narration/board.ts'

/** Builds the scenario that leads from empty logs to a board's logs. It opens at its end and has one tour step per leader. */
export function buildBoardHistoryScenario({ setup, end, chapters }: Played): Scenario {
  const view = { at: end, skip: null, selection: null, slowdown: slowdownFor(end) }
  const stops = chapters.map(
    ({ at, reign }): Stop => ({
      at,
      skip: null,
      text: describeLeaderTerm(reign),
      targets: [reign.leader, ...reign.takers.map(({ server }) => server)].map((server) => ({
        kind: 'server',
        server,
      })),
      shows: ['logs'],
      question: null,
      notes: '',
    }),
  )
  return { ...setup, engine: ENGINE, name: 'How these logs came about', view, stops }
}

/** Builds a scenario that starts with a board's logs. Servers marked as down crash at time 0. */
export function buildBoardStartScenario(board: Board, { disks }: Played): Scenario {
  const script = board.flatMap(({ up }, s) =>
    up ? [] : [{ at: micros(0), skip: 0, act: { kind: 'Crash', server: serverId(s + 1) } as const }],
  )
  return { ...fresh, name: 'From these logs on', servers: board.length, initial: disks, script }
}

/** Builds a scenario that begins with the disks of `start` and overwrites the entry at `cell` on every server. */
export function buildEntryLossScenario(board: Board, start: Scenario, loss: Loss, cell: Cell): Scenario {
  const { setup, end } = playLoss(board, start.initial, loss)
  const view = { at: micros(0), skip: null, selection: null, slowdown: slowdownFor(end) }
  const name = `How entry ${cell.index} of term ${board[cell.server - 1]?.log[cell.index - 1]} is lost`
  return { ...setup, engine: ENGINE, name, view, stops: [] }
}
