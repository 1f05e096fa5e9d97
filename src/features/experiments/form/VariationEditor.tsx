import { group } from 'd3'
import { Plus, X } from 'lucide-react'
import { type FormEvent, useId, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { Button } from '#ui/components/Button.tsx'
import { type ExperimentDefinition, MAX_SERIES, type Variation } from '../model/definition.ts'
import { seriesColor } from '../plot/PlotDrawing.tsx'
import { withParameter } from '../state/edits.ts'
import { findParameter, listSeriesNames, PARAMETERS, type Parameter } from '../state/parameters.ts'
import { setExperiment } from '../state/store.ts'

const PARAMETER_GROUPS = [...group(PARAMETERS, (parameter) => parameter.group)]

/** Chooses what differs between the series, and adds and removes values. */
export function VariationEditor({ definition }: { definition: ExperimentDefinition }) {
  const { vary, scenario } = definition
  const parameter = findParameter(definition)
  const names = listSeriesNames(definition)
  const setVary = (next: readonly Variation[]) => setExperiment({ ...definition, vary: next })
  const isNew = (variation: Variation) => !vary.some((other) => changesOf(other) === changesOf(variation))
  const unused = parameter === undefined || parameter.parse ? [] : parameter.suggest(scenario).filter(isNew)
  const choose = (name: string) => {
    const chosen = PARAMETERS.find((each) => each.name === name)
    if (chosen !== undefined) setExperiment(withParameter(definition, chosen))
  }
  return (
    <div className="experiment-vary">
      <label>
        {t('Vary')}
        <select
          className="field"
          value={parameter?.name ?? ''}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          {parameter === undefined && <option value="">{t('Custom series')}</option>}
          {PARAMETER_GROUPS.map(([name, parameters]) => (
            <optgroup key={name} label={t(name)}>
              {parameters.map(({ name }) => (
                <option key={name}>{name}</option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      <ul aria-label={t('Series')}>
        {vary.map((variation, i) => (
          <li key={seriesColor(i) + variation.label} className="chip" style={{ color: seriesColor(i) }}>
            {names[i]}
            {vary.length > 1 && (
              <Button
                variant="quiet"
                small
                singleClick
                label={t('Remove {name}', { name: names[i] ?? '' })}
                onClick={() => setVary(vary.filter((other) => other !== variation))}
              >
                <X aria-hidden="true" />
              </Button>
            )}
          </li>
        ))}
        {unused.map((variation) => (
          <li key={variation.label}>
            <Button
              small
              aria-label={t('Add {name}', { name: translateStoredName(variation.label) })}
              onClick={() => setVary([...vary, variation])}
            >
              <Plus aria-hidden="true" /> {translateStoredName(variation.label)}
            </Button>
          </li>
        ))}
      </ul>
      {parameter?.parse && vary.length < MAX_SERIES && (
        <NewValueField
          key={parameter.name}
          parameter={parameter}
          onSubmit={(text) => {
            const variation = parameter.parse?.(text, scenario) ?? null
            if (variation !== null && isNew(variation)) setVary([...vary, variation].sort(byValue))
            return variation !== null
          }}
        />
      )}
    </div>
  )
}

const changesOf = ({ servers, leader, settings }: Variation): string =>
  JSON.stringify([servers, leader, settings])

/** Orders the series by their numeric values, which a sweep plots from left to right. */
function byValue(a: Variation, b: Variation): number {
  const valuesOf = ({ servers, settings = {} }: Variation) => [
    servers ?? 0,
    ...Object.values(settings).map(Number),
  ]
  const others = valuesOf(b)
  return (
    valuesOf(a)
      .map((value, i) => value - (others[i] ?? 0))
      .find(Boolean) ?? 0
  )
}

/** A field for a further value. `onSubmit` returns whether the text was valid. */
function NewValueField({
  parameter,
  onSubmit,
}: {
  parameter: Parameter
  onSubmit: (text: string) => boolean
}) {
  const hintId = useId()
  const [text, setText] = useState('')
  const [isInvalid, setInvalid] = useState(false)
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const isValid = onSubmit(text)
    setInvalid(!isValid)
    if (isValid) setText('')
  }
  return (
    <form className="experiment-add" onSubmit={submit}>
      <input
        className="field"
        aria-label={t('Another value')}
        placeholder={t('Another value')}
        autoComplete="off"
        aria-invalid={isInvalid}
        aria-describedby={hintId}
        value={text}
        onChange={({ currentTarget }) => {
          setText(currentTarget.value)
          setInvalid(false)
        }}
      />
      <Button onClick={submit}>{t('Add')}</Button>
      <p id={hintId} role={isInvalid ? 'alert' : undefined}>
        {parameter.hint}
      </p>
    </form>
  )
}
