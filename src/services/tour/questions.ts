import type { ServerId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { startComparison } from '../ui-state/page.ts'
import { go, isWithTour, positionOf, type Tour, tourOf } from './tour.ts'

/** Chooses a server, an option or a number; a server that is chosen already is let go. */
export function choose(run: Run, what: number): void {
  const tour = tourOf(run)
  const { chosen, isAnswered, legs, index, isTravelling } = tour.getState()
  const question = legs[index]?.stop.question
  if (isAnswered || isTravelling || question == null || question.kind === 'what if') return
  if (question.kind === 'do') return void (question.server === what && go(run, 1))
  const isOne = question.kind !== 'winners' && (question.kind !== 'servers' || question.right.length === 1)
  if (isOne) tour.setState({ chosen: [what] })
  else if (chosen.includes(what)) tour.setState({ chosen: chosen.filter((one) => one !== what) })
  else tour.setState({ chosen: [...chosen, what].sort((a, b) => a - b) })
}

/** Shows the answer: where the cluster gives it, each server starts an election in a future of its own, or two runs part. */
export async function answer(run: Run): Promise<void> {
  const tour = tourOf(run)
  const { legs, index } = tour.getState()
  const stop = legs[index]?.stop
  if (stop?.question?.kind === 'what if') {
    const { act, until, text: title } = stop.question
    startComparison({ act, until, title })
  }
  if (stop?.question?.kind !== 'winners') return tour.setState({ isAnswered: true })
  const found = await run.ask({ kind: 'winners', position: positionOf(stop) })
  if (tour.getState().index === index)
    tour.setState({ isAnswered: true, candidacies: found?.candidacies ?? [] })
}

/** What the one large button does: the answer first, then the next stop. False if there is none. */
export function forward(run: Run): boolean {
  const tour = tourOf(run).getState()
  const question = tour.legs[tour.index]?.stop.question ?? null
  const asks = question !== null && question.kind !== 'do' && !tour.isAnswered && isWithTour(run, tour)
  if (!asks) return go(run, 1)
  void answer(run)
  return true
}

/** Whether servers are to be chosen at this stop, which can be done on the stage. */
export function isServerQuestion({ legs, index }: Tour): boolean {
  const kind = legs[index]?.stop.question?.kind
  return kind === 'servers' || kind === 'winners'
}

/** Whether a click on a server is an answer now, or does what is to be done. */
export function asksForServer(tour: Tour): boolean {
  const question = tour.legs[tour.index]?.stop.question
  if (question?.kind === 'do') return question.server !== null
  return isServerQuestion(tour) && !tour.isAnswered
}

/** The servers that are right, where servers are asked for; `null` before that is known. */
export function rightServers({ legs, index, candidacies }: Tour): readonly ServerId[] | null {
  const question = legs[index]?.stop.question
  if (question?.kind === 'servers') return question.right
  if (question?.kind !== 'winners' || candidacies === null) return null
  return candidacies.filter(({ wins }) => wins).map(({ server }) => server)
}
