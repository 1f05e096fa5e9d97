import { isPresenting, isScreenBlank, usePage } from '../../services/ui-state/page.ts'
import { Slot, type SlotProps } from '../../ui/extensions/registry.ts'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { useCommands } from '../../ui/keyboard/use-commands.ts'
import { Blank } from '../../ui/presentation/Blank.tsx'
import { OpenDialog } from '../../ui/workspace/Dialogs.tsx'
import { comparisonBindings } from './bindings.ts'
import { Foot } from './Foot.tsx'
import { Head } from './Head.tsx'
import { Side } from './Side.tsx'
import { PairContext, useNewPair, usePair } from './use-pair.ts'
// Before an audience, words are as large here as in the hall.
import '../../ui/presentation/hall-stage.css'
import '../../ui/presentation/hall-dialogs.css'
import './what-if.css'

type Props = SlotProps['comparisonView']

/** A cluster as it is, and beside it the same one in which something is tried: both on one clock. */
export function WhatIf({ whatIf, onExplore }: Props) {
  const pair = useNewPair(whatIf)
  // It is there before the next frame is drawn.
  if (pair === null) return <div className="what-if" aria-busy="true" />
  return (
    <PairContext value={pair}>
      <Both onExplore={onExplore} />
    </PairContext>
  )
}

function Both({ onExplore }: Pick<Props, 'onExplore'>) {
  const pair = usePair()
  const presenting = usePage(isPresenting)
  const isBlank = usePage(isScreenBlank)
  useCommands({ target: pair.other, bindings: comparisonBindings(pair) })
  return (
    <div className={presenting ? 'what-if presenting hall' : 'what-if'}>
      <Head />
      <main className="what-if-sides">
        <Side side={0} onExplore={onExplore} />
        <RunContext value={pair.other}>
          <Side side={1} onExplore={onExplore} />
        </RunContext>
      </main>
      <Foot />
      <RunContext value={pair.other}>
        <OpenDialog />
      </RunContext>
      {presenting && <Slot name="remoteControl" />}
      {presenting && isBlank && <Blank />}
    </div>
  )
}
