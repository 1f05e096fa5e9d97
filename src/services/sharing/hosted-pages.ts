// Short links to the steps of a lesson that its author has put on the web. The author saves the lesson as a web page
// and uploads it. `ADDRESS#/page/STEP` then opens a step, images included.
//
// When the app runs from such a hosted page, it takes the address from its own URL. When it runs elsewhere, the author
// enters the address. The app cannot fetch the uploaded file, so it records what each saved page contained, and warns
// if the lesson has changed since. Throughout, `savedId` is the ID of a lesson that is saved in this browser.

import { createStore } from 'zustand/vanilla'
import type { Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { Hasher } from '#core/base/hash.ts'
import { t } from '#core/i18n/translate.ts'
import { findSavedLesson } from '../lessons/saved-lessons.ts'
import { webPageHasNotes } from '../lessons/web-page-lessons.ts'
import { PAGE_URL_FRAGMENT, shortenPageFragment } from '../routing/page-document.ts'
import { lessonUrlFragment } from '../routing/routes.ts'
import { buildUrlAt, getLinkReach, type UrlOptions } from './public-address.ts'
import { pageAddresses, pageContents } from './stored-values.ts'

/** A saved web page of a lesson, at an address that others can reach. */
export interface HostedPage {
  /** The URL of the HTML file. */
  readonly address: string
  /** A warning that the page is or may be out of date. It is empty if the page has the current lesson. */
  readonly warning: string
  /**
   * The key of each step: the `STEP` in `ADDRESS#/page/STEP`, which is usually the step's ID. The list is
   * `null` if it was not recorded, or if the page is the one that is running.
   */
  readonly stepKeys: readonly string[] | null
  /** Whether anyone who opens the page can read speaker notes. */
  readonly hasNotes: boolean
}

/** What a lesson contained when it was last saved as a web page. */
interface PageContents {
  /** The result of `hashLessonText`. */
  readonly hash: number
  readonly stepKeys: readonly string[]
  /** The keys of the steps that earlier pages of this lesson had, and the latest one lacks. */
  readonly formerStepKeys: readonly string[]
  readonly hasNotes: boolean
}

/**
 * A counter to subscribe to. It increases whenever the result of `findHostedPage` may have changed, in this
 * tab or in another.
 */
export const hostedPagesStore = createStore<number>()(() => 0)
const notifyChange = () => hostedPagesStore.setState((count) => count + 1)
globalThis.addEventListener?.('storage', notifyChange)

/**
 * Returns the hosted page that a lesson's links should lead to: the one whose address the author has entered,
 * or else the running page, if it holds the lesson and others can reach it. Otherwise `null`.
 */
export function findHostedPage({
  id,
  savedId,
}: {
  readonly id: string
  readonly savedId?: string | undefined
}): HostedPage | null {
  const enteredPage = savedId === undefined ? null : findEnteredPage(savedId)
  if (enteredPage !== null) return enteredPage
  // A saved page shortens the fragment of its own lesson, and of no other, to `#/page`.
  const isInRunningPage = shortenPageFragment(lessonUrlFragment(id)) === PAGE_URL_FRAGMENT
  if (!isInRunningPage || getLinkReach().kind !== 'public') return null
  return { address: location.href, warning: '', stepKeys: null, hasNotes: webPageHasNotes() }
}

function findEnteredPage(savedId: string): HostedPage | null {
  const address = loadPageAddress(savedId)
  if (address === '') return null
  const contents = loadPageContents(savedId)
  if (contents === null) return { address, warning: UNKNOWN_PAGE_WARNING, stepKeys: null, hasNotes: false }
  const { hash, stepKeys, hasNotes } = contents
  const isCurrent = hash === hashLessonText(findSavedLesson(savedId)?.text ?? '')
  return { address, warning: isCurrent ? '' : CHANGED_PAGE_WARNING, stepKeys, hasNotes }
}

const CHANGED_PAGE_WARNING = t(
  /* id: hostedPageChanged */ 'This lesson has changed since its web page was saved. Save the page again and upload it.',
)
/**
 * The warning for a page whose contents were not recorded. Links to its steps may fail: a page that version
 * 1.1 of the app saved does not understand them.
 */
const UNKNOWN_PAGE_WARNING = t(
  /* id: hostedPageUnknown */ 'This browser has no record of saving the web page, so these links may fail or open an older lesson. Save the page again and upload it.',
)

/** Returns the key of the lesson's step at `index` (0-based), or `null` if the page is known to lack that step. */
export function findPageStep({ stepKeys }: HostedPage, lesson: Lesson, index: number): string | null {
  const key = getStepKey(lesson, index)
  return stepKeys === null || stepKeys.includes(key) ? key : null
}

/**
 * Returns the 1-based number that the lesson's step at `index` has in the page, which may differ from its
 * number in the edited lesson. A number is easier to type than an ID. It is `null` if the page lacks the
 * step, or if nothing is known about the page.
 */
export function findPageStepNumber(page: HostedPage, lesson: Lesson, index: number): number | null {
  // Without recorded keys, the lesson's own numbering holds only if no warning says that the page may be outdated.
  const isPageCurrent = page.warning === ''
  if (page.stepKeys === null) return isPageCurrent ? index + 1 : null
  const pageIndex = page.stepKeys.indexOf(getStepKey(lesson, index))
  return pageIndex === -1 ? null : pageIndex + 1
}

const getStepKey = (lesson: Pick<Lesson, 'steps'>, index: number) => String(getStepAddress(lesson, index))

/**
 * Lists the keys of the steps that any web page of a saved lesson has had. QR codes that link to those steps
 * may have been handed out.
 */
export function listPublishedSteps(savedId: string): string[] {
  const { stepKeys = [], formerStepKeys = [] } = loadPageContents(savedId) ?? {}
  return [...stepKeys, ...formerStepKeys]
}

/**
 * Returns the absolute URL of a step of a hosted page.
 * @param step A result of `findPageStep` or `findPageStepNumber`, or `null` for the start of the lesson.
 */
export const buildPageUrl = (
  { address }: HostedPage,
  step: string | number | null,
  options: UrlOptions = {},
): string => buildUrlAt(address, step === null ? PAGE_URL_FRAGMENT : `${PAGE_URL_FRAGMENT}/${step}`, options)

/** Returns the address that the user has entered for a saved lesson's web page, or an empty string. */
export function loadPageAddress(savedId: string): string {
  const address = pageAddresses.get(savedId) ?? ''
  // The host must start like a name or an IPv4 address, or with the `[` of an IPv6 address.
  return /^https?:\/\/[\w[]/.test(address) ? address : ''
}

/**
 * Saves the address of a saved lesson's web page. Pass only what the user has entered: an address from a link
 * or a file could redirect the links that the user shares.
 * @param address A result of `parsePageAddress`, or empty to remove it.
 */
export function setPageAddress(savedId: string, address: string): void {
  if (address === '') pageAddresses.remove(savedId)
  else pageAddresses.set(address, savedId)
  notifyChange()
}

/** Records that a saved lesson, with this Markdown and these steps, has just been saved as a web page. */
export function recordSavedPage(
  savedId: string,
  { text, steps, hasNotes }: Pick<Lesson, 'steps'> & { readonly text: string; readonly hasNotes: boolean },
): void {
  const stepKeys = steps.map((_, i) => getStepKey({ steps }, i))
  const contents: PageContents = {
    hash: hashLessonText(text),
    stepKeys,
    formerStepKeys: listPublishedSteps(savedId).filter((key) => !stepKeys.includes(key)),
    hasNotes,
  }
  pageContents.set({ ...contents }, savedId)
  notifyChange()
}

function loadPageContents(savedId: string): PageContents | null {
  const { hash, stepKeys, formerStepKeys = [], hasNotes } = pageContents.get(savedId)
  const isValid = typeof hash === 'number' && isStringList(stepKeys) && isStringList(formerStepKeys)
  return isValid ? { hash, stepKeys, formerStepKeys, hasNotes: hasNotes === true } : null
}

const isStringList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

/**
 * Hashes a lesson's Markdown, to detect changes that students would see. Speaker notes and blank lines are
 * therefore ignored. A changed image is detected, because the text names each image by a hash of its data.
 */
const hashLessonText = (text: string): number =>
  new Hasher().string(removeSpeakerNotes(text).replace(/\n+/g, '\n').trim()).value()
