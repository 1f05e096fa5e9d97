import { assert, expect, test } from 'vitest'
import { term } from '#core/base/ids.ts'
import { emptyLogAfterSnapshot } from '#core/raft/model/log.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { InMemoryTraceWriter } from '../testing/helpers.ts'

test("a trace shows the term of the log's boundary, even if a bug has made it differ from the snapshot's", () => {
  const settings = { ...DEFAULT_SETTINGS, snapshotAt: 2, clientRate: 60 }
  const world = new World({ seed: 1, servers: 3, settings, initial: null, script: [] })
  while (world.eventCount < 500 && world.advance());
  const server = world.hosts[0]?.server
  assert(server?.snapshot)
  const { lastIncludedIndex } = server.snapshot
  server.log = emptyLogAfterSnapshot(lastIncludedIndex, term(9))
  expect(new InMemoryTraceWriter(world).lines[0]).toMatchObject({ node: 1, snap: [lastIncludedIndex, 9] })
})
