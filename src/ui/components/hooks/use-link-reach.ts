import { useStore } from 'zustand'
import { getLinkReach, hostedAddressStore, type LinkReach } from '#services/sharing/public-address.ts'

/**
 * Returns where shared links lead: to this page, which may be public or reachable only from this computer, or to a
 * hosted copy of the app. Re-renders when that changes, so call it in every view that shows a `buildPublicUrl` link.
 */
export const useLinkReach = (): LinkReach => getLinkReach(useStore(hostedAddressStore))
