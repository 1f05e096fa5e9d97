/** The options of a test that `npm run test:long -- screens` runs too, because it has more cases there. */
export const ALSO_LONG = { tag: '@long' }

/** Returns the cases that `isSampled` picks, or all of them at the long size. Give their tests `ALSO_LONG`. */
export const sampleCases = <Case>(
  cases: readonly Case[],
  isSampled: (testCase: Case) => boolean,
): readonly Case[] => (process.env['WHITEWATER_SIZE'] === 'long' ? cases : cases.filter(isSampled))
