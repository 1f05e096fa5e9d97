import { OpenDialog } from '../../app/Dialogs.tsx'
import { isPresenting, isScreenBlank, usePage } from '../../services/ui-state/page.ts'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { Blank } from '../presentation/Blank.tsx'
import { useHost } from '../presentation/speaker/use-host.ts'
import { Foot } from './Foot.tsx'
import { Head } from './Head.tsx'
import { Side } from './Side.tsx'
import { leave } from './state/keep.ts'
import { PairContext, useNewPair, usePair } from './use-pair.ts'
import type { WhatIfProps } from './use-what-if.tsx'
import { onward, useWhatIfKeys } from './use-what-if-keys.ts'
// Before an audience, words are as large here as in the hall.
import '../presentation/hall-stage.css'
import '../presentation/hall-dialogs.css'
import './what-if.css'

/** A cluster as it is, and beside it the same one in which something is tried: both on one clock. */
export function WhatIf({ whatIf, onExplore }: WhatIfProps) {
  const pair = useNewPair(whatIf)
  // It is there before the next frame is drawn.
  if (pair === null) return <div className="what-if" aria-busy="true" />
  return (
    <PairContext value={pair}>
      <Both onExplore={onExplore} />
    </PairContext>
  )
}

function Both({ onExplore }: Pick<WhatIfProps, 'onExplore'>) {
  const pair = usePair()
  const presenting = usePage(isPresenting)
  const isBlank = usePage(isScreenBlank)
  useWhatIfKeys(pair)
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
      {presenting && <Speaker />}
      {presenting && isBlank && <Blank />}
    </div>
  )
}

/** The speaker's window goes on, and leads back from here. */
function Speaker() {
  const pair = usePair()
  useHost({ onNext: () => onward(pair), onBack: () => leave(pair) })
  return null
}
