// Runs the monkey test (random input) against the build: `npm run monkey -- --seconds 180 --seed 7`.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

const { values } = parseArgs({
  options: { seconds: { type: 'string', default: '180' }, seed: { type: 'string', default: '1' } },
})
const env = {
  ...process.env,
  WHITEWATER_MONKEY_SECONDS: values.seconds,
  WHITEWATER_MONKEY_SEED: values.seed,
}
const run = fileURLToPath(new URL('../run.mjs', import.meta.url))
const { status } = spawnSync(process.execPath, [run, 'monkey'], { stdio: 'inherit', env })
process.exit(status ?? 1)
