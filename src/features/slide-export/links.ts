// The links that lead from printed or exported slides back to the live lesson. They are opened from a file on someone
// else's computer, so they need a public address, and must be short enough for PowerPoint. If the lesson has been
// published as a web page, links lead there instead of to the app.

import { listImages } from '#content/lessons/lesson.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { lessonUrlFragment, parseRoute, scenarioUrlFragment } from '#services/routing/routes.ts'
import { buildPageUrl, findPageStep } from '#services/sharing/hosted-pages.ts'
import { buildPublicUrl, getLinkReach } from '#services/sharing/public-address.ts'
import { linkToOriginal, linkToPicture } from '#services/sharing/qr-target.ts'
import type { Deck } from './deck.ts'
import { isUsableUrl } from './worker/usable-url.ts'

/** The link in a slide's corner. Its label says whether it opens this lesson or something else. */
export interface SlideLink {
  readonly label: string
  readonly url: string
}

/**
 * Resolves to the link for the slide of the lesson's step at `index`. It is the first usable one of these, or `null`:
 * 1. The step itself, in this lesson.
 * 2. The built-in step that this step was taken from, whose text may differ.
 * 3. Only the step's simulation or experiment, without its text.
 */
export async function findStepLink(deck: Deck, index: number): Promise<SlideLink | null> {
  const step = deck.lesson.steps[index]
  if (step === undefined) return null
  return (
    createLink(getLessonLinkLabel(deck), findStepUrl(deck, index)) ??
    createLink(t('See the original slide'), toUrl(linkToOriginal(step))) ??
    createLink(t('Open in simulator'), toUrl(await linkToPicture(step)))
  )
}

/** Returns the link to a deck's lesson, or `null` if it has none that works from a file. */
export const findDeckLink = (deck: Deck): SlideLink | null =>
  createLink(getLessonLinkLabel(deck), findDeckUrl(deck))

/** Returns the URL of a deck's lesson, however long it is, or `null` if it has none that others can reach. */
export const findDeckUrl = ({ hostedPage, fragment }: Deck): string | null =>
  hostedPage ? buildPageUrl(hostedPage, null, URL_OPTIONS) : toUrl(fragment)

/** Returns the label of a link or QR code to a deck's lesson. A plain link cannot carry the lesson's images. */
export const getLessonLinkLabel = ({ lesson, hostedPage }: Deck): string =>
  !hostedPage && listImages(lesson).length > 0
    ? t('See it run (no images)')
    : tInContext('link', 'See it run')

/** The links open in the language of the slides. */
const URL_OPTIONS = { keepsLanguage: true }

const createLink = (label: string, url: string | null): SlideLink | null =>
  url !== null && isUsableUrl(url) ? { label, url } : null

/** Returns a fragment's public URL, or `null` if there is no fragment or the app is reachable only on this computer. */
const toUrl = (fragment: string | null): string | null =>
  fragment === null || getLinkReach().kind === 'local' ? null : buildPublicUrl(fragment, URL_OPTIONS)

/** Returns the URL of a step within its own lesson or scenario, or `null` if the step has none. */
function findStepUrl({ lesson, fragment, hostedPage }: Deck, index: number): string | null {
  if (hostedPage) {
    const stepKey = findPageStep(hostedPage, lesson, index)
    return stepKey === null ? null : buildPageUrl(hostedPage, stepKey, URL_OPTIONS)
  }
  const route = parseRoute(fragment ?? '')
  if (route.kind !== 'cluster') return toUrl(lessonUrlFragment(lesson.id, getStepAddress(lesson, index)))
  // The deck was made from a scenario. Link to its step only if the scenario is from the built-in library.
  const source = route.link?.source
  return source?.kind === 'library'
    ? toUrl(
        scenarioUrlFragment(source.id, index > 0 ? findLibraryEntry(source.id)?.steps[index]?.id : undefined),
      )
    : null
}
