// Converts a scenario to and from the fragment of a share URL. The link holds the whole scenario, and the recipient's
// browser replays it.

import type { Micros } from '../base/ids.ts'
import { joinSentences } from '../i18n/join.ts'
import { t } from '../i18n/translate.ts'
import { DecodeError } from './encoding/bytes.ts'
import { WEB_PAGE_LIMITS } from './encoding/fragment-size.ts'
import { decodeUrlFragment, encodeUrlFragment } from './encoding/url-fragment.ts'
import type { Scenario } from './scenario.ts'
import { decodeScenarioBytes, encodeScenarioBytes, type LinkOptions } from './scenario-codec.ts'
import { validateScenario } from './validate.ts'

/** The longest URL, in characters, that is safe to share. Some chat apps truncate messages at 2,000. */
export const MAX_SHARE_URL_LENGTH = 1900

/** The first letter of the fragment, which distinguishes a scenario's link from the other kinds. */
const LINK_PREFIX = 'w'

type LinkProblem = 'cut short' | 'newer version' | 'not a scenario'

/** The scenario and expected state hash decoded from a share URL, or an error message to show to the user. */
export type ScenarioLinkDecodeResult =
  | ({ readonly ok: true; readonly scenario: Scenario; readonly stateHash: number | null } & LinkOptions)
  | { readonly ok: false; readonly problem: LinkProblem; readonly sentence: string }

/** Whether a complete URL is short enough to send in a chat message. */
export const fitsShareUrlLimit = (link: string): boolean => link.length <= MAX_SHARE_URL_LENGTH

/**
 * Encodes a scenario as a URL fragment such as `#w1.…`. `stateHash` is the hash of the simulation's state at the
 * position where the link opens, or `null` if unknown. It lets the recipient verify that the replay is identical.
 */
export const encodeScenarioLink = (
  scenario: Scenario,
  stateHash: number | null,
  options?: LinkOptions,
): Promise<string> => encodeUrlFragment(LINK_PREFIX, encodeScenarioBytes(scenario, stateHash, options))

/** Decodes and validates a fragment from `encodeScenarioLink`. Errors are returned, not thrown. */
export async function decodeScenarioLink(fragment: string): Promise<ScenarioLinkDecodeResult> {
  const payload = await decodeUrlFragment(LINK_PREFIX, fragment, WEB_PAGE_LIMITS)
  if (payload === 'too long')
    return failure('not a scenario', t(/* id: linkTooLong */ 'The link is too long.'))
  if (payload === 'damaged') return failure('not a scenario')
  return typeof payload === 'string' ? failure(payload) : decodePayload(payload)
}

function decodePayload(payload: Uint8Array): ScenarioLinkDecodeResult {
  try {
    const { scenario, ...hashAndOptions } = decodeScenarioBytes(payload)
    const validation = validateScenario(scenario)
    if (!validation.ok) return failure('not a scenario', validation.sentence)
    return { ok: true, scenario: validation.scenario, ...hashAndOptions }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return failure(error.reason === 'newer' ? 'newer version' : 'not a scenario')
  }
}

const LINK_ERRORS: Readonly<Record<LinkProblem, string>> = {
  'cut short': t(
    /* id: linkIncomplete */ 'This link is incomplete. Ask the sender to resend it, or to send a file.',
  ),
  'newer version': t(
    /* id: linkNewerVersion */ 'This link is from a newer version of Whitewater. Reload the page to update.',
  ),
  'not a scenario': t(/* id: linkInvalid */ 'This link does not contain a valid scenario.'),
}

const failure = (problem: LinkProblem, detail = ''): ScenarioLinkDecodeResult => ({
  ok: false,
  problem,
  sentence: joinSentences(LINK_ERRORS[problem], detail),
})

/** Returns the warning shown when the replayed state at time `at` does not match the hash in the link. */
export const describeSharedReplayMismatch = (at: Micros): string =>
  t(
    /* id: replayMismatch */ 'This scenario replays differently here: by {time} ms, the run has diverged from the one that was shared.',
    { time: at / 1000 },
  )
