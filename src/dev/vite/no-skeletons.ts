// Replaces `@formatjs/icu-skeleton-parser` in the app's build. That package reads ICU skeletons, such as
// `{n, number, ::compact-short}`, which no message uses, and it would add over 2 kB to the first download.

function refuseSkeleton(): never {
  throw new Error('A message cannot use an ICU skeleton. See docs/translating.md.')
}

export const parseDateTimeSkeleton = refuseSkeleton
export const parseNumberSkeleton = refuseSkeleton
export const parseNumberSkeletonFromString = refuseSkeleton
