import { dequal } from 'dequal'
import { getSides, listCutsBetween } from '#analysis/queries/partition.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { type FactRecord, isOneLinkChange } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { listEarlierSides } from '../../../components/selectors/side-order.ts'
import { findBeatInView } from '../../common/ballots.ts'
import type { Size } from '../../common/geometry.ts'
import { boxesOverlap, smoothstep } from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { NO_SUBJECT, type PictureSubject } from '../../common/subject.ts'
import { getChipsBox } from '../layout/chips.ts'
import { getCrownBox, MIN_FONT_SIZE_PX } from '../layout/glyph-metrics.ts'
import {
  getNodePosition,
  interpolateRingLayout,
  type PaneSize,
  type RingLayout,
} from '../layout/ring-layout.ts'
import { layOutRing, type RingContents } from '../layout/topology-layout.ts'
import { getClientOpacity, listClients, placeClientButton } from './clients.ts'
import type { ServerCount } from './counts.ts'
import { findEvidence, placeDecisions } from './decisions.ts'
import { interpolateRingScenes } from './interpolate-scenes.ts'
import { LabelSpace, type PlacedLabel } from './label-space.ts'
import { fadeCoveredLinkLabels, placeLinkLabels } from './link-labels.ts'
import { listLosses } from './losses.ts'
import { placeHandledRequest, placeMessages } from './messages.ts'
import { placePartitionSides } from './partition-sides.ts'
import { listMarkedFacts, type RecentFact } from './recent-facts.ts'
import { describeDisc, findCrown, listServerLabelSources, listTimers } from './servers.ts'
import type { RingScene } from './shapes.ts'
import { getShownCount } from './shown-count.ts'
import { findOpenVote, hasKnownTail, hasLogTail, listStatusLabels } from './statuses.ts'

/** What a ring depends on besides the moment. Sizes are in CSS pixels. */
export interface RingOptions extends Size {
  /** No text is smaller than this. */
  readonly minFontSize?: number
  /** Draws each message as a still arrow, and each change at once. */
  readonly reducedMotion?: boolean
  /** Draws the end of each server's log beside it, for views that do not show the logs. If one does not fit, none is drawn. */
  readonly showsLogs?: boolean
  /** The servers, entries and messages to emphasize, as chosen by a lesson or the current caption. */
  readonly subject?: PictureSubject
  /** Whether playback has stopped at a lesson's step, or at a rest. Nothing is then drawn half faded. */
  readonly isAtRest?: boolean
  /** Picks the forced timeouts to draw as ordinary ones, because a lesson has scripted them. */
  readonly isScriptedTimeout?: (record: FactRecord) => boolean
  /** Draws the first client before it has sent anything. */
  readonly showsClient?: boolean
  /** The labels that a button at the first client could have, longest first. One of them is given space. */
  readonly clientButton?: readonly string[] | undefined
  /** Labels the sides of a partition only with their sizes, so as not to answer an open question. */
  readonly hidesMajority?: boolean
  /** The selected server. If its log is being repaired, that repair's messages keep their labels. */
  readonly selected?: number | null
  /** The size of the status chips. Servers and labels keep out from under them. */
  readonly chips?: Size | null
}

/** Builds the ring's scene for a moment. It is a pure function. */
export function buildRingScene(actualMoment: PlaybackMoment, options: RingOptions): RingScene {
  const { width, height, minFontSize = MIN_FONT_SIZE_PX, chips = null } = options
  const pane = { width, height, minFontSize, chips }
  const skipsAnimation = options.reducedMotion || options.isAtRest
  const moment = skipsAnimation ? { ...actualMoment, transition: 1 } : actualMoment
  const { frame, transition } = moment
  // Usually, the latest event has not changed the layout.
  const contents = getContents(frame, { facts: moment.facts })
  const layout = getLayout(contents, pane)
  const earlier = transition < 1 ? getContentsBefore(moment) : contents
  if (dequal(earlier, contents)) return buildInLayout(moment, layout, options)

  // If the event added servers, the others first move apart to make space.
  const earlierLayout = getLayout(earlier, pane)
  if (earlier.serverCount < contents.serverCount) {
    const movingApart = interpolateRingLayout(
      earlierLayout,
      layout,
      smoothstep(transition / MOVE_APART_SHARE),
    )
    return buildInLayout(moment, transition < MOVE_APART_SHARE ? movingApart : layout, options)
  }
  // Otherwise, the event changed a partition, and the servers glide from the old sides to the new ones.
  const earlierFrame = { ...frame, cuts: listCutsBetween(earlier.sides) }
  return interpolateRingScenes(
    buildInLayout({ ...moment, frame: earlierFrame }, earlierLayout, options),
    buildInLayout(moment, layout, options),
    smoothstep(transition),
  )
}

