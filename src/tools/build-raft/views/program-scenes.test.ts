// @module-tag long/build-raft

import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { buildLogsScene } from '#ui/pictures/logs/scene/logs-scene.ts'
import { buildRingScene } from '#ui/pictures/ring/scene/ring-scene.ts'
import { SOLUTION_PROGRAM } from '../model/stages/programs.ts'
import { BUILD_RAFT_STAGES } from '../model/stages/stages.ts'
import { getProgramView } from '../worker/protocol.ts'
import { ProgramWorkerSession } from '../worker/session.ts'

/** The solution, except that now and then it sets its state and its messages to any value that the API allows. */
const CHAOTIC_PROGRAM = `${SOLUTION_PROGRAM.replace('class Raft', 'class Base').replaceAll('].term', ']?.term').replace('].command', ']?.command')}
const pick = (...values) => values[Math.floor(Math.random() * values.length)]
const any = () => pick(0, 1, 2, 3, 7, 1e9 - 1000)
class Raft extends Base {
  adoptTerm(term) {
    super.adoptTerm(term)
    if (Math.random() < 0.2) pick(
      () => (this.role = pick('leader', 'candidate', 'follower')),
      () => (this.currentTerm = any() % 9),
      () => (this.commitIndex = this.lastApplied = any()),
      () => this.log.splice(1 + any()),
      () => this.log.push({ term: any(), command: pick(null, {}, 'x') }),
      () => (this.matchIndex[pick(...this.peers)] = any()),
      () => (this.nextIndex[pick(...this.peers)] = any()),
      () => this.apply(any(), null),
    )()
  }
  commit(index) { if (index < 99) super.commit(index) }
  replicate(peer) {
    if (this.log[this.nextIndex[peer] - 1]) return super.replicate(peer)
    const entries = [{ term: any() }]
    this.sendAppendEntries(peer, { term: any() % 9, prevLogIndex: any(), prevLogTerm: any(), entries, leaderCommit: any() })
  }
}`

const SEEDS = Array.from({ length: byTestSize({ full: 5, long: 10 }) }, (_, i) => i + 1)

test.for(SEEDS)(
  'the picture can draw states that Raft never reaches (seed %i)',
  { tags: 'slow' },
  async (seed) => {
    const session = await ProgramWorkerSession.open(CHAOTIC_PROGRAM)
    const { scenario } = BUILD_RAFT_STAGES[3 + (seed % 5)] ?? expect.unreachable()
    const size = { width: 420, height: 400 }
    for (const moment of playMoments({ ...scenario, seed }, { session, stepMs: 270, until: millis(800) })) {
      expect(getProgramView(moment.frame)?.error).toBeNull()
      expect(buildLogsScene(moment, { ...size, hasIndexMarkers: true }).rows).toHaveLength(scenario.servers)
      expect(buildRingScene(moment, { ...size, minFontSize: 12, showsLogs: true }).servers).toHaveLength(
        scenario.servers,
      )
    }
  },
)
