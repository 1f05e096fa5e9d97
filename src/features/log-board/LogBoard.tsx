import { QrCode, Undo2 } from 'lucide-react'
import { useState } from 'react'
import { encodeBoardForUrl } from '../../content/log-board/address.ts'
import { spellOutNumber } from '../../content/narration/sentence.ts'
import { MOST_SERVERS } from '../../core/base/ids.ts'
import { fullAddress } from '../../services/routing/navigation.ts'
import { BOARD_ADDRESS, type RouteOf } from '../../services/routing/routes.ts'
import { copyText } from '../../services/sharing/share.ts'
import {
  isPresenting,
  openDialog,
  say,
  stopPresenting,
  togglePresenting,
  usePage,
} from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useFocus } from '../../ui/components/focus.ts'
import { useTitle } from '../../ui/components/use-title.ts'
import { CourseFrame } from '../../ui/course/CourseFrame.tsx'
import { shortcutHint } from '../../ui/extensions/command-table.ts'
import { isKeyWithin, useCommands } from '../../ui/keyboard/use-commands.ts'
import { Answers } from './Answers.tsx'
import { AsText } from './AsText.tsx'
import { withSize } from './change.ts'
import { EntryBar } from './EntryBar.tsx'
import { EXAMPLES } from './examples.ts'
import { Grid } from './Grid.tsx'
import { Puzzle } from './Puzzle.tsx'
import { PuzzleList } from './PuzzleList.tsx'
import { ASK } from './puzzles.ts'
import { entryToAsk } from './question.ts'
import { SavePicture } from './SavePicture.tsx'
import { TermsAndVotes } from './TermsAndVotes.tsx'
import { useAnswers } from './use-answers.ts'
import { useBoard, usePaste } from './use-board.ts'
import { useOpen } from './use-open.ts'
import '../../ui/components/field.css'
import './log-board.css'

const SIZES = Array.from({ length: MOST_SERVERS }, (_, i) => i + 1)

export function LogBoard({ route }: { route: RouteOf<'board'> }) {
  const { logs } = route
  if (!logs?.startsWith(ASK)) return <OpenBoard route={route} />
  return <Puzzle key={logs} logs={logs.slice(ASK.length)} />
}

/** Any logs, and what follows from them. */
function OpenBoard({ route }: { route: RouteOf<'board'> }) {
  const { board, selected, change, select, undo } = useBoard(route)
  const open = useOpen()
  const [hasPicture, setPicture] = useState(false)
  const { answered, lose } = useAnswers(board, open)
  // Before an entry is selected, the board asks about the most telling one.
  const asked =
    selected ?? (answered === null || answered.answer.kind === 'impossible' ? null : entryToAsk(answered))
  const presenting = usePage(isPresenting)
  useCommands({
    only: ['presentation.toggle'],
    bindings: [{ id: 'page.cancel', run: stopPresenting }],
    focusOwnsKey: isInField,
  })
  useFocus()
  usePaste(change)
  useTitle('Log board')
  const share = async () => {
    const address = fullAddress(BOARD_ADDRESS)
    const isCopied = await copyText(Promise.resolve(`${address}/${encodeBoardForUrl(board)}`))
    say(isCopied ? 'Link to these logs copied' : 'The address of this page is the link to these logs.')
  }
  return (
    <CourseFrame part="Log board" title={`Any ${spellOutNumber(board.length)} logs`}>
      <div className="board" data-presenting={presenting || undefined}>
        <section className="board-logs" aria-label="Logs">
          <p className="board-hint">
            Select a cell to change its term, or paste logs like <code>1 1 2 4</code>.
          </p>
          <Grid board={board} answered={answered} selected={asked} onSelect={select} onChange={change} />
          <EntryBar board={board} cell={asked} onChange={change} />
          <div className="board-tools">
            <label>
              Servers{' '}
              <select
                className="field"
                value={board.length}
                onChange={({ currentTarget }) => change(withSize(board, Number(currentTarget.value)), null)}
              >
                {SIZES.map((size) => (
                  <option key={size}>{size}</option>
                ))}
              </select>
            </label>
            <Button look="quiet" disabled={undo === null} onClick={() => undo?.()}>
              <Undo2 aria-hidden="true" /> Undo
            </Button>
            <Button
              className="board-present"
              hotkey={shortcutHint(presenting ? 'page.cancel' : 'presentation.toggle')}
              onClick={togglePresenting}
            >
              {presenting ? 'Leave' : 'Present'}
            </Button>
            <Button onClick={() => void share()}>Share link</Button>
            <a className="button" href={`${BOARD_ADDRESS}/${ASK}${encodeBoardForUrl(board)}`}>
              Make it a puzzle
            </a>
            <Button aria-expanded={hasPicture} onClick={() => setPicture(!hasPicture)}>
              Picture for a sheet
            </Button>
            <Button label="Show a QR code" onClick={() => openDialog('join')}>
              <QrCode aria-hidden="true" />
            </Button>
          </div>
          {hasPicture && <SavePicture answered={answered} />}
        </section>
        <aside className="board-answers" aria-label="Answers">
          <Answers
            answered={answered}
            isLate={answered?.board !== board}
            cell={asked}
            onOpen={open}
            onLose={lose}
          />
        </aside>
        <div className="board-more">
          <div>
            <PuzzleList />
            <section aria-label="Examples">
              <h2>Examples</h2>
              <ul className="board-examples">
                {EXAMPLES.map(({ name, about, logs }) => (
                  <li key={name}>
                    <a href={`${BOARD_ADDRESS}/${logs}`}>
                      <b>{name}</b> <span>{about}</span>
                    </a>
                  </li>
                ))}
              </ul>
            </section>
          </div>
          <div>
            <AsText board={board} onChange={change} />
            <TermsAndVotes board={board} onChange={change} />
          </div>
        </div>
      </div>
    </CourseFrame>
  )
}

const isInField = (event: KeyboardEvent): boolean => isKeyWithin(event, 'input, textarea, select')
