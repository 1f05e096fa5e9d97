import { millis } from '../base/ids.ts'
import { DEFAULT_SETTINGS } from '../simulation/settings.ts'
import { ENGINE_VERSION, type Scenario } from './scenario.ts'

export const DEFAULT_SERVER_COUNT = 5

/**
 * The scenario that the app opens with: five servers and no script. With this seed, S3 is the only candidate.
 */
export const DEFAULT_SCENARIO: Scenario = {
  engine: ENGINE_VERSION,
  name: 'Fresh cluster',
  seed: 31,
  servers: DEFAULT_SERVER_COUNT,
  settings: DEFAULT_SETTINGS,
  initial: null,
  script: [],
  view: { at: millis(0), skip: null, selection: null, slowdown: 10 },
  stops: [],
}
