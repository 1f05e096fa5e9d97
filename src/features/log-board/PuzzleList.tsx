import { Check } from 'lucide-react'
import { useStore } from 'zustand'
import { courseProgressStore } from '../../services/persistence/progress.ts'
import { BOARD_URL_FRAGMENT } from '../../services/routing/routes.ts'
import { LOG_PUZZLES, PUZZLE_ROUTE_PREFIX, puzzleProgressId } from './puzzles.ts'

/** Links to all puzzles and marks the solved ones. */
export function PuzzleList() {
  const done = useStore(courseProgressStore, (state) => state.done)
  const solved = LOG_PUZZLES.filter((logs) => done.includes(puzzleProgressId(logs)))
  return (
    <section aria-label="Puzzles">
      <h2>Puzzles</h2>
      <p className="board-hint">
        What do the logs tell you? The last ones are hard.
        <br />
        <b>
          {solved.length} of {LOG_PUZZLES.length} solved
        </b>
      </p>
      <ol className="board-puzzles">
        {LOG_PUZZLES.map((logs, i) => {
          const isSolved = solved.includes(logs)
          return (
            <li key={logs}>
              <a
                href={`${BOARD_URL_FRAGMENT}/${PUZZLE_ROUTE_PREFIX}${logs}`}
                aria-label={`Puzzle ${i + 1}${isSolved ? ', solved' : ''}`}
                data-solved={isSolved || undefined}
              >
                {isSolved ? <Check aria-hidden="true" /> : i + 1}
              </a>
            </li>
          )
        })}
      </ol>
    </section>
  )
}
