import { msg } from '#core/i18n/translate.ts'

/**
 * The captions that can introduce a run before its first event, not yet translated. Which one is shown depends on the
 * number of servers and on whether the run starts with a leader.
 *
 * These captions are part of the page's startup bundle, while the text of all other captions is downloaded later.
 */
export const OPENING_MESSAGES = {
  serversSurviveCrashes: msg('Raft keeps servers in sync, even if some crash.'),
  everyServerIsNeeded: msg(
    '{count, plural, one {Here, Raft runs on a single server.} other {Raft keeps two servers in sync, and needs both.}}',
  ),
  leads: msg(/* id: statusLeads */ '{server} leads the cluster.'),
}

/** The ID of an opening caption. */
export type OpeningClaimId = keyof typeof OPENING_MESSAGES
