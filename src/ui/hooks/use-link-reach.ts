import { useStore } from 'zustand'
import { getLinkReach, hostedAddressStore, type LinkReach } from '#services/sharing/public-address.ts'

/** Returns where shared links lead, and re-renders when that changes. Call it in every view that shows a `buildPublicUrl`. */
export const useLinkReach = (): LinkReach => getLinkReach(useStore(hostedAddressStore))
