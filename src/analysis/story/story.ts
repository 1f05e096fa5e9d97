// Turns the records of a run into beats. The simulation runs ahead of playback, so the story knows how an episode ends
// before it chooses what to tell of it. An event passes three choices, each made one horizon after the one before:
//
// 1. Its stages are found, once it is known which follower's repair to follow.
// 2. Its beat gets a level, once the beats that follow are known.
// 3. Its beat may still become part of a summary.
//
// Each choice sees exactly one horizon, so the beats do not depend on how far the simulation happens to have got.

import { dequal } from 'dequal'
import { countLeadingMatches } from '#core/base/count-while.ts'
import {
  type FactRecord,
  groupByEvent,
  type MessageRecord,
  type RecordedEvent,
  type RunRecords,
} from '#core/simulation/history/records.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import {
  crashesBeforeSending,
  isAboutDrop,
  isActionOutcome,
  isDropBeforeFault,
  isRaceForVote,
  resendsInVain,
} from './actions.ts'
import { BackgroundFilter } from './background.ts'
import {
  type Beat,
  type BeatContent,
  type BeatPicker,
  type Hindsight,
  joinBeats,
  type StoryOptions,
} from './beat.ts'
import { checkpoint, saveContents } from './checkpoint.ts'
import { CommandStages } from './command-stages.ts'
import { CommandPicker, isUserBeat } from './commands.ts'
import { compareCursors } from './cursor.ts'
import { addNewTerm, ElectionStages, listRoleChange } from './election-stages.ts'
import { ElectionPicker } from './elections.ts'
import { HORIZON_EVENTS } from './look-ahead.ts'
import { isInOutline } from './outline.ts'
import { type Repair, type RepairEvent, RepairTracker } from './repair-tracker.ts'
import { chooseFollower, listRepairStages, RepairPicker, summarizeRepair } from './repairs.ts'
import { RepetitionLimit } from './repetition.ts'
import { isSameRound, RoundBuilder } from './rounds.ts'
import { findCategory, isDivisibleEvent } from './topics.ts'

/** A run's records, as far as they are known. */
export interface StorySource extends Pick<RunRecords, 'facts' | 'messages'> {
  /** The index of the first event whose records are not known yet, or Infinity if the run has no more. */
  readonly knownEventCount: number
}

/** An event, and what it contributes to a repair. */
type TrackedEvent = RecordedEvent & { readonly repairEvent: RepairEvent | null }

/** A round is this many average latencies: more than its messages differ by, and less than a request and its reply. */
const ROUND_LATENCIES = 7 / 6
/** How many beats a long run keeps. */
const MIN_RETAINED_BEATS = 30_000

/** The beats of one run. Call `extend` as its records come in. After an edit, go back to a `checkpoint`. */
export class Story {
  readonly options: StoryOptions
  /** In the order of their positions. Only those before `finalEventCount` are final. */
  readonly beats: Beat[] = []
  /** The beats of this many events no longer change. It trails the known events by three horizons. */
  finalEventCount = -Infinity

  // Reading the records.
  /** The index of the first event that `extend` has not read yet. */
  private nextEvent = -Infinity
  /** The run's messages, as of the latest `extend`. */
  private messages: readonly MessageRecord[] = []
  private readonly repairs = new RepairTracker()
  /** What each event that was read contributes to a repair, by the event's first fact. */
  private readonly repairEvents = new WeakMap<FactRecord, RepairEvent>()

  // Finding the stages, one horizon later.
  /** The events that have been read, and whose stages have yet to be found, oldest first. */
  private readonly eventsAhead: TrackedEvent[] = []
  /** The settings as of the latest event whose stages were found. */
  private settingsAtStage: Settings
  /** When entries were last sent again only to be dropped, of which neither is told. */
  private vainResendAt = -1
  private readonly commands = new CommandStages()
  private readonly elections: ElectionStages
  /** Joins the stages into beats, and holds those until they get a level. */
  private readonly rounds: RoundBuilder

