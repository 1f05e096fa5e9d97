import { MAX_SERVERS, micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/model/topology.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { autoplay } from '../actions/playback.ts'
import { listInterventionsToCopySites } from '../actions/sites.ts'
import { openScenario } from './open-scenario.ts'
import { randomSeed } from './random.ts'

/** The sizes that a cluster can start with. */
export const CLUSTER_SIZES = Array.from({ length: MAX_SERVERS }, (_, i) => i + 1)

/** Formats a cluster size, such as "5 servers". */
export const formatClusterSize = (servers: number): string =>
  t('{count, plural, one {# server} other {# servers}}', { count: servers })

/**
 * Opens and plays a new cluster with a random seed, and the current settings and sites. If the user has edited the open
 * scenario, it is saved first.
 */
export function startClusterOfSize(run: Run, servers: number): void {
  const { frame, scenario } = run.state.getState()
  const settings = frame?.settings ?? scenario.settings
  // Sites are not a setting. They are set up by interventions at time 0.
  const script = listInterventionsToCopySites(frame?.topology ?? FLAT_TOPOLOGY).map((act) => ({
    ...beforeEventsAt(micros(0)),
    act,
  }))
  void openScenario(run, { ...createBlankScenario(servers, randomSeed()), settings, script })
  autoplay(run)
  // If the download fails, the cluster runs without this notice.
  void trackWork(import('./kept-settings.ts')).then(
    ({ showKeptSettings }) => showKeptSettings(settings),
    () => {},
  )
}

/** Creates a scenario with the given cluster size and seed, default settings and no interventions. */
export function createBlankScenario(servers: number, seed: number): Scenario {
  return {
    ...FRESH_SCENARIO,
    name: servers === 1 ? t('A single server') : t('A cluster of {servers}', { servers }),
    servers,
    seed,
  }
}
