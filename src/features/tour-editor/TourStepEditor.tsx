import { ArrowDown, ArrowUp, MousePointerClick, Trash2, X } from 'lucide-react'
import { useEffect } from 'react'
import { serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import {
  type HighlightTarget,
  MAX_TOUR_STEP_NOTES_LENGTH,
  MAX_TOUR_STEP_TEXT_LENGTH,
  type TourPanelId,
  type TourStep,
} from '#core/scenario/tour-step.ts'
import { toggleStageTool } from '#services/selection/selection.ts'
import {
  deleteTourStep,
  moveTourStepToPlayhead,
  reorderTourStep,
  toggleTourStepHighlight,
  updateTourStep,
} from '#services/tour/step-editing.ts'
import { Button } from '#ui/components/Button.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { formatServerName } from '#ui/components/format.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useIsAtTourStep } from '#ui/hooks/use-tour.ts'
import { AutosaveTextField } from './AutosaveTextField.tsx'
import { applyPendingFocus, requestTourStepEditorFocus } from './pending-focus.ts'
import { TourQuestionEditor } from './TourQuestionEditor.tsx'

interface Props {
  readonly index: number
  readonly step: TourStep
  /** The number of steps in the tour. */
  readonly count: number
}

/** The form for one tour step: its text, highlighted targets, question, speaker notes, panels and position. */
export function TourStepEditor({ index, step, count }: Props) {
  const run = useRun()
  const write = (field: 'text' | 'notes') => (text: string, coalesce: boolean) =>
    updateTourStep(run, index, { [field]: text }, coalesce)
  useEffect(applyPendingFocus)
  return (
    <div className="step-editor">
      <AutosaveTextField
        label={t('Step text')}
        value={translateStepText(step.text)}
        maxLength={MAX_TOUR_STEP_TEXT_LENGTH}
        rows={3}
        help={t('Surround text with ** to make it bold.')}
        onSave={write('text')}
      />
      <StepTargetsField step={step} />
      <TourQuestionEditor index={index} step={step} />
      <AutosaveTextField
        label={t('Speaker notes')}
        value={step.notes}
        maxLength={MAX_TOUR_STEP_NOTES_LENGTH}
        rows={2}
        help={t('Only the speaker sees these notes. They are saved in files, but not in links.')}
        onSave={write('notes')}
      />
      <VisiblePanelsField index={index} shows={step.shows} />
      <StepActions index={index} count={count} />
    </div>
  )
}

const OPTIONAL_PANELS: readonly { readonly panel: TourPanelId; readonly name: string }[] = [
  { panel: 'logs', name: t('Logs') },
  { panel: 'timeline', name: t('Timeline') },
]

/** Checkboxes for the panels (logs, timeline) that a tour step shows in presentation mode. */
function VisiblePanelsField({ index, shows }: { index: number; shows: TourStep['shows'] }) {
  const run = useRun()
  return (
    <fieldset className="step-inline-fields">
      <legend>{t('In present mode, also show')}</legend>
      {OPTIONAL_PANELS.map(({ panel, name }) => (
        <label key={panel}>
          <input
            type="checkbox"
            checked={shows.includes(panel)}
            onChange={({ currentTarget: { checked } }) =>
              updateTourStep(run, index, {
                shows: checked ? [...shows, panel] : shows.filter((candidate) => candidate !== panel),
              })
            }
          />
          {name}
        </label>
      ))}
    </fieldset>
  )
}

/** Buttons that reorder a tour step, move it to the current playback time or delete it. */
function StepActions({ index, count }: { index: number; count: number }) {
  const run = useRun()
  const isAtStep = useIsAtTourStep()
  return (
    <div className="step-position">
      <Button
        label={t('Move up')}
        disabledReason={index === 0 ? t('This is already the first step.') : null}
        onClick={() => reorderTourStep(run, index, -1)}
      >
        <ArrowUp aria-hidden="true" />
      </Button>
      <Button
        label={t('Move down')}
        disabledReason={index === count - 1 ? t('This is already the last step.') : null}
        onClick={() => reorderTourStep(run, index, 1)}
      >
        <ArrowDown aria-hidden="true" />
      </Button>
      <Button
        disabledReason={
          isAtStep ? t('The step is already set to this moment. Go to another moment first.') : null
        }
        onClick={() => moveTourStepToPlayhead(run, index)}
      >
        {t('Move to this moment')}
      </Button>
      <Button singleClick label={t('Delete the step')} onClick={() => deleteTourStep(run, index)}>
        <Trash2 aria-hidden="true" />
      </Button>
    </div>
  )
}

/** Form field for the servers, links, messages and log entries that a tour step highlights. */
function StepTargetsField({ step }: { step: TourStep }) {
  const run = useRun()
  const servers = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const others = listServerAndLinkTargets(servers).filter(
    (candidate) => !targetNames(step).includes(formatTarget(candidate)),
  )
  const startPicking = () => {
    requestTourStepEditorFocus('targets')
    toggleStageTool(run, 'point')
    smoothScrollIntoView(document.querySelector('.stage'), 'nearest')
  }
  return (
    <fieldset className="step-highlights">
      <legend>{t('Highlights')}</legend>
      {step.targets.map((target) => (
        <span key={JSON.stringify(target)} className="chip">
          {formatTarget(target)}
          <Button
            variant="quiet"
            small
            singleClick
            label={t('Remove the highlight on {target}', { target: formatTarget(target) })}
            onClick={() => toggleTourStepHighlight(run, target)}
          >
            <X aria-hidden="true" />
          </Button>
        </span>
      ))}
      <div>
        <Button onClick={startPicking}>
          <MousePointerClick aria-hidden="true" /> {t('Pick in the diagram')}
        </Button>
        <select
          className="field"
          aria-label={t('Highlight a server or a link')}
          value=""
          onChange={({ currentTarget }) => {
            const target = others[Number(currentTarget.value)]
            if (target !== undefined) toggleTourStepHighlight(run, target)
          }}
        >
          <option value="">{t('or choose…')}</option>
          {others.map((target, i) => (
            <option key={formatTarget(target)} value={i}>
              {formatTarget(target)}
            </option>
          ))}
        </select>
      </div>
    </fieldset>
  )
}

const targetNames = ({ targets }: TourStep): readonly string[] => targets.map(formatTarget)

function listServerAndLinkTargets(servers: number): readonly HighlightTarget[] {
  const ids = Array.from({ length: servers }, (_, i) => serverId(i + 1))
  return [
    ...ids.map((server): HighlightTarget => ({ kind: 'server', server })),
    ...ids.flatMap((from) =>
      ids.filter((to) => to > from).map((to): HighlightTarget => ({ kind: 'link', from, to })),
    ),
  ]
}

/** Returns the first line of a tour step's text, or of its question if it has no text. */
export function formatTourStepLabel({ text, question }: TourStep): string {
  const label = translateStepText(text).replaceAll('**', '').trim() || question?.text || t('No text yet')
  return label.split('\n', 1)[0] ?? label
}

function formatTarget(target: HighlightTarget): string {
  switch (target.kind) {
    case 'server':
      return formatServerName(target.server)
    case 'entry':
      return target.server === null
        ? t('Entry {index}', { index: target.index })
        : t('Entry {index} on {server}', { index: target.index, server: formatServerName(target.server) })
    case 'link':
      return t('Link {from}–{to}', { from: formatServerName(target.from), to: formatServerName(target.to) })
    case 'message':
      return t('Message from {from} to {to}', {
        from: endpointName(target.message.from),
        to: endpointName(target.message.to),
      })
    default:
      return target.name
  }
}

const endpointName = (id: number): string => (id <= 9 ? formatServerName(id) : `C${id - 10}`)
