// The ring as data: a pure function from a moment of playback to shapes and labels. `RingDrawing` draws the result.

import { dequal } from 'dequal'
import { getSides, listCutsBetween } from '#analysis/queries/partition.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Size } from '../../scene/geometry.ts'
import { boxesOverlap, smoothstep } from '../../scene/geometry.ts'
import { memoizeByObject } from '../../scene/memoize.ts'
import { NO_SUBJECT, type PictureSubject } from '../../scene/subject.ts'
import { getChipsBox } from '../layout/chips.ts'
import { getCrownBox, MIN_FONT_SIZE_PX } from '../layout/glyph-metrics.ts'
import {
  getNodePosition,
  interpolateRingLayout,
  type PaneSize,
  type RingLayout,
} from '../layout/ring-layout.ts'
import { layOutRing, type RingContents } from '../layout/topology-layout.ts'
import { getClientOpacity, listClients } from './clients.ts'
import { countTowardMajority, type ServerCount } from './counts.ts'
import { findEvidence, placeDecisions } from './decisions.ts'
import { interpolateRingScenes } from './interpolate-scenes.ts'
import { LabelSpace, type PlacedLabel } from './label-space.ts'
import { fadeCoveredLinkLabels, placeLinkLabels } from './link-labels.ts'
import { listLosses } from './losses.ts'
import { placeMessages } from './messages.ts'
import { placePartitionSides } from './partition-sides.ts'
import { listMarkedFacts } from './recent-facts.ts'
import { describeDisc, findCrown, listServerStandings, listTimers } from './servers.ts'
import type { RingScene } from './shapes.ts'
import { findOpenVote, listStatusLabels } from './statuses.ts'

/** What a ring depends on besides the moment. Sizes are in CSS pixels. */
export interface RingOptions extends Size {
  /** No text is smaller than this. */
  readonly minFontSize?: number
  /** Draws each message as a still arrow, and each change at once. */
  readonly reducedMotion?: boolean
  /** Draws the end of each server's log beside it, for views that do not show the logs. */
  readonly showsLogs?: boolean
  /** What the picture is about. */
  readonly subject?: PictureSubject
  /** Whether playback has come to rest at a step. Each mark is then drawn whole or not at all. */
  readonly isAtRest?: boolean
  /** Picks the forced timeouts to draw as ordinary ones, because a lesson has scripted them. */
  readonly isScriptedTimeout?: (record: FactRecord) => boolean
  /** Draws the first client before it has sent anything. */
  readonly showsClient?: boolean
  /** Labels the sides of a partition only with their sizes, so as not to answer an open question. */
  readonly hidesMajority?: boolean
  /** The selected server. If its log is being repaired, that exchange is followed. */
  readonly selected?: number | null
  /** The size of the status chips, which lie over the top right corner. Servers and labels keep out from under them. */
  readonly chips?: Size | null
}

/** Builds the ring for a moment. */
export function buildRingScene(playing: PlaybackMoment, options: RingOptions): RingScene {
  const { width, height, minFontSize = MIN_FONT_SIZE_PX, chips = null } = options
  const pane = { width, height, minFontSize, chips }
  const moment = options.reducedMotion || options.isAtRest ? { ...playing, transition: 1 } : playing
  const { frame, transition } = moment
  const contents = getContents(frame)
  const layout = getLayout(contents, pane)
  const earlier = transition < 1 ? getContentsBefore(moment) : contents
  if (dequal(earlier, contents)) return buildInLayout(moment, layout, options)

  const earlierLayout = getLayout(earlier, pane)
  if (earlier.servers < contents.servers) {
    const makingRoom = interpolateRingLayout(earlierLayout, layout, smoothstep(transition / MAKE_ROOM_SHARE))
    return buildInLayout(moment, transition < MAKE_ROOM_SHARE ? makingRoom : layout, options)
  }
  const earlierFrame = { ...frame, cuts: listCutsBetween(earlier.sides) }
  return interpolateRingScenes(
    buildInLayout({ ...moment, frame: earlierFrame }, earlierLayout, options),
    buildInLayout(moment, layout, options),
    smoothstep(transition),
  )
}

