import { formatInterventionLabel } from '../../content/narration/interventions.ts'
import { listAbandonedVersions, type UndoEntry } from '../../engine/client/run/edits.ts'
import { restoreAbandonedVersion } from '../../services/actions/edit.ts'
import { closeDialog } from '../../services/ui-state/page.ts'
import { formatCount } from '../../ui/components/format.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'

/**
 * Lists restorable versions of the scenario that Redo can no longer reach because the user edited after
 * undoing.
 */
export function UndoneVersionList() {
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  const abandoned = useRunState((state) => state.abandoned)
  const versions = listAbandonedVersions({ scenario, abandoned })
  if (versions.length === 0) return null
  const open = (version: UndoEntry) => {
    restoreAbandonedVersion(run, version)
    closeDialog()
  }
  return (
    <section className="user-scenario-section" aria-label="Changes you undid">
      <h3>Changes you undid</h3>
      <ul className="saved-list">
        {versions.map((version) => {
          const { script } = version.scenario
          const last = script.at(-1)
          return (
            <li key={JSON.stringify(script)}>
              <button type="button" className="saved-open" onClick={() => open(version)}>
                <b>{last && formatInterventionLabel(last.act)}</b>
                <span>{formatCount(script.length, 'intervention')}</span>
              </button>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
