import { isPresenting, isScreenBlank, useUiState } from '../../services/ui-state/page.ts'
import { FeatureSlot, type FeatureSlotProps } from '../../ui/extensions/registry.ts'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { useKeyboardCommands } from '../../ui/keyboard/use-commands.ts'
import { BlankScreen } from '../../ui/presentation/Blank.tsx'
import { ActiveDialog } from '../../ui/workspace/Dialogs.tsx'
import { comparisonBindings } from './bindings.ts'
import { ComparisonFooter } from './Foot.tsx'
import { ComparisonHeader } from './Head.tsx'
import { ComparisonPane } from './Side.tsx'
import { RunComparisonContext, useRunComparison, useStartRunComparison } from './use-pair.ts'
// The presentation stylesheets are needed because this view can be presented too.
import '../../ui/presentation/hall-stage.css'
import '../../ui/presentation/hall-dialogs.css'
import './what-if.css'

type Props = FeatureSlotProps['comparisonView']

/** Shows the current run next to a variant that the user can change, both on the same clock. */
export function WhatIfView({ whatIf, onExplore }: Props) {
  const pair = useStartRunComparison(whatIf)
  // An effect starts the comparison, so this placeholder is replaced almost immediately.
  if (pair === null) return <div className="what-if" aria-busy="true" />
  return (
    <RunComparisonContext value={pair}>
      <ComparisonLayout onExplore={onExplore} />
    </RunComparisonContext>
  )
}

function ComparisonLayout({ onExplore }: Pick<Props, 'onExplore'>) {
  const pair = useRunComparison()
  const presenting = useUiState(isPresenting)
  const isBlank = useUiState(isScreenBlank)
  useKeyboardCommands({ target: pair.variant, bindings: comparisonBindings(pair) })
  return (
    <div className={presenting ? 'what-if presenting presentation' : 'what-if'}>
      <ComparisonHeader />
      <main className="what-if-sides">
        <ComparisonPane side={0} onExplore={onExplore} />
        <RunContext value={pair.variant}>
          <ComparisonPane side={1} onExplore={onExplore} />
        </RunContext>
      </main>
      <ComparisonFooter />
      <RunContext value={pair.variant}>
        <ActiveDialog />
      </RunContext>
      {presenting && <FeatureSlot name="remoteControl" />}
      {presenting && isBlank && <BlankScreen />}
    </div>
  )
}