/** Fills a layout. Labels get room in this order: sides, tallies, statuses, decisions, messages. */
function buildInLayout(moment: PlaybackMoment, layout: RingLayout, options: RingOptions): RingScene {
  const { subject: given = NO_SUBJECT, isAtRest = false, selected = null, reducedMotion = false } = options
  const { showsLogs = false, showsClient = false, hidesMajority = false, chips = null } = options
  const hasEvidence = findEvidence(moment, given).length > 0
  const subject = hasEvidence ? { ...given, isExclusive: true } : given
  const isAboutMessage = given.isExclusive && given.messages.length > 0
  const { frame, now } = moment
  const recent = listMarkedFacts(moment, options.isScriptedTimeout, given.caption?.start)
  const timers = frame.servers.map((server) => listTimers(server, frame.settings, now))
  const crowns = frame.servers.map((server) => findCrown(server, frame, recent))
  const crowned = frame.servers.filter((_, i) => crowns[i] !== null).map(({ id }) => id)
  // A count that was won earlier would be taken for the one that the message or the caption is about.
  const firstCounted = isAboutMessage ? frame.eventCount - 1 : (given.caption?.start.event ?? 0)
  const counted = recent.filter(({ event }) => event >= firstCounted)
  const counts = frame.servers.map((server) => countTowardMajority(server, frame.settings, counted))
  const still = placeStillParts(frame, {
    layout,
    chips,
    crowned,
    showsLogs,
    showsClient,
    hidesMajority,
    counts: counts.map(({ count }) => count),
    leases: timers.map((running) => running.some(({ kind }) => kind === 'lease')),
    facts: moment.facts,
    factCount: moment.factCount,
  })
  const space = still.space.copy()
  const decisions = placeDecisions(moment, recent, space, {
    subject,
    isAtRest,
    spaceOverStatuses: still.spaceOverStatuses,
  })
  const unlessCovered = (status: PlacedLabel | null) =>
    status && decisions.some(({ box }) => boxesOverlap(box, status.box)) ? null : status
  const messages = placeMessages(moment, {
    space,
    crowned,
    subject,
    isAtRest,
    selected,
    reducedMotion,
  })
  const losses = hasEvidence || isAboutMessage ? [] : listLosses(moment, layout)
  const labeled = [...decisions, ...messages.filter(({ isShape }) => !isShape)].map(({ box }) => box)
  const scene: RingScene = {
    layout,
    cuts: frame.cuts,
    linkLabels: fadeCoveredLinkLabels(still.linkLabels, labeled),
    servers: still.servers.map(({ disc, status }, i) => ({
      disc,
      status: unlessCovered(status),
      statusOpacity: (counts[i]?.opacity ?? 1) * getServerOpacity(disc.id, moment),
      opacity: getServerOpacity(disc.id, moment),
      timers: timers[i] ?? [],
      crown: crowns[i] ?? null,
    })),
    clients: still.clients.map((client) => {
      const opacity = showsClient ? 1 : getClientOpacity(client.id, moment)
      return opacity === 1 ? client : { ...client, opacity }
    }),
    sides: still.sides,
    regionOpacity: 1,
    decisions,
    messages,
    losses,
    hasArrows: reducedMotion,
  }
  return isAtRest ? removeFades(scene) : scene
}

/** Draws every mark that is fading at full strength. */
function removeFades(scene: RingScene): RingScene {
  const opaque = <Mark>(mark: Mark): Mark => ({ ...mark, opacity: 1 })
  return {
    ...scene,
    servers: scene.servers.map((server) => ({
      ...server,
      statusOpacity: 1,
      crown: server.crown?.opacity ? opaque(server.crown) : null,
    })),
    linkLabels: scene.linkLabels.map(opaque),
    decisions: scene.decisions.map(opaque),
    losses: scene.losses.map(opaque),
  }
}

interface StillInputs extends Pick<PlaybackMoment, 'facts' | 'factCount'> {
  readonly layout: RingLayout
  readonly chips: Size | null
  readonly crowned: readonly number[]
  readonly showsLogs: boolean
  readonly showsClient: boolean
  readonly hidesMajority: boolean
  /** Each server's tallies and whether it holds a lease, indexed by ID − 1. */
  readonly counts: readonly (ServerCount | null)[]
  readonly leases: readonly boolean[]
}

