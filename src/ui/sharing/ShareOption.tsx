// The rows below the link of a Share dialog. Each names another way to share, and keeps its details one click away.

import type { LucideIcon } from 'lucide-react'
import { type MouseEvent, type ReactNode, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import type { UiCommandId } from '#services/commands/command.ts'
import { executeUiCommand } from '../components/extensions/command-table.ts'
import { useRun } from '../components/hooks/run-context.ts'
import './share-option.css'

interface RowProps {
  readonly icon: LucideIcon
  readonly title: string
}

interface Props extends RowProps {
  /** Opens the row by itself, as when the link will not do. */
  readonly isPreferred?: boolean | undefined
  /** Rendered once the row has been opened. It then stays, so that closing the row does not cancel an export. */
  readonly children: ReactNode
}

/** A row that expands in place. */
export function ShareOption({ icon: Icon, title, isPreferred = false, children }: Props) {
  const [state, setState] = useState<'unopened' | 'open' | 'closed'>('unopened')
  useEffect(() => {
    if (isPreferred) setState('open')
  }, [isPreferred])
  const toggle = ({ currentTarget }: MouseEvent) => {
    flushSync(() => setState(state === 'open' ? 'closed' : 'open'))
    // A row at the dialog's lower edge would seem to do nothing.
    currentTarget.parentElement?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <div className="share-option">
      <button type="button" aria-expanded={state === 'open'} onClick={toggle}>
        <Icon aria-hidden="true" /> {title}
      </button>
      <div hidden={state !== 'open'}>{state !== 'unopened' && children}</div>
    </div>
  )
}

/** A row that leads to a dialog of its own. */
export function ShareDialogOption({
  icon: Icon,
  title,
  command,
}: RowProps & { readonly command: UiCommandId }) {
  const run = useRun()
  return (
    <div className="share-option">
      <button type="button" aria-haspopup="dialog" onClick={() => executeUiCommand(run, command)}>
        <Icon aria-hidden="true" /> {title}
      </button>
    </div>
  )
}
