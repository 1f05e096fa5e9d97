import { range, sort } from 'd3-array'
import { Trash2 } from 'lucide-react'
import { type CSSProperties, useState } from 'react'
import {
  findLogBoardCommit,
  findLogBoardLeader,
  getLogBoardNumbering,
  getServerLabel,
  type LogBoardCell,
  type LogBoardServer,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { clamp } from '#core/base/clamp.ts'
import { MAX_SERVERS, type ServerId, serverId, term } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { termColor } from '#ui/components/format.ts'
import {
  withLogBoardCommitIndex,
  withLogBoardCurrentTerm,
  withLogBoardEntryTerm,
  withLogBoardLabel,
  withLogBoardLeader,
  withLogBoardServerCount,
  withLogBoardVotedFor,
  withoutLogBoardEntry,
} from './edits.ts'
import type { LogBoardChangeHandler } from './hooks.ts'
import { SERVER_LABEL_RULE } from './model/notation/board-text.ts'
import { MAX_LOG_BOARD_TERM } from './model/notation/read-logs.ts'
import './log-board.css'

interface Props {
  readonly board: LogBoardState
  /** The selected entry, or the empty cell after a log. */
  readonly cell: LogBoardCell | null
  readonly onChange: LogBoardChangeHandler
}

// The bounds on the number of term buttons in the toolbar.
const MAX_TERM_CHOICES = 7
const MIN_TERM_CHOICES = 5
/** How many terms beyond the highest one on the board are offered for a server's currentTerm. */
const EXTRA_CURRENT_TERMS = 3
/** How far from a term on the board those choices reach otherwise. */
const NEARBY_TERMS = 50

/** Buttons that change the selected entry's term or remove the entry. */
export function LogEntryToolbar({ board, cell, onChange }: Props) {
  if (cell === null) return <p className="board-entry">{t('Select a cell to change it.')}</p>
  const entryTerm = board[cell.server - 1]?.log[cell.index - 1]
  const { placeholderCount, shift } = getLogBoardNumbering(board)
  const entry = { server: getServerLabel(board, cell.server), index: cell.index + shift }
  const firstVisibleIndex = placeholderCount + 1
  const cellAfterRemoval = { ...cell, index: Math.max(firstVisibleIndex, cell.index - 1) }
  return (
    <fieldset className="board-entry" aria-label={t('{server}’s entry at index {index}', entry)}>
      <span>{t('Term of {server}’s entry {index}', entry)}</span>
      <span className="board-terms">
        {termChoices(board, entryTerm ?? 1).map((choice) => (
          <button
            key={choice}
            type="button"
            style={{ '--term': termColor(choice) } as CSSProperties}
            aria-label={t('Term {term}', { term: choice })}
            aria-pressed={choice === entryTerm}
            onClick={() => onChange(withLogBoardEntryTerm(board, cell, choice), cell)}
          >
            {choice}
          </button>
        ))}
        <Button
          variant="quiet"
          // A double-click must not remove two entries.
          singleClick
          label={t('Remove this entry')}
          disabled={entryTerm === undefined}
          onClick={() => onChange(withoutLogBoardEntry(board, cell), cellAfterRemoval)}
        >
          <Trash2 aria-hidden="true" />
        </Button>
      </span>
    </fieldset>
  )
}

/** Returns the terms that the user can pick for an entry: at most `MAX_TERM_CHOICES` values around `center`. */
function termChoices(board: LogBoardState, center: number): readonly number[] {
  const nextUnusedTerm = Math.max(0, ...board.flatMap(({ log }) => log)) + 1
  const highestAllowed = clamp(nextUnusedTerm, MIN_TERM_CHOICES, MAX_LOG_BOARD_TERM)
  const count = Math.min(highestAllowed, MAX_TERM_CHOICES)
  // Keep all of the choices between 1 and `highestAllowed`.
  const last = clamp(center + Math.floor(count / 2), count, highestAllowed)
  const first = last - count + 1
  return Array.from({ length: count }, (_, i) => first + i)
}

const CLUSTER_SIZES = Array.from({ length: MAX_SERVERS }, (_, i) => i + 1)

/** Menus for the number of servers and, optionally, the current leader, its term and the commit index. */
export function ClusterEditor({ board, onChange }: Omit<Props, 'cell'>) {
  const leader = findLogBoardLeader(board)
  // In the menu, a commit index of 0 means "unspecified".
  const commitIndex = findLogBoardCommit(board)?.index ?? 0
  const longest = Math.max(commitIndex, ...board.map(({ log }) => log.length))
  const { placeholderCount, shift } = getLogBoardNumbering(board)
  // Offer the visible entries and the current choice. Also offer the last hidden entry, so that the user can say that
  // no visible entry is committed.
  const commitChoices = Array.from({ length: longest }, (_, i) => i + 1).filter(
    (index) => index >= placeholderCount || index === commitIndex,
  )
  return (
    <div className="board-cluster">
      <label>
        {t('Servers')}{' '}
        <select
          className="field"
          value={board.length}
          onChange={({ currentTarget: { value } }) =>
            onChange(withLogBoardServerCount(board, Number(value)), null)
          }
        >
          {CLUSTER_SIZES.map((size) => (
            <option key={size}>{size}</option>
          ))}
        </select>
      </label>
      <label>
        {t('Leader')}{' '}
        <select
          className="field"
          value={leader?.server ?? ''}
          onChange={({ currentTarget: { value } }) =>
            onChange(withLogBoardLeader(board, value === '' ? null : serverId(Number(value))))
          }
        >
          <option value="">{t('unspecified')}</option>
          {board.map((_, position) => (
            <option key={position} value={position + 1}>
              {getServerLabel(board, position + 1)}
            </option>
          ))}
        </select>
      </label>
      {leader !== null && (
        <label>
          {t('Term')}{' '}
          <select
            className="field"
            value={leader.term}
            onChange={({ currentTarget: { value } }) =>
              onChange(withLogBoardCurrentTerm(board, leader.server, term(Number(value))))
            }
          >
            {listCurrentTermChoices(board).map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </select>
        </label>
      )}
      <label>
        {t('Commit index')}{' '}
        <select
          className="field"
          value={commitIndex}
          onChange={({ currentTarget: { value } }) => onChange(withLogBoardCommitIndex(board, Number(value)))}
        >
          <option value={0}>{t('unspecified')}</option>
          {commitChoices.map((index) => (
            <option key={index} value={index}>
              {index + shift}
            </option>
          ))}
        </select>
      </label>
    </div>
  )
}

/** Returns the terms on the board and those near them, in ascending order. */
function listCurrentTermChoices(board: LogBoardState): number[] {
  const used = new Set([0, ...board.flatMap(({ log, currentTerm }) => [...log, currentTerm ?? 0])])
  const highest = Math.min(MAX_LOG_BOARD_TERM, Math.max(...used) + EXTRA_CURRENT_TERMS)
  const near = [...used].flatMap((center) => range(center - NEARBY_TERMS, center + NEARBY_TERMS + 1))
  return sort(new Set(near.filter((choice) => choice >= 1 && choice <= highest)))
}

/** Edits each server's label, currentTerm and votedFor. All may be left unspecified. */
export function TermAndVoteEditor({ board, onChange }: Omit<Props, 'cell'>) {
  const terms = listCurrentTermChoices(board)
  // Start open if any term is set. The value never changes, so React leaves the element as the user toggles it.
  const [isOpen] = useState(() => board.some(({ currentTerm }) => currentTerm !== null))
  return (
    <details className="board-votes" open={isOpen}>
      <summary>{t('Labels, current terms and votes')}</summary>
      <p>{t('Set only the values that your question specifies.')}</p>
      {board.map(({ currentTerm, votedFor }, position) => {
        const server = serverId(position + 1)
        const name = getServerLabel(board, server)
        return (
          <div key={position}>
            <LabelField board={board} server={server} onChange={onChange} />
            <select
              className="field"
              aria-label={t('{server}’s current term', { server: name })}
              value={currentTerm ?? ''}
              onChange={({ currentTarget: { value } }) =>
                onChange(withLogBoardCurrentTerm(board, server, value === '' ? null : term(Number(value))))
              }
            >
              <option value="">{t('any term')}</option>
              {terms.map((choice) => (
                <option key={choice} value={choice}>
                  {t('term {term}', { term: choice })}
                </option>
              ))}
            </select>
            <select
              className="field"
              aria-label={t('{server}’s vote in that term', { server: name })}
              disabled={currentTerm === null}
              value={votedFor ?? ''}
              onChange={({ currentTarget: { value } }) =>
                onChange(withLogBoardVotedFor(board, server, parseVote(value)))
              }
            >
              <option value="">{t('any vote')}</option>
              <option value="nobody">{t('no vote')}</option>
              {board.map((_, other) => (
                <option key={other} value={other + 1}>
                  {t('voted for {server}', { server: getServerLabel(board, other + 1) })}
                </option>
              ))}
            </select>
          </div>
        )
      })}
    </details>
  )
}

/** A server's label, which is saved on Enter or when the field loses the focus. */
function LabelField({ board, server, onChange }: Omit<Props, 'cell'> & { server: ServerId }) {
  const label = getServerLabel(board, server)
  const [draft, setDraft] = useState<string | null>(null)
  const save = () => {
    setDraft(null)
    if (draft === null || draft === label) return
    const next = withLogBoardLabel(board, server, draft.trim())
    if (next !== null) return onChange(next)
    showToast(
      joinSentences(
        t('Choose a label that is not already in use and is not a keyword such as “down”.'),
        SERVER_LABEL_RULE,
      ),
      'bad',
    )
  }
  return (
    <input
      className="field"
      aria-label={t('Label for server {server}', { server })}
      value={draft ?? label}
      autoCapitalize="off"
      spellCheck={false}
      onChange={({ currentTarget }) => setDraft(currentTarget.value)}
      onBlur={save}
      onKeyDown={({ key }) => key === 'Enter' && save()}
    />
  )
}

/** Converts the value of an option in the vote menu. `null` means unspecified. */
function parseVote(value: string): LogBoardServer['votedFor'] {
  if (value === '') return null
  return value === 'nobody' ? value : serverId(Number(value))
}