/** Places what neither moves nor fades, and returns it with the space that is left. */
const placeStillParts = memoizeByObject((frame: Frame, inputs: StillInputs) => {
  const { layout, chips, crowned, counts, leases } = inputs
  const clients = listClients(frame, inputs.facts, layout, inputs.showsClient)
  const space = new LabelSpace(layout, [
    ...crowned.map((id) => getCrownBox(getNodePosition(layout, id), layout.radius)),
    ...clients.map(({ box }) => box),
    ...(chips === null ? [] : [getChipsBox(layout, chips)]),
  ])
  const sides = placePartitionSides(frame, space, inputs.hidesMajority)
  const spaceOverStatuses = space.copy()
  const shared = { showsLog: inputs.showsLogs, isCrowded: frame.servers.length > 5 }
  const servers = listServerStandings(frame)
    .map((standing, i) => ({
      ...standing,
      ...shared,
      openVote: findOpenVote(standing, frame),
      count: counts[i] ?? null,
      hasLease: leases[i] === true,
    }))
    .sort((a, b) => Number(a.count === null) - Number(b.count === null))
    .map((source) => ({
      disc: describeDisc(source, frame, layout),
      status: space.place(
        [source.server.id],
        listStatusLabels(source),
        source.count === null ? 'status' : 'tally',
      ),
    }))
    .sort((a, b) => a.disc.id - b.disc.id)
  const placedClients = clients.map((client) => ({
    ...client,
    status: space.place([client.id], client.overflow, 'note'),
  }))

  for (const { status } of [...placedClients, ...servers.filter((_, i) => counts[i])])
    if (status) spaceOverStatuses.take(status.box)
  const linkLabels = placeLinkLabels(frame, layout).filter(({ box }) => space.isFree(box))
  return { servers, clients: placedClients, sides, linkLabels, space, spaceOverStatuses }
})

/** The part of a transition in which the servers move. New ones appear in the rest. */
const MAKE_ROOM_SHARE = 0.65

function getServerOpacity(id: number, { frame, transition }: PlaybackMoment): number {
  const isNew = frame.lastEvent?.facts.some((fact) => fact.kind === 'ServerAdded' && fact.server === id)
  return isNew ? smoothstep((transition - MAKE_ROOM_SHARE) / (1 - MAKE_ROOM_SHARE)) : 1
}

const getContents = memoizeByObject(
  ({ servers, topology, cuts }: Frame): Required<RingContents> => ({
    servers: servers.length,
    topology,
    sides: getSides({ servers, cuts }),
  }),
)

/** Returns what the ring held before the last event, if that added a server or changed a partition. Sites do not make room gradually. */
function getContentsBefore({ frame, facts, factCount }: PlaybackMoment): Required<RingContents> {
  const contents = getContents(frame)
  const records = facts.slice(
    countLeadingMatches(facts, ({ event }) => event < frame.eventCount - 1),
    factCount,
  )
  const added = records.filter(({ fact }) => fact.kind === 'ServerAdded').length
  if (added > 0 && frame.topology.sites.length > 0) return contents
  const sides = records.find(({ sidesBefore }) => sidesBefore)?.sidesBefore ?? contents.sides
  return { ...contents, servers: contents.servers - added, sides }
}

const MAX_CACHED_LAYOUTS = 8
const layouts: { readonly inputs: unknown; readonly layout: RingLayout }[] = []

/** Memoizes `layOutRing`, which is too slow for every frame. */
function getLayout(contents: RingContents, pane: PaneSize): RingLayout {
  const inputs = [contents, pane]
  const cached = layouts.find((entry) => dequal(entry.inputs, inputs))
  if (cached !== undefined) return cached.layout
  const layout = layOutRing(contents, pane)
  layouts.unshift({ inputs, layout })
  layouts.length = Math.min(layouts.length, MAX_CACHED_LAYOUTS)
  return layout
}
