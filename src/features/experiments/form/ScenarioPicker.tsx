import { useEffect, useId, useState } from 'react'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { listSavedScenariosExceptOpen } from '#services/persistence/open-scenario.ts'
import type { SavedScenario } from '#services/persistence/scenario-repository.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useOpenInSimulator } from '#ui/tour/use-open-in-simulator.ts'
import { BUILT_IN_EXPERIMENTS } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { withScenario } from '../state/edits.ts'
import { followScenarioEdits } from '../state/persistence.ts'
import { setExperiment } from '../state/store.ts'

interface Choice {
  readonly id: string
  readonly name: string
  /** Returns the scenario, or an error message for the user. */
  readonly load: () => Scenario | string
}

const LIBRARY_CHOICES = SCENARIO_LIBRARY.map(
  ({ id, title, scenario }): Choice => ({ id, name: title, load: () => scenario }),
)

const EXPERIMENT_CHOICES = [...new Set(BUILT_IN_EXPERIMENTS.map(({ scenario }) => scenario))].map(
  (scenario): Choice => ({
    id: `experiment ${scenario.name}`,
    name: formatScenarioTitle(scenario.name),
    load: () => scenario,
  }),
)

/** Chooses the experiment's scenario from the simulator, saved work or the library, or opens it for editing. */
export function ScenarioPicker({ definition }: { definition: ExperimentDefinition }) {
  const id = useId()
  const run = useRun()
  const openInSimulator = useOpenInSimulator()
  const open = useRunState((state) => state.scenario)
  const isEdited = useRunState((state) => state.edited)
  const title = formatScenarioTitle(open.name)
  const openName = isEdited ? t('{title}, with your changes', { title }) : title
  const groups: readonly (readonly [string, readonly Choice[]])[] = [
    [t('Currently open in Explore'), [{ id: ':open', name: openName, load: () => open }]],
    [t('Saved'), useSavedChoices()],
    [t('From built-in experiments'), EXPERIMENT_CHOICES],
    [t('Library'), LIBRARY_CHOICES],
  ]
  const choose = (chosenId: string) => {
    const loaded = groups
      .flatMap(([, choices]) => choices)
      .find((choice) => choice.id === chosenId)
      ?.load()
    if (typeof loaded === 'string') showToast(loaded, 'bad')
    else if (loaded !== undefined) setExperiment(withScenario(definition, loaded))
  }
  const edit = () => {
    openInSimulator({ ...definition.scenario, stops: [] })
    followScenarioEdits(run)
  }
  return (
    <div className="experiment-scenario">
      <label htmlFor={id}>{t('Scenario')}</label>
      <select
        id={id}
        className="field"
        value=""
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        <option value="">{formatScenarioTitle(definition.scenario.name)}</option>
        {groups.map(
          ([label, choices]) =>
            choices.length > 0 && (
              <optgroup key={label} label={label}>
                {choices.map((choice) => (
                  <option key={choice.id} value={choice.id}>
                    {choice.name}
                  </option>
                ))}
              </optgroup>
            ),
        )}
      </select>
      <Button
        aria-label={t('Edit the scenario')}
        title={t('Edit the scenario in the simulator, then come back')}
        onClick={edit}
      >
        {t('Edit')}
      </Button>
    </div>
  )
}

function useSavedChoices(): readonly Choice[] {
  const run = useRun()
  const [saved, setSaved] = useState<readonly SavedScenario[]>([])
  useEffect(() => {
    const show = ({ records }: { records: readonly SavedScenario[] }) => setSaved(records)
    void listSavedScenariosExceptOpen(run, show).then(show)
  }, [run])
  return saved.map(({ id, name, journal, view }) => ({
    id: `:${id}`,
    name: formatScenarioTitle(name),
    load() {
      const read = parseEditJournal(journal, view)
      return read.ok ? read.edits.scenario : read.sentence
    },
  }))
}
