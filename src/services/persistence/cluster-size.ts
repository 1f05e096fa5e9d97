import { MAX_SERVERS } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { setPlaying } from '../actions/playback.ts'
import { createBlankScenario } from './library.ts'
import { openScenario } from './open-scenario.ts'

/** The sizes that a cluster can start with. */
export const CLUSTER_SIZES = Array.from({ length: MAX_SERVERS }, (_, i) => i + 1)

/** Formats a cluster size, such as "5 servers". */
export const formatClusterSize = (servers: number): string =>
  servers === 1 ? '1 server' : `${servers} servers`

/** Opens and plays a new cluster with the current seed and settings. An edited scenario is saved first. */
export function startClusterOfSize(run: Run, servers: number): void {
  const { frame, scenario } = run.state.getState()
  const settings = frame?.settings ?? scenario.settings
  void openScenario(run, { ...createBlankScenario(servers, scenario.seed), settings })
  setPlaying(run, true)
}
