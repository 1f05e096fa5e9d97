import { encodeScenarioLink, fitsShareUrlLimit } from '#core/scenario/link.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { COMPARISON_LINK_SEPARATOR } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { encodeRunLink, getIntroductionDraft, toLinkOptions } from '#services/sharing/share.ts'
import type { RunComparison } from './comparison.ts'

/**
 * Copies a link to the comparison at the current playback time. Its fragment holds the encoded original and variant,
 * with a separator between them.
 */
export async function copyComparisonLink(comparison: RunComparison): Promise<void> {
  await copyLink(createComparisonLink(comparison))
}

async function createComparisonLink({ original, variant }: RunComparison): Promise<string> {
  pausePlayback(original)
  // A comparison opens at the shared time, so it has no lead-in or summary.
  const draft = { ...getIntroductionDraft(original), opening: 'moment' } as const
  const originalLink = await encodeRunLink(original, draft)
  const { view, ...scenario } = getScenarioForExport(variant)
  const variantLink = await encodeScenarioLink({ ...scenario, view: { ...view, selection: null } }, null)
  // Each encoded link begins with `#`, which only the first one keeps.
  const suffix = COMPARISON_LINK_SEPARATOR + variantLink.slice(1)
  const url = buildPublicUrl(originalLink + suffix)
  if (fitsShareUrlLimit(url)) return url
  // The URL is too long. Drop the original's steps, which can be larger than its script.
  const linkWithoutSteps = await encodeScenarioLink(
    { ...getScenarioForExport(original), steps: [] },
    null,
    toLinkOptions(original, draft),
  )
  return buildPublicUrl(linkWithoutSteps + suffix)
}
