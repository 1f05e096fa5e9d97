// Background traffic is what C2 sends when steady commands are on. While an episode of the user's is open, such as the
// catch-up after a restart, that traffic only moves in the picture.

import { range } from 'd3-array'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Beat, Hindsight } from './beat.ts'
import { isUserBeat } from './commands.ts'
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
  /** When the user's open episode had its latest beat, in µs, or `null` if none is open. Each action opens one. */
  private lastEpisodeBeatAt: number | null = null
  /** The index of the latest background entry and the event that appended it, or `null` before the first. */
  private lastBackgroundAppend: { readonly index: number; readonly event: number } | null = null
  /** The indexes at which the user's commands were appended. The set only grows. */
  private readonly userIndexes = new Set<number>()

  /** Reads the next beat, which may open, extend or close the user's episode. It must be given every beat, told or not. */
  read(beat: Beat, hindsight: Hindsight): void {
    for (const record of beat.facts) this.noteAppend(record)
    const extendsEpisode = this.lastEpisodeBeatAt !== null && !isRoutine(beat)
    if (isAction(beat) || extendsEpisode) this.lastEpisodeBeatAt = beat.at
    // Whoever turns the traffic on wants to see it.
    if (beat.facts.some(setsRate) || this.isEpisodeOver(beat, hindsight)) this.lastEpisodeBeatAt = null
  }

  /** Whether to leave out the beat that was just read. */
  leavesOut(beat: Beat): boolean {
    return this.lastEpisodeBeatAt !== null && this.isBackground(beat)
  }

  private noteAppend(record: FactRecord): void {
    const { fact, event } = record
    if (fact.kind !== 'CommandAppended') return
    if (isWorkload(record)) this.lastBackgroundAppend = { index: fact.index, event }
    else this.userIndexes.add(fact.index)
  }

  /** Whether a background beat finds that the open episode has been quiet for a while, and has nothing more coming. */
  private isEpisodeOver(beat: Beat, { listAhead, roundMicros }: Hindsight): boolean {
    if (this.lastEpisodeBeatAt === null || !this.isBackground(beat)) return false
    if (beat.at - this.lastEpisodeBeatAt <= MIN_OPEN_ROUNDS * roundMicros) return false
    // A later action does not keep the episode open, because an edit must not retell what was over.
    const next = listAhead().find((other) => !isRoutine(other))
    return next === undefined || isAction(next)
  }

  private isBackground(beat: Beat): boolean {
    const { entries, event, facts } = beat
    const latest = this.lastBackgroundAppend
    if (!isRoutine(beat)) return false
    if (facts.some(isWorkload) || event === latest?.event) return true
    // The stages after an append name no client, so they go by their entries.
    if (entries === undefined || latest === null || entries.first > latest.index) return false
    return !range(entries.first, entries.last + 1).some((index) => this.userIndexes.has(index))
  }
}

const isWorkload = ({ fact }: FactRecord): boolean => 'client' in fact && fact.client === WORKLOAD_CLIENT_ID

const setsRate = ({ fact }: FactRecord): boolean =>
  fact.kind === 'SettingsChanged' && fact.settings.clientRate !== undefined

const isRoutine = (beat: Beat): boolean => ROUTINE_TOPICS.includes(beat.topic) && !needsCaption(beat)

const isAction = (beat: Beat): boolean => isUserBeat(beat, 'request') || isFaultTopic(beat.topic)
