import { useEffect, useId, useState } from 'react'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import type { LogBoardInput, LogBoardTextHandler } from './hooks.ts'
import { formatClusterLogs } from './model/notation/board-text.ts'

interface Props {
  readonly board: LogBoardState
  readonly input: LogBoardInput | null
  readonly onText: LogBoardTextHandler
}

/** Edits the logs as text, one line per server. It unfolds by itself for input that has to be corrected. */
export function LogTextEditor({ board, input, onText }: Props) {
  const id = useId()
  const [isOpen, setOpen] = useState(false)
  const isUnread = input?.result.ok === false
  useEffect(() => {
    if (isUnread) setOpen(true)
  }, [isUnread])
  return (
    <details
      className="board-text"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary id={id}>{t('Edit as text')}</summary>
      <div className="board-text-body">
        <textarea
          aria-labelledby={id}
          className="field mono"
          rows={Math.max(5, board.length + 1)}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          value={input?.text ?? formatClusterLogs(board)}
          aria-invalid={isUnread}
          aria-describedby={`${id}-reading`}
          onChange={({ currentTarget }) => onText(currentTarget.value, 'typed')}
        />
        <p className="board-text-help">
          {tRich(
            'Each line can start with any label and can include <code>leader</code>, <code>term 4</code>, <code>commit 2</code>, <code>vote S2</code> or <code>down</code>. Write an entry with its command as <code>2:x=5</code>. To start at a later index, add a line like <code>index 10 11 12</code>.',
          )}
        </p>
      </div>
      <div id={`${id}-reading`} aria-live="polite">
        {input?.source === 'typed' && <LogInputReading input={input} onText={onText} />}
      </div>
    </details>
  )
}

/** Shows how the user's input was read, or why it could not be, or asks which of several readings is meant. */
export function LogInputReading({
  input: { text, source, result },
  onText,
}: {
  input: LogBoardInput
  onText: LogBoardTextHandler
}) {
  if (!result.ok)
    return (
      <div className="notice neutral board-reading">
        <p className={result.choices === undefined ? 'board-error' : undefined}>{result.sentence}</p>
        {result.choices !== undefined && (
          <div className="button-row board-actions">
            {result.choices.map((choice) => (
              <Button key={choice.label} onClick={() => onText(choice.text, source)}>
                {choice.label}
              </Button>
            ))}
          </div>
        )}
      </div>
    )
  const reading = formatClusterLogs(result.board)
  return (
    <div className="notice neutral board-reading">
      {/* Elsewhere, the grid is in view and shows the reading. */}
      {source === 'typed' && reading !== text?.trim() && (
        <>
          <p>{t('Read as:')}</p>
          <pre>{reading}</pre>
        </>
      )}
      {result.notes?.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  )
}
