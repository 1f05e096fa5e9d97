import { useShowsDecisionBoard } from '../../components/hooks/use-lesson-state.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'
import { LogMatrix } from '../logs/LogMatrix.tsx'

interface Props {
  /** The smallest font size in CSS pixels, for present mode. */
  readonly minFontSize?: number | undefined
  /** Whether a lecturer enters answers for a class, which then sees them before the solution. */
  readonly hasAudience?: boolean
}

/** Shows the servers' logs. In a lesson step that asks for a decision, it shows the decision's board instead. */
export function LogsOrDecision({ minFontSize, hasAudience = false }: Props) {
  return useShowsDecisionBoard() ? (
    <DecisionBoard minFontSize={minFontSize} hasAudience={hasAudience} />
  ) : (
    <LogMatrix minFontSize={minFontSize} />
  )
}

const DecisionBoard = lazyPane(() => import('./DecisionBoard.tsx').then((module) => module.DecisionBoard))
