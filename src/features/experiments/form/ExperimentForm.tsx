import { minIndex, range } from 'd3'
import { Undo2 } from 'lucide-react'
import { useId, useState } from 'react'
import { micros, millis } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { sanitizeNameInput } from '#services/persistence/names.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatInteger } from '#ui/components/format.ts'
import { useFilePicker } from '#ui/hooks/use-file-picker.ts'
import { type ExperimentDefinition, MAX_LIMIT_MS, MAX_RUNS } from '../model/definition.ts'
import { METRIC_TEXT } from '../model/metric-text.ts'
import { METRICS, type MetricId } from '../model/metrics.ts'
import { withMetric, withSettings } from '../state/edits.ts'
import { listVariedKeys, startsWithSites } from '../state/parameters.ts'
import { setExperiment, startRuns, stopRuns, undoExperimentEdit, useExperimentState } from '../state/store.ts'
import { ExperimentPicker } from './ExperimentPicker.tsx'
import { ScenarioPicker } from './ScenarioPicker.tsx'
import { VariationEditor } from './VariationEditor.tsx'
import '#ui/components/field.css'

interface Props {
  readonly definition: ExperimentDefinition
}

/** The controls that define an experiment. Every change runs it again. */
export function ExperimentForm({ definition }: Props) {
  const { metric, runs, limit } = definition
  const canUndo = useExperimentState(({ undoStack }) => undoStack.length > 0)
  return (
    <section className="experiment-form" aria-label={t('Setup')}>
      <div className="experiment-fields">
        <ExperimentPicker definition={definition} />
        <ScenarioPicker definition={definition} />
        <VariationEditor definition={definition} />
        <label>
          {t('Measure')}
          <select
            className="field"
            value={metric}
            title={METRIC_TEXT[metric].definition}
            onChange={({ currentTarget }) =>
              setExperiment(withMetric(definition, currentTarget.value as MetricId))
            }
          >
            {Object.entries(METRIC_TEXT).map(([id, { name }]) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <SettingSliders definition={definition} />
        <div className="experiment-limits">
          <IntegerField
            label={t('Runs per series')}
            value={runs}
            max={MAX_RUNS}
            onChange={(next) => setExperiment({ ...definition, runs: next })}
          />
          <IntegerField
            label={t('Time limit (ms)')}
            value={limit / 1000}
            max={MAX_LIMIT_MS}
            onChange={(next) => setExperiment({ ...definition, limit: millis(next) })}
          />
        </div>
        <MoreOptions definition={definition} />
      </div>
      <div className="experiment-progress">
        <Progress total={runs * definition.vary.length} />
        <Button variant="quiet" small label={t('Undo')} disabled={!canUndo} onClick={undoExperimentEdit}>
          <Undo2 aria-hidden="true" />
        </Button>
      </div>
    </section>
  )
}

const LATENCY_STOPS = [0.2, 0.5, ...range(1, 10), 10, 12, 15, 20, 25, 30, 40, 50, 75, 100].map(millis)
const LOSS_STOPS = range(0, 51).map((percent) => percent * 10_000)
const CLIENT_RATE_STOPS = [0, 1, 2, 5, 10, 20, 30, 50, 75, 100, 150, 200]

/** Sliders for the conditions that all series share. */
function SettingSliders({ definition }: Props) {
  const { latencyMin, latencyMax, loss, clientRate } = definition.scenario.settings
  const varied = listVariedKeys(definition.vary)
  const change = (settings: Partial<Settings>) =>
    setExperiment(withSettings(definition, settings), Object.keys(settings).join())
  return (
    <>
      {!varied.has('latencyMin') && !varied.has('latencyMax') && !startsWithSites(definition.scenario) && (
        <Slider
          label={t('One-way latency')}
          text={`${latencyMin / 1000}–${latencyMax / 1000} ms`}
          stops={LATENCY_STOPS}
          value={latencyMin}
          onChange={(min) =>
            change({ latencyMin: micros(min), latencyMax: micros(min + Math.abs(latencyMax - latencyMin)) })
          }
        />
      )}
      {!varied.has('loss') && (
        <Slider
          label={t('Message loss')}
          text={`${loss / 10_000}%`}
          stops={LOSS_STOPS}
          value={loss}
          onChange={(next) => change({ loss: next })}
        />
      )}
      {!varied.has('clientRate') && (METRICS[definition.metric].needsCommands || clientRate > 0) && (
        <Slider
          label={t('Steady commands')}
          text={t('{count} per second', { count: clientRate })}
          stops={CLIENT_RATE_STOPS}
          value={clientRate}
          onChange={(next) => change({ clientRate: next })}
        />
      )}
    </>
  )
}

interface SliderProps {
  readonly label: string
  /** The current value with its unit. */
  readonly text: string
  /** The values that the slider snaps to, ascending. */
  readonly stops: readonly number[]
  readonly value: number
  readonly onChange: (value: number) => void
}

function Slider({ label, text, stops, value, onChange }: SliderProps) {
  return (
    <label className="experiment-slider">
      {label} <span aria-hidden="true">{text}</span>
      <input
        type="range"
        min={0}
        max={stops.length - 1}
        value={minIndex(stops, (stop) => Math.abs(stop - value))}
        aria-valuetext={text}
        onChange={({ currentTarget }) => onChange(stops[currentTarget.valueAsNumber] ?? value)}
      />
    </label>
  )
}

interface IntegerFieldProps {
  readonly label: string
  readonly value: number
  readonly max: number
  /** Called when the user presses Enter or leaves the field, if it holds a new number from 1 to `max`. */
  readonly onChange: (value: number) => void
}

function IntegerField({ label, value, max, onChange }: IntegerFieldProps) {
  const id = useId()
  const [draft, setDraft] = useState<string | null>(null)
  const typed = draft === null ? value : (parseTypedNumber(draft) ?? 0)
  const isValid = typed >= 1 && typed <= max
  const commit = () => {
    if (isValid && typed !== value) onChange(typed)
    setDraft(null)
  }
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="field"
        inputMode="numeric"
        autoComplete="off"
        value={draft ?? formatInteger(value)}
        aria-invalid={!isValid}
        onChange={({ currentTarget }) => setDraft(currentTarget.value)}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && isValid && commit()}
      />
      {!isValid && (
        <p role="alert">{t('Enter a whole number from 1 to {max}.', { max: formatInteger(max) })}</p>
      )}
    </div>
  )
}

