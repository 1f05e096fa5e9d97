import { millis } from '../base/ids.ts'
import { DEFAULT_SETTINGS } from '../simulation/settings.ts'
import { ENGINE_VERSION, type Scenario } from './scenario.ts'

export const DEFAULT_SERVER_COUNT = 5

/** What the page opens with. With this seed, S3 is soon the only candidate. */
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
