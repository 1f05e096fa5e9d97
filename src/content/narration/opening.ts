import { msg } from '#core/i18n/translate.ts'

/** The captions before the first event, by claim ID. Unlike all others, they are in the main script. */
export const OPENING_MESSAGES = {
  fiveSurviveCrashes: msg('Five servers keep one log, even if some crash.'),
  serversSurviveCrashes: msg('The servers keep one log, even if some crash.'),
  everyServerIsNeeded: msg(
    '{count, plural, one {A single server keeps the log.} other {Two servers keep one log. Both are needed.}}',
  ),
  leads: msg(/* id: statusLeads */ '{server} leads the cluster.'),
}

export type OpeningClaimId = keyof typeof OPENING_MESSAGES