  // Choosing the levels, another horizon later.
  /** The settings as of the latest beat that got a level. */
  private settingsAtLevel: Settings
  /** Each gets what the one before has picked, and then `repetition` does. A story of whole events has none. */
  private readonly pickers: readonly BeatPicker[]
  private readonly repetition = new RepetitionLimit()
  private readonly background = new BackgroundFilter()
  /** The latest of `beats` that Auto speed tells. A summary may still replace it. */
  private latestMain: Beat | undefined

  constructor(settings: Settings, options: StoryOptions) {
    this.settingsAtStage = settings
    this.settingsAtLevel = settings
    this.options = options
    this.elections = new ElectionStages(options.selected)
    this.rounds = new RoundBuilder(options.selected)
    this.pickers =
      options.unit === 'stage' ? [new CommandPicker(), new RepairPicker(), new ElectionPicker()] : []
  }

  /** Returns the repair that a fact or a request is part of, if any. */
  findRepairOf(record: FactRecord | MessageRecord): Readonly<Repair> | undefined {
    return this.repairs.findRepairOf(record)
  }

  /** Returns what an event contributes to a repair, if anything, given the event's first fact. */
  findRepairEvent(first: FactRecord): RepairEvent | undefined {
    return this.repairEvents.get(first)
  }

  /** Lists the beats whose captions appear in the events from `first` on, including some that are not final. */
  listBeatsFrom(first: number): Beat[] {
    return this.beats.slice(countLeadingMatches(this.beats, ({ position }) => position.eventCount <= first))
  }

  /** Reads the records that are new since the last call. */
  extend(source: StorySource): void {
    const finalEventCount = source.knownEventCount - 3 * HORIZON_EVENTS
    if (finalEventCount === this.finalEventCount) return
    if (this.beats.length > 2 * MIN_RETAINED_BEATS) this.beats.splice(0, MIN_RETAINED_BEATS)
    this.messages = source.messages
    for (const event of groupByEvent(source, this.nextEvent)) {
      if (event.event >= source.knownEventCount) break
      this.addStagesBefore(event.event - HORIZON_EVENTS)
      this.readEvent(event)
    }
    this.addStagesBefore(source.knownEventCount - HORIZON_EVENTS)
    this.assignLevelsBefore(source.knownEventCount - 2 * HORIZON_EVENTS)
    this.finalEventCount = finalEventCount
  }

  /**
   * Returns a function that makes the story forget what it reads from now on. A weak map cannot be restored, so one may
   * hold only what reading a record again would overwrite.
   */
  checkpoint(): () => void {
    // Records, settings and the beats that have a level are many or shared, and none of them is ever changed.
    const shared: object[] = [
      this.messages,
      this.beats,
      this.options,
      this.settingsAtStage,
      this.settingsAtLevel,
    ]
    const restoreFields = checkpoint(
      this,
      (value) => 'fact' in value || 'serial' in value || shared.includes(value),
    )
    const restoreBeats = saveContents(this.beats)
    return () => {
      restoreFields()
      restoreBeats()
    }
  }

  private readEvent(event: RecordedEvent): void {
    const repairEvent = this.repairs.readEvent(event.facts, event.sent)
    if (repairEvent !== null) this.repairEvents.set(event.facts[0] as FactRecord, repairEvent)
    this.eventsAhead.push({ ...event, repairEvent })
    this.nextEvent = event.event + 1
  }

  /** Makes the first choice for the events before the index `end`, and hands their stages to `rounds`. */
  private addStagesBefore(end: number): void {
    const { eventsAhead } = this
    while (eventsAhead[0] !== undefined && eventsAhead[0].event < end) {
      const event = eventsAhead.shift() as TrackedEvent
      this.assignLevelsBefore(event.event - HORIZON_EVENTS)
      this.settingsAtStage = applySettings(this.settingsAtStage, event.facts)
      const roundMicros = measureRound(this.settingsAtStage)
      const contents = this.readContents(event, roundMicros)
      const withNewTerm = this.options.unit === 'stage' ? addNewTerm(contents, event.facts) : contents
      this.rounds.read(event, withNewTerm, roundMicros)
    }
  }

