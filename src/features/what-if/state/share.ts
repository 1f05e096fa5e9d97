import { encodeScenarioLink, fitsShareUrlLimit } from '../../../core/scenario/link.ts'
import { presentScenario } from '../../../engine/client/run/current-view.ts'
import { pause } from '../../../services/actions/navigate.ts'
import { fullAddress, replaceFragment } from '../../../services/routing/navigation.ts'
import { COMPARISON_SEPARATOR } from '../../../services/routing/routes.ts'
import { copyText, makeLink } from '../../../services/sharing/share.ts'
import { say } from '../../../services/ui-state/page.ts'
import type { RunComparison } from './pair.ts'

/** Copies a link that opens both runs at the moment on the screen. */
export async function copyComparisonLink(pair: RunComparison): Promise<void> {
  const address = createComparisonLink(pair)
  if (await copyText(address)) return say('Link to both copied')
  replaceFragment(new URL(await address).hash)
  say('This browser does not let the page copy. The link stands in the address bar.', 'bad')
}

async function createComparisonLink({ original, variant }: RunComparison): Promise<string> {
  pause(original)
  const { address } = await makeLink(original)
  const { view, ...scenario } = presentScenario(variant)
  const link = await encodeScenarioLink({ ...scenario, view: { ...view, selection: null } }, null)
  const both = address + COMPARISON_SEPARATOR + link.slice(1)
  if (fitsShareUrlLimit(both)) return both
  // The words of a lesson can be longer than all that happens in it.
  const bare = await encodeScenarioLink({ ...presentScenario(original), stops: [] }, null)
  return fullAddress(bare) + COMPARISON_SEPARATOR + link.slice(1)
}
