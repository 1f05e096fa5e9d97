import type { ServerId } from '#core/base/ids.ts'
import type { CombinedFact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import { findLinkedGroups } from '../link-list.ts'
import { type Claim, claim } from './claim.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'

/**
 * Formatters for one action that changes several servers or links at once, such as "Crash all servers". The simulator
 * records each change as a fact, but a caption has space for only one, so `combineSimultaneousFacts` merges them.
 */
export const COMBINED_FACT_FORMATTERS: FactFormatters<CombinedFact['kind']> = {
  ServersCrashed: describeCrashes,
  ServersRestarted: ({ servers }) => ({
    summary: [claim('serversRestarted', '{servers} have restarted as followers.', { servers })],
    statement: claim('serversRestarted', '{servers} <b>restarted</b> as followers.', { servers }),
  }),
  ServersAdded: ({ servers }) => ({
    summary: [
      claim('serversWereAdded', '{servers} are new servers.', { servers }),
      claim('areNotMembersYet', 'They are not members yet.'),
    ],
    statement: claim('serversWereAdded', '{servers} <b>started</b> with empty logs.', { servers }),
  }),
  TimersEdited({ servers, remaining: timeLeft }) {
    const statement = claim('timersWereEdited', 'The timers of {servers} were set to {timeLeft}.', {
      servers,
      timeLeft,
    })
    return { summary: [statement], statement }
  },
  LinkSetBothWays: describeLinkCutOrRestored,
  LinksSet(fact) {
    const headline = summarizeLinks(fact)
    const statement = listLinks(fact)
    return headline === null ? { statement } : { summary: [headline], statement }
  },
  LinksChanged: (fact) => ({ statement: describeChangedLinks(fact) }),
  LinkChangedBothWays: describeLinkSettingsChange,
}

/**
 * Describes servers that crashed together, and what they lost. `unsynced` lists the servers that lost changes that they
 * had treated as durable without an fsync. `unwritten` lists those that lost entries that were still being written.
 */
function describeCrashes({ servers, unwritten, unsynced }: FactOfKind<'ServersCrashed'>): FactDescription {
  const headline = claim('serversCrashed', '{servers} have crashed.', { servers })
  const statement = claim('serversCrashed', '{servers} <b>crashed</b>.', { servers })
  if (unsynced.length > 0)
    return {
      summary: [headline, claim('serversLostUnsyncedChanges', 'Unsynced log changes were lost.')],
      statement,
      explanation: [
        claim(
          'serversLostUnsyncedChanges',
          '{faultyServers} lost log changes that had not been synced to disk.',
          { faultyServers: unsynced },
        ),
        claim('serversLostUnsyncedChanges', 'The cause is the “Reply before fsync” setting.'),
      ],
      rule: 'Fig. 2',
    }
  if (unwritten.length === 0) return { summary: [headline], statement }
  const loss = claim(
    'serversLostUnwrittenEntries',
    '{faultyServers} lost entries that were not on disk yet.',
    { faultyServers: unwritten },
  )
  return { summary: [headline, loss], statement, explanation: [loss], rule: 'Thesis §10.2.1' }
}

/** Describes a link whose two directions were both cut, both restored, or cut only from `from` to `to`. */
function describeLinkCutOrRestored({ from, to, cut }: FactOfKind<'LinkSetBothWays'>): FactDescription {
  const ends = { sender: from, recipient: to }
  if (cut === 'both')
    return {
      summary: [claim('linkIsCutBothWays', '{sender} and {recipient} can no longer reach each other.', ends)],
      statement: claim(
        'linkIsCutBothWays',
        '<b>Link cut</b> between {sender} and {recipient} in both directions.',
        ends,
      ),
    }
  if (cut === 'none')
    return {
      summary: [
        claim('linkCarriesMessagesBothWays', '{sender} and {recipient} can reach each other again.', ends),
      ],
      statement: claim(
        'linkWasRestoredBothWays',
        '<b>Link restored</b> between {sender} and {recipient} in both directions.',
        ends,
      ),
    }
  return {
    summary: [
      claim('linkIsCutOneWay', 'Messages from {sender} do not reach {recipient}.', ends),
      claim('linkIsCutOneWay', 'The other direction is not cut.'),
    ],
    statement: claim(
      'linkIsCutOneWay',
      '<b>Link cut</b> from {sender} to {recipient}, and restored in the other direction.',
      ends,
    ),
  }
}

/**
 * Sums up the changed links as one group of servers that lost or regained contact with another group. Returns `null`
 * if the links do not run between two such groups, or if some were cut and others restored.
 */
function summarizeLinks({ cut, restored }: FactOfKind<'LinksSet'>): Claim | null {
  const groups = findLinkedGroups([...cut, ...restored])
  const isMixedChange = cut.length > 0 && restored.length > 0
  if (groups === null || isMixedChange) return null
  const { isTwoWay, ...values } = groups
  if (cut.length > 0)
    return isTwoWay
      ? claim('linksAreCutBothWays', '{servers} can no longer exchange messages with {peers}.', values)
      : claim('linksAreCut', 'Messages from {servers} no longer reach {peers}.', values)
  return isTwoWay
    ? claim('linksCarryMessagesBothWays', '{servers} can exchange messages with {peers} again.', values)
    : claim('linksCarryMessages', 'Messages from {servers} can reach {peers} again.', values)
}

function listLinks({ cut: cutLinks, restored: restoredLinks }: FactOfKind<'LinksSet'>): Claim {
  if (restoredLinks.length === 0) return claim('linksWereSet', '<b>Links cut</b>: {cutLinks}.', { cutLinks })
  if (cutLinks.length === 0)
    return claim('linksWereSet', '<b>Links restored</b>: {restoredLinks}.', { restoredLinks })
  return claim('linksWereSet', '<b>Links cut</b>: {cutLinks}. Restored: {restoredLinks}.', {
    cutLinks,
    restoredLinks,
  })
}

function describeChangedLinks({ links, settings }: FactOfKind<'LinksChanged'>): Claim {
  if (settings === undefined)
    return claim('linksChanged', 'The <b>settings of {links}</b> were changed.', { links })
  return isOnlyFixedLatency(settings)
    ? claim('linksChanged', 'The <b>latency of {links}</b> was set to {latency}.', {
        links,
        latency: settings.latencyMin,
      })
    : claim('linksChanged', 'The <b>settings of {links}</b> were changed: {settings}.', { links, settings })
}

/**
 * Describes new settings, such as latency and loss, for both directions of a link. `reverse` is present only if the
 * direction from `to` to `from` got different ones. `null` settings mean that the link uses the cluster's again.
 */
function describeLinkSettingsChange({
  from,
  to,
  settings,
  reverse,
}: FactOfKind<'LinkChangedBothWays'>): FactDescription {
  const ends = { sender: from, recipient: to }
  if (reverse !== undefined) return describeUnequalDirections(ends, settings, reverse)
  return {
    statement: isOnlyFixedLatency(settings)
      ? claim(
          'linkLatencySetBothWays',
          'The <b>latency between {sender} and {recipient}</b> was set to {latency} in each direction.',
          { ...ends, latency: settings.latencyMin },
        )
      : claim(
          'linkChangedBothWays',
          '<b>Link between {sender} and {recipient} changed</b> in both directions: {settings}.',
          { ...ends, settings },
        ),
  }
}

function describeUnequalDirections(
  ends: { readonly sender: ServerId; readonly recipient: ServerId },
  settings: NetworkLinkSettings | null,
  reverse: NetworkLinkSettings | null,
): FactDescription {
  if (isOnlyFixedLatency(settings) && isOnlyFixedLatency(reverse))
    return {
      statement: claim(
        'linkLatenciesDiffer',
        'The <b>latency from {sender} to {recipient}</b> was set to {latency}, and to {reverseLatency} in the other direction.',
        { ...ends, latency: settings.latencyMin, reverseLatency: reverse.latencyMin },
      ),
    }
  const directions = [
    { ...ends, settings },
    { sender: ends.recipient, recipient: ends.sender, settings: reverse },
  ]
  return {
    statement: claim(
      'linkDirectionsDiffer',
      '<b>Link between {sender} and {recipient} changed</b>, with different settings in each direction.',
      ends,
    ),
    explanation: directions.map((values) =>
      claim('linkDirectionsDiffer', 'From {sender} to {recipient}: {settings}.', values),
    ),
  }
}

/** Whether a link has one constant latency, and never loses, duplicates or reorders a message. */
const isOnlyFixedLatency = (settings: NetworkLinkSettings | null): settings is NetworkLinkSettings =>
  settings !== null &&
  settings.latencyMin === settings.latencyMax &&
  settings.loss === 0 &&
  settings.duplicate === 0 &&
  settings.reorder === 0
