import { RunWriter } from '../../../analysis/trace/writing/run-writer.ts'
import { millis } from '../../../core/base/ids.ts'
import {
  at,
  heal,
  isolate,
  put,
  scenario,
  steadfast,
  tell,
  timeOut,
  view,
} from '../../../core/scenario/script-builders.ts'
import { runTo } from '../../../core/simulation/position.ts'
import { World } from '../../../core/simulation/world.ts'

/** S3 misses an entry and is elected all the same, because voters do not compare logs. */
const broken = scenario({
  name: 'Votes without comparing logs',
  seed: 3,
  servers: 3,
  settings: { ...steadfast, voteWithoutComparing: true },
  script: [
    at(10, timeOut(1)),
    at(60, tell(1, put('x', '1'))),
    at(200, isolate(3)),
    at(220, tell(1, put('x', '4'))),
    at(330, heal),
    at(331, timeOut(3)),
  ],
  view: view(0, 1),
})

/** A trace of a Raft with one mistake, to try the page with. */
export function exampleTrace(): string {
  const world = new World(broken)
  const lines: string[] = []
  const writer = new RunWriter(world, (line) => lines.push(`${JSON.stringify(line)}\n`))
  world.trace = writer
  runTo(world, millis(500), null)
  writer.end()
  return lines.join('')
}
