import type { Claim } from '#content/narration/facts/claim.ts'
import { OPENING_MESSAGES, type OpeningClaimId } from '#content/narration/opening.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'

interface OpeningClaim extends Claim {
  readonly id: OpeningClaimId
  readonly values: { readonly count?: number; readonly server?: ServerId }
}

/**
 * Returns the caption before the first event. It has little more than two seconds to be read.
 * @param leader A scenario can start with a leader, which no event has made one.
 */
export function chooseOpening(serverCount: number, leader?: ServerId): OpeningClaim {
  if (leader !== undefined) return openingClaim('leads', { server: leader })
  if (serverCount <= 2) return openingClaim('everyServerIsNeeded', { count: serverCount })
  return openingClaim(serverCount === 5 ? 'fiveSurviveCrashes' : 'serversSurviveCrashes')
}

/** Translates an opening without `formatClaim`, which would bring every value's formatter into the main script. */
export const formatOpening = ({ message, values }: OpeningClaim): string =>
  t(message, { ...values, ...(values.server && { server: formatNodeName(values.server) }) })

const openingClaim = (id: OpeningClaimId, values: OpeningClaim['values'] = {}): OpeningClaim => ({
  id,
  message: OPENING_MESSAGES[id],
  values,
})
