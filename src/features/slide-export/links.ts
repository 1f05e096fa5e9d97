import { listImages } from '#content/lessons/lesson.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { lessonUrlFragment, parseRoute, scenarioUrlFragment } from '#services/routing/routes.ts'
import { buildPublicUrl, getLinkReach } from '#services/sharing/public-address.ts'
import { linkToPicture } from '#services/sharing/qr-target.ts'
import type { Deck } from './deck.ts'
import { isUsableUrl } from './powerpoint/usable-url.ts'

/** The link in a slide's corner. Its label says whether it opens this lesson or something else. */
export interface SlideLink {
  readonly label: string
  readonly url: string
}

/**
 * Resolves to the best link that shows a step live and works from a file: to the step in its lesson, to the built-in
 * step that it includes, whose words may differ, or else only to its picture. Resolves to `null` if there is none.
 */
export async function findStepLink(deck: Deck, index: number): Promise<SlideLink | null> {
  const step = deck.lesson.steps[index]
  if (step === undefined) return null
  const { origin } = step
  const toOrigin = origin?.kind === 'lesson' ? lessonUrlFragment : scenarioUrlFragment
  return (
    createLink(getLessonLinkLabel(deck), linkToStep(deck, index)) ??
    createLink(t('See the original slide'), origin && toOrigin(origin.id, origin.stepNumber)) ??
    createLink(t('Open in simulator'), await linkToPicture(step))
  )
}

/** Returns the link to a deck's lesson, or `null` if it has none that works from a file. */
export const findDeckLink = (deck: Deck): SlideLink | null =>
  createLink(getLessonLinkLabel(deck), deck.fragment)

/** Returns the label of a link or QR code to a deck's lesson, which cannot hold the lesson's images. */
export const getLessonLinkLabel = ({ lesson }: Deck): string =>
  listImages(lesson).length > 0 ? t('See it run (no images)') : tInContext('link', 'See it run')

function createLink(label: string, fragment: string | null | undefined): SlideLink | null {
  if (fragment == null || getLinkReach().kind === 'local') return null
  const url = buildPublicUrl(fragment, { keepsLanguage: true })
  return isUsableUrl(url) ? { label, url } : null
}

function linkToStep({ lesson, fragment }: Deck, index: number): string | null {
  const route = parseRoute(fragment ?? '')
  if (route.kind === 'cluster')
    return route.link?.source.kind === 'library' ? scenarioUrlFragment(route.link.source.id, index + 1) : null
  // A file outlives updates, which renumber the steps of a built-in lesson but keep their IDs.
  const byId = `${fragment}/${lesson.steps[index]?.id}`
  const named = parseRoute(byId)
  const opensStep =
    named.kind === 'lesson' && lesson.steps.findIndex(({ id }) => id === named.stepId) === index
  return opensStep ? byId : lessonUrlFragment(lesson.id, index + 1)
}
