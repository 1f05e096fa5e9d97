import { dequal } from 'dequal'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import type { LinkIntroductionDraft, LinkOpening } from '../persistence/scenario-repository.ts'
import { getPageDocument } from '../routing/page-document.ts'
import { getScenarioLink, parseRoute } from '../routing/routes.ts'
import { loadLinkedScenario } from './library-links.ts'
import { getLinkReach } from './public-address.ts'

/** A link to the scenario that the running web page was saved with. */
interface PageScenarioLink {
  /** The URL fragment that `buildPublicUrl` turns into the page's address. */
  readonly fragment: string
  /** Whether the page opens on the position, beat and selection to share, and with any introduction that was entered. */
  readonly isSame: boolean
  readonly opening: LinkOpening
}

/**
 * Resolves to the running page's own short address, which can replace a long link, if others can reach the page and it
 * was saved with `scenario`. Resolves to `null` otherwise, or if the scenario has been edited since.
 */
export async function findPageScenario(
  scenario: Scenario,
  entered?: LinkIntroductionDraft,
): Promise<PageScenarioLink | null> {
  const link = getScenarioLink(parseRoute(getPageDocument()?.fragment ?? ''))
  if (link === null || getLinkReach().kind !== 'public') return null
  const saved = await loadLinkedScenario(link.source)
  if (!saved.ok) return null
  const { view } = scenario
  // Detect edits by comparing the encoded links. Both get the same view, so that the playback position and
  // selection do not count as edits.
  const [original, current] = await Promise.all(
    [saved.scenario, scenario].map((version) => encodeScenarioLink({ ...version, view }, null)),
  )
  if (original !== current) return null
  const savedView = saved.scenario.view
  // If the page gives no `skip`, the time decides.
  const isSameMoment = dequal({ ...savedView, skip: savedView.skip ?? view.skip }, view)
  const { title = '', note = '' } = saved
  const opening = readOpening(saved)
  const hasSameIntroduction = entered === undefined || dequal(entered, { title, note, opening })
  return { fragment: link.fragment, isSame: isSameMoment && hasSameIntroduction, opening }
}

function readOpening({ leadIn, opensSummary }: LinkOptions): LinkOpening {
  if (leadIn) return 'leadIn'
  return opensSummary ? 'summary' : 'moment'
}