/** How many entries the logs beside the servers may show, in order of preference. */
const TAIL_LENGTHS = [6, 4, 2]

/** A server without its log would seem to lack those entries, so all logs are shortened, or left out, together. */
function buildInLayout(moment: PlaybackMoment, layout: RingLayout, options: RingOptions): RingScene {
  const withLogs = moment.frame.servers.filter(hasKnownTail)
  for (const tailLength of options.showsLogs ? TAIL_LENGTHS : []) {
    const scene = placeLabels(moment, layout, options, tailLength)
    if (withLogs.every(({ id }) => hasLogTail(scene.servers[id - 1]?.status?.label))) return scene
  }
  return placeLabels(moment, layout, options, 0)
}

/**
 * Builds the scene in a given layout. Labels must not overlap, so they get space in this order:
 * 1. the labels of a partition's sides, such as "Majority: 3 of 5"
 * 2. the client's button, and the status beside each server or client, such as "Leader"
 * 3. the request of a repair, at its recipient
 * 4. the explanations of servers' decisions, such as "S1’s log is behind"
 * 5. the messages
 */
function placeLabels(
  moment: PlaybackMoment,
  layout: RingLayout,
  options: RingOptions,
  tailLength: number,
): RingScene {
  const { subject = NO_SUBJECT, isAtRest = false, selected = null, reducedMotion = false } = options
  const { showsClient = false, hidesMajority = false, chips = null } = options
  // A lesson's step may assert that, say, a vote was refused. Once that refusal has happened, the labels of
  // decisions and messages that are unrelated to it are left out.
  const hasAssertedDecision = findEvidence(moment, subject).length > 0
  const labelSubject = hasAssertedDecision ? { ...subject, isChosenByLesson: true } : subject
  // Unless the user is stepping, a lesson's step and a telling of whole events show each event's own decision.
  const showsEvents = isAtRest || labelSubject.isChosenByLesson || moment.schedule.telling.unit === 'event'
  const beat = showsEvents && subject.caption === null ? null : findBeatInView(moment)

  // Work out what each server shows. The arrays are indexed by server ID − 1.
  const { frame, now } = moment
  const recent = listMarkedFacts(moment, options.isScriptedTimeout, subject)
  const timers = frame.servers.map((server) => listTimers(server, frame.settings, now))
  const crowns = frame.servers.map((server) => findCrown(server, frame, recent))
  const crowned = frame.servers.filter((_, i) => crowns[i] !== null).map(({ id }) => id)
  const countedFacts = listFactsToCount(recent, subject, frame)
  const counts = frame.servers.map((server) => getShownCount(server, frame.settings, countedFacts))

  // Hand out the space.
  const stationary = placeStationaryParts(frame, {
    layout,
    chips,
    crowned,
    tailLength,
    showsClient,
    hidesMajority,
    clientButton: options.clientButton ?? [],
    counts: counts.map(({ count }) => count),
    leases: timers.map((running) => running.some(({ kind }) => kind === 'lease')),
    facts: moment.facts,
  })
  const space = stationary.space.copy()
  const messageOptions = { space, crowned, subject: labelSubject, beat, isAtRest, selected, reducedMotion }
  const request = placeHandledRequest(moment, messageOptions)
  const spaceOverStatuses =
    request === null ? stationary.spaceOverStatuses : stationary.spaceOverStatuses.copy()
  if (request !== null) spaceOverStatuses.take(request.box)
  const decisions = placeDecisions(moment, recent, space, {
    subject: labelSubject,
    beat,
    isAtRest,
    spaceOverStatuses,
  })
  const unlessCovered = (status: PlacedLabel | null) =>
    status && decisions.some(({ box }) => boxesOverlap(box, status.box)) ? null : status
  const messages = placeMessages(moment, messageOptions)
  // The crosses that mark lost messages are left out if the picture is about one decision or certain messages.
  const hidesLosses = hasAssertedDecision || isOnlyAboutMessages(subject)
  const losses = hidesLosses ? [] : listLosses(moment, layout)

  const uncoveredMessages = messages.filter(({ mayBeCovered }) => !mayBeCovered)
  const labelBoxes = [...decisions, ...uncoveredMessages, ...(request ? [request] : [])].map(({ box }) => box)
  const scene: RingScene = {
    layout,
    cuts: frame.cuts,
    linkLabels: fadeCoveredLinkLabels(stationary.linkLabels, labelBoxes),
    servers: stationary.servers.map(({ disc, status }, i) => ({
      disc,
      status: unlessCovered(status),
      // A log must not fade with the count above it.
      statusOpacity:
        (hasLogTail(status?.label) ? 1 : (counts[i]?.opacity ?? 1)) * getServerOpacity(disc.id, moment),
      opacity: getServerOpacity(disc.id, moment),
      timers: timers[i] ?? [],
      crown: crowns[i] ?? null,
    })),
    clients: stationary.clients.map((client) => {
      const opacity = showsClient ? 1 : getClientOpacity(client.id, moment)
      return opacity === 1 ? client : { ...client, opacity }
    }),
    sides: stationary.sides,
    clientButton: stationary.clientButton,
    // The regions of sides and sites fade only while servers glide, in `interpolateRingScenes`.
    regionOpacity: 1,
    decisions,
    request,
    messages,
    losses,
    hasArrows: reducedMotion,
  }
  return isAtRest ? removeFades(scene) : scene
}

