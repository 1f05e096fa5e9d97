import { Download, FolderOpen } from 'lucide-react'
import { useId, useState } from 'react'
import { MAX_SCENARIO_NAME_LENGTH } from '../../core/scenario/scenario.ts'
import { renameScenario } from '../../services/actions/edit.ts'
import { downloadCurrentScenario } from '../../services/persistence/files.ts'
import { sanitizeNameInput } from '../../services/persistence/names.ts'
import { closeDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useFilePicker } from '../../ui/hooks/use-file-picker.ts'

/** Controls to rename the open scenario, save it to a file or open another file. */
export function CurrentScenarioSection() {
  const run = useRun()
  const pickFile = useFilePicker(closeDialog)
  const id = useId()
  const name = useRunState(({ scenario }) => scenario.name)
  /** The uncommitted name, or `null` if it is not being edited. */
  const [text, setText] = useState<string | null>(null)
  const commit = () => {
    if (text !== null) renameScenario(run, sanitizeNameInput(text))
    setText(null)
  }
  return (
    <section className="user-scenario-section" aria-label="This scenario">
      <h3>This scenario</h3>
      <label htmlFor={id}>Name</label>
      <input
        id={id}
        className="field"
        maxLength={MAX_SCENARIO_NAME_LENGTH}
        autoComplete="off"
        placeholder="Unnamed"
        value={text ?? name}
        onChange={({ currentTarget }) => setText(currentTarget.value)}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
      />
      <div className="user-scenario-row">
        <Button onClick={() => void downloadCurrentScenario(run)}>
          <Download aria-hidden="true" /> Save to file
        </Button>
        <Button onClick={pickFile}>
          <FolderOpen aria-hidden="true" /> Open file…
        </Button>
      </div>
    </section>
  )
}
