import type { OpeningClaimId } from '#content/narration/opening.ts'
import type { ServerId } from '#core/base/ids.ts'
import { crash, put } from '#core/simulation/testing/short-scripts.ts'
import type { StateEvidence, StateOracle } from '../state-evidence.ts'
import { STATE_ORACLES } from './state.ts'

/** The oracles of the captions before the first event. They crash each server in a copy of the run. */
export const OPENING_ORACLES: Readonly<Record<OpeningClaimId, StateOracle>> = {
  serversSurviveCrashes: (_, run) => run.ids.every((id) => commitsWithout(id, run)),
  everyServerIsNeeded: ({ count }, run) =>
    count === run.ids.length && !run.ids.some((id) => commitsWithout(id, run)),
  leads: STATE_ORACLES.leads,
}

function commitsWithout(server: ServerId, run: StateEvidence): boolean {
  const rest = run.after(crash(server))
  return (
    rest.reaches(({ leaders }) => leaders.length > 0) &&
    rest
      .after(put(rest.leaders[0]))
      .reaches(({ world }) => world.highestCommitIndex > rest.world.highestCommitIndex)
  )
}