function MoreOptions({ definition }: Props) {
  const openFile = useFilePicker()
  const { title, randomizeLastIntervention } = definition
  // Shown as typed, because the stored title is trimmed, and is translated if it matches a message.
  const [typedTitle, setTypedTitle] = useState<string | null>(null)
  return (
    <details className="experiment-more">
      <summary>{t('More options')}</summary>
      <label>
        {t('Title')}
        <input
          className="field"
          value={typedTitle ?? translateStoredName(title)}
          maxLength={MAX_SCENARIO_NAME_LENGTH}
          onChange={({ currentTarget }) => {
            setTypedTitle(currentTarget.value)
            setExperiment({ ...definition, title: sanitizeNameInput(currentTarget.value) }, 'title')
          }}
          onBlur={() => setTypedTitle(null)}
        />
      </label>
      <label className="experiment-check">
        <input
          type="checkbox"
          checked={randomizeLastIntervention}
          onChange={() =>
            setExperiment({ ...definition, randomizeLastIntervention: !randomizeLastIntervention })
          }
        />
        {t('Delay the last intervention by a random fraction of the heartbeat interval')}
      </label>
      <Button onClick={openFile}>{t('Open an experiment file…')}</Button>
    </details>
  )
}

function Progress({ total }: { total: number }) {
  const status = useExperimentState((state) => state.status)
  const completed = useExperimentState((state) => state.completed)
  return (
    <>
      <progress aria-label={t('Progress')} value={completed} max={total} />
      <span className="tabular" role="status" aria-live={status === 'running' ? 'off' : 'polite'}>
        {t('{completed, number} of {total, number} runs', { completed, total })}
      </span>
      {status !== 'done' && (
        <Button small onClick={status === 'running' ? stopRuns : () => void startRuns()}>
          {status === 'running' ? t('Cancel') : t('Run again')}
        </Button>
      )}
    </>
  )
}
