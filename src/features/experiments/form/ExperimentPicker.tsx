import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { BUILT_IN_EXPERIMENTS, findBuiltInExperiment } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { serializeExperiment } from '../model/experiment-file.ts'
import { getExperimentTitle } from '../results/statistics.ts'
import { findUneditedBuiltIn, openExperiment } from '../state/persistence.ts'
import { isSameExperiment, listSavedExperiments } from '../state/saved-experiments.ts'

/** Switches to a built-in experiment, or to one that the user edited earlier. */
export function ExperimentPicker({ definition }: { definition: ExperimentDefinition }) {
  const id = findUneditedBuiltIn(definition)?.id ?? ''
  const saved = listSavedExperiments().filter((other) => !isSameExperiment(other.definition, definition))
  const choose = (value: string) => {
    const builtIn = findBuiltInExperiment(value)
    const chosen = builtIn ? { definition: builtIn, link: builtIn.id } : saved[Number(value)]
    if (chosen !== undefined) openExperiment(chosen.definition, chosen.link)
  }
  return (
    <label>
      {t('Experiment')}
      <select className="field" value={id} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {id === '' && <option value="">{t('Your own experiment')}</option>}
        {BUILT_IN_EXPERIMENTS.map((builtIn) => (
          <option key={builtIn.id} value={builtIn.id}>
            {translateStoredName(builtIn.title)}
          </option>
        ))}
        {saved.length > 0 && (
          <optgroup label={t('Saved')}>
            {saved.map((other, i) => (
              <option key={serializeExperiment(other.definition)} value={i}>
                {t('{title}, with your changes', { title: getExperimentTitle(other.definition) })}
              </option>
            ))}
          </optgroup>
        )}
      </select>
    </label>
  )
}