  /** Returns what there is to tell of the next event, in order: its stages, the whole event, or nothing. */
  private readContents(event: TrackedEvent, roundMicros: number): BeatContent[] {
    const { eventsAhead, options } = this
    if (isDropBeforeFault(event, eventsAhead) || isRaceForVote(event, eventsAhead)) return []
    if (resendsInVain(event, eventsAhead)) this.vainResendAt = event.at
    const round = event.repairEvent?.repair.round
    if (round !== undefined) round.followed ??= chooseFollower(round, options)
    // A lesson delays messages and sets timers only to arrange its scene, so it does not tell what became of them.
    const facts = event.facts
      .filter((record) => options.unit === 'stage' || !isActionOutcome(record))
      .filter(({ fact, at }) => at !== this.vainResendAt || !isAboutDrop(fact))
    const category = findCategory(facts)
    // The rejections of a repair that is only summed up would interrupt the story.
    if (category?.topic === 'appendRefused' && isStageOfOtherRepair(event))
      return listRoleChange(facts).map((content) => ({ ...content, endsAfter: undefined }))
    const whole = category === null ? [] : [{ ...category, facts }]
    if (options.unit === 'event') return whole
    const stages = this.readStages(event, roundMicros)
    if (stages === 'whole') return whole
    if (stages.length === 0) return this.readRoutineEvent(event, roundMicros)
    // The rest of this event is the sending, which must not appear to have happened.
    if (stages[0]?.stage === 'append' && crashesBeforeSending(event, eventsAhead)) return stages.slice(0, 1)
    return coverWholeEvent(stages, facts)
  }

  /**
   * Returns an event's stages in the followed repair, or else in another repair, a command or an election. A routine
   * event has none. One that is worth a beat, but is not divided into stages, gives `'whole'`.
   */
  private readStages(event: TrackedEvent, roundMicros: number): BeatContent[] | 'whole' {
    const { facts, repairEvent } = event
    // Both must read the event even if their stages are not used, to keep their fields up to date.
    const ofCommands = this.commands.read(event)
    const ofElection = this.elections.read(event, this.eventsAhead, roundMicros)
    if (!isDivisibleEvent(facts)) return 'whole'
    // A follower that hears of a command's commit along with the others shares their caption.
    const learnsWithOthers = repairEvent?.stages[0]?.stage === 'apply' && ofCommands.length > 0
    if (repairEvent?.stages.length && isFollowed(repairEvent.repair) && !learnsWithOthers)
      return listRepairStages(repairEvent, facts)
    const summary = summarizeRepair(facts)
    const ofReplication = summary ? [summary] : ofCommands
    const roleChange = listRoleChange(facts)
    if (ofReplication.length > 0) return [...roleChange, ...ofReplication]
    if (ofElection.length > 0) return ofElection
    // An event that goes on to something else worth telling, such as a snapshot's installation, is told whole.
    const others = facts.filter((record) => record !== roleChange[0]?.facts[0])
    return findCategory(others) === null ? roleChange : 'whole'
  }

  /** An event with no topic, such as a heartbeat, may still show that a write is stuck or is sent again. */
  private readRoutineEvent(event: TrackedEvent, roundMicros: number): BeatContent[] {
    const stuck = this.commands.markStuckWrites(event, this.eventsAhead, roundMicros)
    return stuck.length > 0 ? stuck : this.commands.countResend(event, this.messages)
  }

  /** Makes the second and third choices for the beats that end before the event `end`, and moves them to `beats`. */
  private assignLevelsBefore(end: number): void {
    const { beats: beatsAhead } = this.rounds
    while (beatsAhead[0] !== undefined && beatsAhead[0].position.eventCount <= end) {
      const beat = beatsAhead.shift() as Beat
      this.settingsAtLevel = applySettings(this.settingsAtLevel, beat.facts)
      const silenceMicros = beat.at - (this.beats.at(-1)?.position.at ?? 0)
      this.repetition.noteSilence(silenceMicros / this.settingsAtLevel.electionTimeoutMax)
      const hindsight = this.createHindsight(beat)
      const picked = this.pick(beat, hindsight)
      if (picked === null) this.beats.push(beat)
      else this.addToMainLevel(beat, picked, hindsight)
    }
  }

