// Builds every address that leaves the app: links, QR codes, embeds, assignments and exports. They normally lead to the
// running page. If that is on localhost or on disk, nobody else could open them, so they lead to a hosted copy instead,
// whose address the user has entered or the build has set.

import { createStore } from 'zustand/vanilla'
import { getPageDocument, PAGE_URL_FRAGMENT, shortenPageFragment } from '../routing/page-document.ts'
import { declareStored } from '../storage/stored-value.ts'
import { LANGUAGE_PARAMETER } from '../ui-state/language.ts'
import { isLocalAddress } from './local-address.ts'
import { removeTrackingParameters } from './tracking-parameters.ts'

declare global {
  interface ImportMetaEnv {
    /** The default address of the hosted copy, which `hostedAddressPlugin` sets at build time. */
    readonly WHITEWATER_ADDRESS?: string
  }
}

/** It is not backed up, because no file may set where links lead. */
const hostedAddress = declareStored({ key: 'whitewater.hosted-address' })

/**
 * Returns the absolute URL of a fragment, for someone else to open. `getLinkReach` says where it leads; if
 * that is `local`, the result works only on this computer. If the running page is public and was saved with a
 * document, such as a lesson, the document's long fragment is abbreviated as `#/page`.
 */
export function buildPublicUrl(fragment: string, options: UrlOptions = {}): string {
  const reach = getLinkReach()
  return buildUrlAt(
    reach.kind === 'hosted' ? reach.address : getOwnAddress(),
    reach.kind === 'public' ? shortenPageFragment(fragment) : fragment,
    options,
  )
}

/**
 * Returns the running page's address without whatever its query has picked up on the way here. The site is a folder of
 * static files, which needs no query. A single file keeps its query, because its host may need that to find the file.
 */
function getOwnAddress(): string {
  if (import.meta.env.MODE === 'single-file' || getPageDocument() !== null) return location.href
  const url = new URL(location.href)
  url.search = ''
  return url.href
}

/** The options for building a URL to share. */
export interface UrlOptions {
  /**
   * Keeps this page's `?lang=`, so that an audience sees the same words as on the projector or on paper.
   * Otherwise the link opens in the recipient's language.
   */
  readonly keepsLanguage?: boolean
}

/** Like `buildPublicUrl`, for the page at the absolute URL `address`. Credentials and trackers are removed. */
export function buildUrlAt(address: string, fragment: string, { keepsLanguage = false }: UrlOptions): string {
  const url = new URL(address)
  const language = new URL(location.href).searchParams.get(LANGUAGE_PARAMETER)
  url.hash = ''
  url.username = ''
  url.password = ''
  url.search = removeTrackingParameters(url.search)
  if (keepsLanguage && language !== null) url.searchParams.set(LANGUAGE_PARAMETER, language)
  else if (url.searchParams.has(LANGUAGE_PARAMETER)) url.searchParams.delete(LANGUAGE_PARAMETER)
  // Leave out a bare `#/page`, because a page that was saved with a document opens it by default.
  return url.href + (fragment === PAGE_URL_FRAGMENT ? '' : fragment)
}

/** Where shared links lead. */
export type LinkReach =
  /** To the running page, which others can reach (`public`) or only this computer can (`local`). */
  | { readonly kind: 'public' | 'local' }
  /** To the hosted copy, because the running page is local. */
  | { readonly kind: 'hosted'; readonly address: string }

/** Returns where shared links lead. A page that others can reach ignores the hosted copy. */
export function getLinkReach(hostedAddress = hostedAddressStore.getState()): LinkReach {
  if (!isLocalAddress(new URL(location.href))) return { kind: 'public' }
  return hostedAddress === '' ? { kind: 'local' } : { kind: 'hosted', address: hostedAddress }
}

/** The address of a hosted copy of the app, or empty if none is known. Tabs stay in sync. */
export const hostedAddressStore = createStore<string>()(loadHostedAddress)

globalThis.addEventListener?.('storage', () => hostedAddressStore.setState(loadHostedAddress()))

/**
 * Returns the address that the user has saved or, if they have saved none, the build's default. A saved empty
 * string overrides the default too. Anything but an HTTP or HTTPS address gives an empty string.
 */
function loadHostedAddress(): string {
  const address = hostedAddress.get() ?? import.meta.env.WHITEWATER_ADDRESS ?? ''
  return /^https?:\/\/[\w[]/.test(address) ? address : ''
}

/**
 * Saves the hosted copy's address. Only what the user has entered may be passed, never something from a link
 * or a file, which could then redirect everything that the user shares.
 * @param address A result of `parseHostedAddress`, or empty to remove it.
 */
export function setHostedAddress(address: string): void {
  hostedAddress.set(address)
  hostedAddressStore.setState(address)
}
