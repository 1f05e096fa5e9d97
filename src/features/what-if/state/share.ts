import { encodeScenarioLink, fitsShareUrlLimit } from '../../../core/scenario/link.ts'
import { getCurrentScenario } from '../../../engine/client/run/current-view.ts'
import { pausePlayback } from '../../../services/actions/navigate.ts'
import { replaceFragment, toAbsoluteUrl } from '../../../services/routing/navigation.ts'
import { COMPARISON_SEPARATOR } from '../../../services/routing/routes.ts'
import { copyTextToClipboard, createShareLink } from '../../../services/sharing/share.ts'
import { showToast } from '../../../services/ui-state/page.ts'
import type { RunComparison } from './pair.ts'

/** Copies a link that opens both runs at the playhead. If copying fails, puts the link in the address bar. */
export async function copyComparisonLink(pair: RunComparison): Promise<void> {
  const address = createComparisonLink(pair)
  if (await copyTextToClipboard(address)) return showToast('Link to both copied')
  replaceFragment(new URL(await address).hash)
  showToast('This browser does not let the page copy. The link stands in the address bar.', 'bad')
}

async function createComparisonLink({ original, variant }: RunComparison): Promise<string> {
  pausePlayback(original)
  const { url } = await createShareLink(original)
  const { view, ...scenario } = getCurrentScenario(variant)
  const link = await encodeScenarioLink({ ...scenario, view: { ...view, selection: null } }, null)
  const both = url + COMPARISON_SEPARATOR + link.slice(1)
  if (fitsShareUrlLimit(both)) return both
  // Too long: drop the tour, whose text can be larger than the script.
  const bare = await encodeScenarioLink({ ...getCurrentScenario(original), stops: [] }, null)
  return toAbsoluteUrl(bare) + COMPARISON_SEPARATOR + link.slice(1)
}
