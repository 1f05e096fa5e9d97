import { Network, Scale, Scissors, Terminal, Undo2, Users } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { useRunState } from '../../ui/hooks/run-context.ts'

/** Buttons for undo and for cluster-wide interventions in the variant run. */
export function InterventionToolbar() {
  const canUndo = useRunState(({ undoable }) => undoable.length > 0)
  return (
    <span className="what-if-tools" role="toolbar" aria-label="Try">
      {canUndo && (
        <CommandButton command="page.undo" small variant="quiet" iconOnly>
          <Undo2 aria-hidden="true" />
        </CommandButton>
      )}
      <CommandButton command="tool.partition" small variant="quiet" label="Partition">
        <Scissors aria-hidden="true" />
      </CommandButton>
      <CommandButton command="tool.command" small variant="quiet" label="Client command">
        <Terminal aria-hidden="true" />
      </CommandButton>
      <CommandButton command="tool.members" small variant="quiet" label="Members">
        <Users aria-hidden="true" />
      </CommandButton>
      <CommandButton command="dialog.settings" small variant="quiet" label="Network">
        <Network aria-hidden="true" />
      </CommandButton>
      <CommandButton command="dialog.rules" small variant="quiet" label="Rules">
        <Scale aria-hidden="true" />
      </CommandButton>
    </span>
  )
}
