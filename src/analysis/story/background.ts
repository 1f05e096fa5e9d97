// Background traffic is what C2 sends when steady commands are on. While an episode of the user's is open, such as the
// catch-up after a restart, that traffic only moves in the picture.

import { range } from 'd3-array'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Beat, Hindsight } from './beat.ts'
import { isUsers } from './commands.ts'
import { isFaultTopic, needsCaption, type Topic } from './topics.ts'

/** The topics of a command that takes its usual course. */
const ROUTINE_TOPICS: readonly Topic[] = [
  'request',
  'retry',
  'append',
  'send',
  'followers',
  'commit',
  'read',
  'readAnswered',
  'reply',
]
/** An episode stays open for this many rounds after its latest beat, which is as long as a command takes. */
const MIN_OPEN_ROUNDS = 4

/** Keeps background traffic out of the `main` level, from an action of the user's until nothing more comes of it. */
export class BackgroundFilter {
  /** When the open episode had its latest beat, in µs, or `null` if none is open. */
  private latestAt: number | null = null
  /** The index of the latest background entry, and the event that appended it. */
  private latestAppend = { index: 0, event: -1 }
  /** The indexes at which the user's commands were appended. */
  private readonly usersIndexes = new Set<number>()

  /** Reads the next beat, and returns whether to leave it out. It must be given every beat, told or not. */
  leavesOut(beat: Beat, { listAhead, roundMicros }: Hindsight): boolean {
    for (const record of beat.facts) this.readAppend(record)
    if (isAction(beat) || (this.latestAt !== null && !isRoutine(beat))) this.latestAt = beat.at
    // Whoever turns the traffic on wants to see it.
    if (beat.facts.some(setsRate)) this.latestAt = null
    if (this.latestAt === null || !this.isBackground(beat)) return false
    if (beat.at - this.latestAt <= MIN_OPEN_ROUNDS * roundMicros) return true
    // A later action does not keep the episode open, because an edit must not retell what was over.
    const next = listAhead().find((other) => !isRoutine(other))
    if (next === undefined || isAction(next)) this.latestAt = null
    return this.latestAt !== null
  }

  private readAppend(record: FactRecord): void {
    const { fact, event } = record
    if (fact.kind !== 'CommandAppended') return
    if (isWorkload(record)) this.latestAppend = { index: fact.index, event }
    else this.usersIndexes.add(fact.index)
  }

  private isBackground(beat: Beat): boolean {
    const { entries, event, facts } = beat
    if (!isRoutine(beat)) return false
    if (facts.some(isWorkload) || event === this.latestAppend.event) return true
    // The stages after an append name no client, so they go by their entries.
    if (entries === undefined || entries.first > this.latestAppend.index) return false
    return !range(entries.first, entries.last + 1).some((index) => this.usersIndexes.has(index))
  }
}

const isWorkload = ({ fact }: FactRecord): boolean => 'client' in fact && fact.client === WORKLOAD_CLIENT_ID

const setsRate = ({ fact }: FactRecord): boolean =>
  fact.kind === 'SettingsChanged' && fact.settings.clientRate !== undefined

const isRoutine = (beat: Beat): boolean => ROUTINE_TOPICS.includes(beat.topic) && !needsCaption(beat)

const isAction = (beat: Beat): boolean => isUsers(beat, 'request') || isFaultTopic(beat.topic)
