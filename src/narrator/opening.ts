import type { Claim } from '#content/narration/facts/claim.ts'
import { OPENING_MESSAGES, type OpeningClaimId } from '#content/narration/opening.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'

interface OpeningClaim extends Claim {
  readonly id: OpeningClaimId
  readonly values: { readonly count?: number; readonly server?: ServerId }
}

/**
 * Chooses the opening: the sentence that introduces the cluster before anything has happened. It must be short, because
 * the first event replaces it after little more than two seconds.
 * @param leader The leader, if the scenario starts with one.
 */
export function chooseOpening(serverCount: number, leader?: ServerId): OpeningClaim {
  if (leader !== undefined) return openingClaim('leads', { server: leader })
  if (serverCount <= 2) return openingClaim('everyServerIsNeeded', { count: serverCount })
  return openingClaim('serversSurviveCrashes')
}

/** Translates an opening. The general `formatClaim` would bring every value's formatter into the main script. */
export const formatOpening = ({ message, values }: OpeningClaim): string =>
  t(message, { ...values, ...(values.server && { server: formatNodeName(values.server) }) })

const openingClaim = (id: OpeningClaimId, values: OpeningClaim['values'] = {}): OpeningClaim => ({
  id,
  message: OPENING_MESSAGES[id],
  values,
})
