import { Network, Scale, Scissors, Terminal, Undo2, Users } from 'lucide-react'
import { undo } from '../../services/actions/edit.ts'
import { takeTool } from '../../services/selection/tools.ts'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'

/** What can be tried here beside what is done to single servers and messages. */
export function Tries() {
  const run = useRun()
  const canUndo = useRunState(({ undoable }) => undoable.length > 0)
  return (
    <span className="what-if-tries" role="toolbar" aria-label="Try">
      {canUndo && (
        <Button small look="quiet" label="Undo" hotkey="Ctrl+Z" onClick={() => undo(run)}>
          <Undo2 aria-hidden="true" />
        </Button>
      )}
      <Button small look="quiet" label="Partition" hotkey="C" onClick={() => takeTool(run, 'partition')}>
        <Scissors aria-hidden="true" />
      </Button>
      <Button small look="quiet" label="Client command" hotkey="↵" onClick={() => takeTool(run, 'command')}>
        <Terminal aria-hidden="true" />
      </Button>
      <Button small look="quiet" label="Members" hotkey="M" onClick={() => takeTool(run, 'members')}>
        <Users aria-hidden="true" />
      </Button>
      <Button small look="quiet" label="Network" onClick={() => openDialog('settings')}>
        <Network aria-hidden="true" />
      </Button>
      <Button small look="quiet" label="Rules" hotkey="R" onClick={() => openDialog('rules')}>
        <Scale aria-hidden="true" />
      </Button>
    </span>
  )
}
