import { MousePointerClick, X } from 'lucide-react'
import { serverId } from '../../core/base/ids.ts'
import type { HighlightTarget, TourStep } from '../../core/scenario/tour-step.ts'
import { toggleStageTool } from '../../services/selection/tools.ts'
import { toggleStepHighlight } from '../../services/tour/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { smoothScrollIntoView } from '../../ui/components/bring.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { requestStepEditorFocus } from './focus.ts'
import { formatTarget } from './stop-names.ts'

/** Edits what a step highlights. Targets are clicked on the stage or in the logs, or chosen from a list. */
export function StepTargetsField({ step }: { step: TourStep }) {
  const run = useRun()
  const servers = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const others = listServerAndLinkTargets(servers).filter(
    (one) => !targetNames(step).includes(formatTarget(one)),
  )
  const click = () => {
    requestStepEditorFocus('point')
    toggleStageTool(run, 'point')
    smoothScrollIntoView(document.querySelector('.stage'), 'nearest')
  }
  return (
    <fieldset className="step-highlights">
      <legend>What it points at</legend>
      {step.targets.map((target) => (
        <span key={JSON.stringify(target)} className="chip">
          {formatTarget(target)}
          <Button
            variant="quiet"
            small
            singleClick
            label={`Let go of ${formatTarget(target)}`}
            onClick={() => toggleStepHighlight(run, target)}
          >
            <X aria-hidden="true" />
          </Button>
        </span>
      ))}
      <div>
        <Button onClick={click}>
          <MousePointerClick aria-hidden="true" /> Click in the picture
        </Button>
        <select
          className="field"
          aria-label="Point at a server or a link"
          value=""
          onChange={({ currentTarget }) => {
            const target = others[Number(currentTarget.value)]
            if (target !== undefined) toggleStepHighlight(run, target)
          }}
        >
          <option value="">or choose …</option>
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