const isOnlyAboutMessages = ({ isChosenByLesson, messages }: PictureSubject): boolean =>
  isChosenByLesson && messages.length > 0

/**
 * Returns the facts that the counts are drawn from. When the picture is about a message or a caption, older
 * facts are dropped: an election or read that was won earlier would be mistaken for the one under discussion.
 */
function listFactsToCount(
  recent: readonly RecentFact[],
  subject: PictureSubject,
  frame: Frame,
): readonly RecentFact[] {
  const firstEvent = isOnlyAboutMessages(subject) ? frame.eventCount - 1 : subject.caption?.start.event
  return firstEvent === undefined ? recent : recent.filter(({ event }) => event >= firstEvent)
}

/** Makes everything that is fading in or out opaque. A crown that has faded out completely is removed. */
function removeFades(scene: RingScene): RingScene {
  const opaque = <Part>(part: Part): Part => ({ ...part, opacity: 1 })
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

interface StationaryInputs extends Pick<PlaybackMoment, 'facts'> {
  readonly layout: RingLayout
  readonly chips: Size | null
  readonly crowned: readonly number[]
  readonly tailLength: number
  readonly showsClient: boolean
  readonly hidesMajority: boolean
  readonly clientButton: readonly string[]
  /** Each server's count and whether it holds a lease, indexed by ID − 1. */
  readonly counts: readonly (ServerCount | null)[]
  readonly leases: readonly boolean[]
}

/** With more servers than this in the cluster, or on a side of a partition, ordinary followers are not labeled. */
const MAX_UNCROWDED_SERVERS = { cluster: 5, side: 3 } as const
/** The width of the widest phone. */
const MAX_NARROW_WIDTH_PX = 440

/**
 * Places the parts that do not move between events: clients, sides, servers and link labels. Also returns two
 * maps of the free space:
 * - `space` is what is left.
 * - `spaceOverStatuses` also includes the area of the servers' statuses, except those with a count. It is the
 *   fallback for an important decision that fits nowhere else, and which then replaces a status.
 */
const placeStationaryParts = memoizeByObject((frame: Frame, inputs: StationaryInputs) => {
  const { layout, chips, crowned, counts, leases } = inputs
  const clients = listClients(frame, inputs.facts, layout, inputs.showsClient)
  const space = new LabelSpace(layout, [
    ...crowned.map((id) => getCrownBox(getNodePosition(layout, id), layout.radius)),
    ...clients.map(({ box }) => box),
    ...(chips === null ? [] : [getChipsBox(layout, chips)]),
  ])
  const sides = placePartitionSides(frame, space, inputs.hidesMajority)
  const clientButton = clients[0] ? placeClientButton(clients[0].box, inputs.clientButton, space) : null
  const spaceOverStatuses = space.copy()
  const isCrowded =
    frame.servers.length > MAX_UNCROWDED_SERVERS.cluster ||
    layout.sides.some(({ servers }) => servers.length > MAX_UNCROWDED_SERVERS.side)
  // On a crowded ring, a shorter label would squeeze in where the votes travel.
  const isNarrow = !isCrowded && layout.width <= MAX_NARROW_WIDTH_PX
  const shared = { tailLength: inputs.tailLength, isCrowded, isNarrow }
  // Gather what each server's status is written from, such as its role and membership.
  const statusSources = listServerLabelSources(frame).map((source, i) => ({
    ...source,
    ...shared,
    // The candidate that it voted for, until it learns the outcome.
    openVote: findOpenVote(source, frame),
    count: counts[i] ?? null,
    hasLease: leases[i] === true,
  }))
  // `space.place` reserves the spot that it returns, so the order matters. Servers with a count choose first.
  const inPlacingOrder = statusSources.sort((a, b) => Number(a.count === null) - Number(b.count === null))
  const servers = inPlacingOrder.map((source) => ({
    disc: describeDisc(source, frame, layout),
    status: space.place(
      [source.server.id],
      listStatusLabels(source),
      source.count === null ? 'status' : 'tally',
    ),
  }))
  servers.sort((a, b) => a.disc.id - b.disc.id)
  // A client's status goes beside it only if it overflows the client's own box.
  const placedClients = clients.map((client) => ({
    ...client,
    status: space.place([client.id], client.overflow, 'note'),
  }))

  const serversWithCounts = servers.filter((_, i) => counts[i] !== null)
  for (const { status } of [...placedClients, ...serversWithCounts])
    if (status) spaceOverStatuses.take(status.box)
  const linkLabels = placeLinkLabels(frame, layout).filter(({ box }) => space.isFree(box))
  return { servers, clients: placedClients, clientButton, sides, linkLabels, space, spaceOverStatuses }
})

/** When servers are added, the others move apart in this first part of the transition. Then the new ones fade in. */
const MOVE_APART_SHARE = 0.65

function getServerOpacity(id: number, { frame, transition }: PlaybackMoment): number {
  const isNew = frame.lastEvent?.facts.some((fact) => fact.kind === 'ServerAdded' && fact.server === id)
  return isNew ? smoothstep((transition - MOVE_APART_SHARE) / (1 - MOVE_APART_SHARE)) : 1
}

/** Returns the parts of the cluster's state that decide the layout. */
const getContents = memoizeByObject(
  (frame: Frame, { facts }: Pick<PlaybackMoment, 'facts'>): Required<RingContents> => {
    const sides = getSides(frame)
    const earlierSides = sides.length === 0 ? [] : listEarlierSides(facts)
    return { serverCount: frame.servers.length, topology: frame.topology, sides, earlierSides }
  },
)

/**
 * Returns the contents before the latest event, which differ if that event added a server or changed a partition. In a
 * cluster with sites, the servers do not move apart gradually for a new one, so the current contents are returned for
 * that event.
 */
function getContentsBefore({ frame, facts }: PlaybackMoment): Required<RingContents> {
  const contents = getContents(frame, { facts })
  let first = countLeadingMatches(facts, ({ event }) => event < frame.eventCount - 1)
  while (first < facts.length && isOneLinkChange(facts[first - 1], facts[first])) first--
  const records = facts.slice(first)
  const addedCount = records.filter(({ fact }) => fact.kind === 'ServerAdded').length
  if (addedCount > 0 && frame.topology.sites.length > 0) return contents
  const before = { ...contents, serverCount: contents.serverCount - addedCount }
  const sides = records.find(({ sidesBefore }) => sidesBefore)?.sidesBefore
  if (sides === undefined) return before
  const earlierSides = sides.length === 0 ? [] : listEarlierSides(facts.slice(0, first))
  return { ...before, sides, earlierSides }
}

const MAX_CACHED_LAYOUTS = 8
const layouts: { readonly inputs: unknown; readonly layout: RingLayout }[] = []

/** Memoizes `layOutRing`, which is too slow to run in every animation frame. */
function getLayout(contents: RingContents, pane: PaneSize): RingLayout {
  const inputs = [contents, pane]
  const cached = layouts.find((entry) => dequal(entry.inputs, inputs))
  if (cached !== undefined) return cached.layout
  const layout = layOutRing(contents, pane)
  layouts.unshift({ inputs, layout })
  layouts.length = Math.min(layouts.length, MAX_CACHED_LAYOUTS)
  return layout
}