  private createHindsight({ position }: Beat): Hindsight {
    const roundMicros = measureRound(this.settingsAtLevel)
    const listAhead = (rounds = Infinity) =>
      this.rounds.beats.filter(({ at }) => at - position.at <= rounds * roundMicros)
    return { previous: this.latestMain, latencyMin: this.settingsAtLevel.latencyMin, roundMicros, listAhead }
  }

  /** Passes a beat through the pickers. Returns what Auto speed tells of it, if anything. */
  private pick(beat: Beat, hindsight: Hindsight): Beat | null {
    let picked: Beat | null = beat
    for (const picker of [...this.pickers, this.repetition]) picked &&= picker.pick(picked, hindsight)
    if (this.options.unit === 'stage') {
      this.background.read(beat, hindsight)
      if (this.background.leavesOut(beat)) picked = null
    }
    // What became of the user's own action is always told, such as the arrival of a message that they held.
    return picked === null && beat.facts.some(isActionOutcome) ? beat : picked
  }

  /** Adds what was picked of a beat. If the previous caption is similar, as for two commits, one summary replaces both. */
  private addToMainLevel(beat: Beat, picked: Beat, hindsight: Hindsight): void {
    const { beats, latestMain } = this
    let told = picked
    if (latestMain !== undefined && canSumUp(latestMain, picked, hindsight)) {
      const demoted = latestMain.isSummary ? [] : [{ ...latestMain, level: 'detail' } as const]
      beats.splice(beats.lastIndexOf(latestMain), 1, ...demoted)
      told = { ...joinBeats(latestMain, picked), isSummary: true }
    }
    this.latestMain = { ...told, level: isInOutline(told) ? 'outline' : 'main' }
    // Stepping still shows the beat that a summary stands in for. The summary may end before it.
    const added = told === beat ? [this.latestMain] : [beat, this.latestMain]
    beats.push(...added.sort((a, b) => compareCursors(a.position, b.position)))
  }
}

/** Whether the story follows a repair, as opposed to summing it up. */
export const isFollowed = ({ round, follower }: Repair): boolean => round.followed === follower

const isStageOfOtherRepair = ({ repairEvent }: TrackedEvent): boolean =>
  repairEvent !== null && repairEvent.stages.length > 0 && !isFollowed(repairEvent.repair)

/** Whether two beats that Auto speed would tell in a row can share one caption. */
function canSumUp(earlier: Beat, later: Beat, { roundMicros, latencyMin }: Hindsight): boolean {
  if (later.messages || later.topic === 'defeat' || (later.repair && !later.isSummary)) return false
  // A commit that can wait holds nothing up, so its caption need not be late for the sake of a distant one.
  if (earlier.canWait && later.at - earlier.position.at > latencyMin) return false
  // The commits of one round of requests spread over that round and the round of replies.
  if (!isSameRound(earlier, later, (later.stage === 'commit' ? 2 : 1) * roundMicros)) return false
  const areUsersCommands = [earlier, later].every((beat) => isUserBeat(beat, 'append', 'commit'))
  return areUsersCommands
    ? earlier.entries?.leader === later.entries?.leader
    : dequal(earlier.entries, later.entries)
}

/** Extends the last of an event's stages to the end of the event, with all the facts that no other stage has. */
function coverWholeEvent(stages: readonly BeatContent[], facts: readonly FactRecord[]): BeatContent[] {
  const earlier = stages.slice(0, -1)
  const last = stages.at(-1) as BeatContent
  const remaining = facts.filter((record) => !earlier.some((stage) => stage.facts.includes(record)))
  return [...earlier, { ...last, endsAfter: undefined, facts: [...new Set([...last.facts, ...remaining])] }]
}

function applySettings(settings: Settings, facts: readonly FactRecord[]): Settings {
  const changes = facts.flatMap(({ fact }) => (fact.kind === 'SettingsChanged' ? fact.settings : []))
  return changes.length === 0 ? settings : Object.assign({}, settings, ...changes)
}

const measureRound = ({ latencyMin, latencyMax }: Settings): number =>
  Math.max(1, (ROUND_LATENCIES * (latencyMin + latencyMax)) / 2)
