import { Download, FolderOpen } from 'lucide-react'
import { useEffect, useEffectEvent, useId, useState } from 'react'
import type { LibraryEntry } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { renameScenario } from '#services/actions/edit.ts'
import { autoplay } from '#services/actions/playback.ts'
import { downloadCurrentScenario } from '#services/persistence/files.ts'
import { SCENARIO_LIBRARY_GROUPS } from '#services/persistence/library.ts'
import { sanitizeNameInput } from '#services/persistence/names.ts'
import { openBuiltInScenario, openScenario } from '#services/persistence/open-scenario.ts'
import { getIntroductionDraft } from '#services/sharing/share.ts'
import { notifyIfActionsAreLeftOut } from '#services/sharing/waiting-notice.ts'
import { askToKeepStorage } from '#services/storage/eviction.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useFilePicker } from '#ui/components/hooks/use-file-picker.ts'
import { LibraryCard } from './LibraryCard.tsx'
import { NewClusterForm } from './NewClusterForm.tsx'
import { OpenLinkForm } from './OpenLinkForm.tsx'
import { SavedScenarioList, UndoneScenarioVersionList } from './SavedScenarioList.tsx'
import './scenarios-dialog.css'

/** Closes the dialog and opens a built-in or a new scenario. It plays at once, unless it has steps. */
function openAndClose(run: Run, chosen: LibraryEntry | { readonly scenario: Scenario }): void {
  closeDialog()
  void ('id' in chosen ? openBuiltInScenario(run, chosen) : openScenario(run, chosen.scenario))
  autoplay(run, chosen.scenario.steps.length === 0)
}

/** Dialog for opening a library scenario, a new cluster, a file, a link or a saved scenario. */
export function ScenariosDialog() {
  const run = useRun()
  return (
    <DialogFrame title={t('Scenarios')} shape="wide">
      <div className="scenarios">
        <div className="scenarios-library">
          {SCENARIO_LIBRARY_GROUPS.map(({ name, entries }) => (
            <section key={name} aria-label={name}>
              <h3>{name}</h3>
              <div className="scenarios-cards">
                {entries.filter(hasOwnCard).map((entry) => (
                  <LibraryCard key={entry.id} entry={entry} onOpen={(chosen) => openAndClose(run, chosen)} />
                ))}
              </div>
            </section>
          ))}
        </div>
        <div className="scenarios-user">
          <SavedScenarioList />
          <NewClusterForm onStart={(scenario) => openAndClose(run, { scenario })} />
          <CurrentScenarioSection />
          <OpenLinkForm />
          <UndoneScenarioVersionList />
        </div>
      </div>
    </DialogFrame>
  )
}

/** In a group of related examples, only the baseline gets a card. The others are listed on that card as variants. */
const hasOwnCard = ({ id, variantGroup }: LibraryEntry): boolean =>
  variantGroup === null || variantGroup.baselineId === id

/** Controls to rename the open scenario, save it to a file or open another file. */
function CurrentScenarioSection() {
  const run = useRun()
  const pickFile = useFilePicker(closeDialog)
  const id = useId()
  const name = useRunState(({ scenario }) => translateStoredName(scenario.name))
  /** The scenario name being typed, or `null` when not editing. */
  const [draftName, setDraftName] = useState<string | null>(null)
  const commit = () => {
    setDraftName(null)
    if (draftName === null || draftName === name) return
    renameScenario(run, sanitizeNameInput(draftName))
    // A scenario that gets a name is meant to be kept.
    askToKeepStorage()
  }
  // Esc and the browser's Back close the dialog without a blur. A dropped file does too, but replaces the scenario.
  const commitOnClose = useEffectEvent(commit)
  useEffect(() => {
    const { openCount } = run.state.getState()
    return () => {
      if (run.state.getState().openCount === openCount) commitOnClose()
    }
  }, [run])
  return (
    <section className="card user-scenario-section" aria-label={t('This scenario')}>
      <h3>{t('This scenario')}</h3>
      <label htmlFor={id}>{t('Name')}</label>
      <input
        id={id}
        className="field"
        maxLength={MAX_SCENARIO_NAME_LENGTH}
        autoComplete="off"
        placeholder={t('Unnamed')}
        value={draftName ?? name}
        onChange={({ currentTarget }) => setDraftName(currentTarget.value)}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
      />
      <div className="user-scenario-row">
        <Button
          onClick={() =>
            void downloadCurrentScenario(run, getIntroductionDraft(run)).then(notifyIfActionsAreLeftOut)
          }
        >
          <Download aria-hidden="true" /> {t('Save to file')}
        </Button>
        <Button onClick={pickFile}>
          <FolderOpen aria-hidden="true" /> {t('Open file…')}
        </Button>
      </div>
    </section>
  )
}
