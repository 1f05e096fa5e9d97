import type { Feature } from '../ui/extensions/registry.ts'

/** The features that extend the shared UI. Where several fill the same slot, they appear in this order. */
export const FEATURES: readonly Feature[] = []
