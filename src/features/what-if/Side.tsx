import { useCallback, useMemo } from 'react'
import { presentScenario } from '../../engine/client/run/current-view.ts'
import type { StageLayout } from '../../ui/cluster/stage/geometry.ts'
import { ClusterStage } from '../../ui/cluster/stage/Stage.tsx'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { Area } from '../../ui/errors/Area.tsx'
import type { SlotProps } from '../../ui/extensions/registry.ts'
import { useMediaQuery } from '../../ui/hooks/media-query.ts'
import { ChangeHandles } from './ChangeHandles.tsx'
import { DifferenceMarks } from './DifferenceMarks.tsx'
import { LaneMarks } from './LaneMarks.tsx'
import { keepOther, keepOwn } from './state/keep.ts'
import { Tries } from './Tries.tsx'
import { useChange } from './use-change.ts'
import { useOutcome } from './use-outcome.ts'
import { usePair } from './use-pair.ts'

/** One of the two runs: its cluster, its timeline, and what became of it. */
export function Side({ side, onExplore }: { side: 0 | 1 } & Pick<SlotProps['comparisonView'], 'onExplore'>) {
  const pair = usePair()
  const isOther = side === 1
  const name = isOther ? 'What if' : 'As it is'
  const { text, were } = useChange()
  // The breakpoint at which what-if.css stacks the two runs.
  const isNarrow = useMediaQuery('(max-width: 640px), (max-width: 900px) and (orientation: portrait)')
  const marks = useCallback((layout: StageLayout) => <DifferenceMarks layout={layout} side={side} />, [side])
  const beside = useMemo(
    () => ({
      name: isOther ? 'other' : 'own',
      label: `Cluster, ${name.toLowerCase()}`,
      isOpen: isOther,
      marks,
    }),
    [isOther, marks, name],
  )
  return (
    <section className="what-if-side" aria-label={name}>
      <header className="what-if-head">
        <h2>{name}</h2>
        <span className="what-if-change">{isOther ? text : were}</span>
        {isOther && <Tries />}
        {onExplore === null ? (
          <Button
            small
            className="what-if-keep"
            aria-label={`Keep “${name}”`}
            onClick={() => (isOther ? keepOther(pair) : keepOwn())}
          >
            Keep this
          </Button>
        ) : (
          isOther && (
            <Button small className="what-if-keep" onClick={() => onExplore(presentScenario(pair.other))}>
              Try it yourself
            </Button>
          )
        )}
      </header>
      <div className="what-if-stage">
        <ClusterStage beside={beside} />
      </div>
      {/* Where there is little room, the one in which the change can be moved is enough. */}
      {(isOther || !isNarrow) && (
        <div className="what-if-time">
          <Area name="The timeline">
            <Timeline label={`Timeline, ${name.toLowerCase()}`}>
              <LaneMarks />
              {isOther && <ChangeHandles />}
            </Timeline>
          </Area>
        </div>
      )}
      <Words side={side} />
    </section>
  )
}

/** While nothing is tried, there is nothing to tell. */
const INVITATION = [
  ['This side stays as it is.', ''],
  ['Try something here.', 'Click a server, a message, or a tool above.'],
] as const

/** What the change led to on this side. */
function Words({ side }: { side: 0 | 1 }) {
  const outcome = useOutcome(side)
  const { text } = useChange()
  const [first, rest] = text === '' ? INVITATION[side] : outcome
  return (
    <p className="what-if-words">
      <b>{first}</b> {rest}
    </p>
  )
}
