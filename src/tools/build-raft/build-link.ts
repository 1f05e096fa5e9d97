import { t } from '#core/i18n/translate.ts'
import { decodeUrlFragment, encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { MAX_PROGRAM_LENGTH } from './model/sandbox/program-error.ts'
import { BUILD_RAFT_STAGES } from './model/stages/stages.ts'

/** What a shared link (`#/build/b1.…`) holds. Without `source`, the recipient's own program runs the scenario. */
export interface BuildLink {
  /** Counts from 1. */
  readonly stage: number
  readonly scenario: Scenario
  readonly source: string | null
}

const LINK_PREFIX = 'b'

/** Encodes a link as URL-safe text. Resolves to `null` if it would be too long to open. */
export async function encodeBuildLink({ stage, scenario, source }: BuildLink): Promise<string | null> {
  const json = JSON.stringify({ stage, scenario: await encodeScenarioLink(scenario, null), source })
  const fragment = await encodeUrlFragment(LINK_PREFIX, new TextEncoder().encode(json))
  const encoded = fragment.slice('#'.length)
  // The decoder enforces the size limits, so try it.
  const canBeOpened = typeof (await decodeBuildLink(encoded)) !== 'string'
  return canBeOpened ? encoded : null
}

/** Reverses `encodeBuildLink`. Resolves to an error message if the link is invalid. */
export async function decodeBuildLink(encoded: string): Promise<BuildLink | string> {
  const payload = await decodeUrlFragment(LINK_PREFIX, encoded)
  if (payload === 'cut short') return t('The end of this link is missing. Copy the whole link and try again.')
  // Any other string from the decoder is an error too. It leaves the fields undefined, so the link counts as damaged.
  const { stage, scenario, source } = typeof payload === 'string' ? {} : parseObject(payload)
  const isStage = typeof stage === 'number' && BUILD_RAFT_STAGES[stage - 1] !== undefined
  const isSource = source === null || (typeof source === 'string' && source.length <= MAX_PROGRAM_LENGTH)
  if (!isStage || !isSource || typeof scenario !== 'string')
    return t('This link is damaged. Check that it was copied correctly.')
  const decoded = await decodeScenarioLink(scenario)
  return decoded.ok ? { stage, scenario: { ...decoded.scenario, steps: [] }, source } : decoded.sentence
}

/** Parses UTF-8 JSON into an object whose fields are yet to be checked. Invalid JSON gives an empty object. */
function parseObject(payload: Uint8Array): Record<string, unknown> {
  try {
    return Object(JSON.parse(new TextDecoder().decode(payload)))
  } catch {
    return {}
  }
}
