// Subsets the fonts to the characters that the app uses (`npm run fonts`). The output is committed, so builds
// do not need this script.
import { readFile, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
// @ts-expect-error The package has no type declarations.
import subsetFont from 'subset-font'

/** @type {(first: number, last: number) => string} */
const characterRange = (first, last) =>
  String.fromCharCode(...Array.from({ length: last - first + 1 }, (_, i) => first + i))

/** ASCII, Latin-1 and Latin Extended-A. Other scripts, such as Chinese, use the system's fonts. */
const LATIN = characterRange(0x20, 0x7e) + characterRange(0xa0, 0x17f)
const SYMBOLS = '←→↑↓✓✗–—‘’“”…▲●≥≤≠↵∞⌘⇧\u2212'

/** The symbols that the monospace font takes from a second file. */
const ARROWS = '←→↑↓✓✗▲●≥≤≠↵∞'

/** The fonts to write. `axes` limits the ranges of a variable font, and `features` lists OpenType features to keep. */
const FONTS = [
  {
    source: 'inter-ui/variable/InterVariable.woff2',
    target: 'inter.woff2',
    characters: LATIN + SYMBOLS,
    axes: { wght: { min: 400, max: 700 }, opsz: 14 },
    features: ['kern', 'mark', 'mkmk', 'tnum', 'ccmp', 'locl'],
  },
  {
    // No `calt`: ligatures for `->` or `>=` would misrepresent the text of log entries.
    source: '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
    target: 'jetbrains-mono.woff2',
    characters: LATIN + SYMBOLS,
    axes: { wght: { min: 400, max: 700 } },
    features: ['kern', 'mark', 'ccmp', 'locl', 'zero'],
  },
  {
    // The variable font is published without arrows, so they come from the static Medium font.
    source: 'jetbrains-mono/fonts/webfonts/JetBrainsMono-Medium.woff2',
    target: 'jetbrains-mono-arrows.woff2',
    characters: ARROWS,
    axes: undefined,
    features: [],
  },
]

const require = createRequire(import.meta.url)
for (const { source, target, characters, axes, features } of FONTS) {
  const font = await subsetFont(await readFile(require.resolve(source)), characters, {
    targetFormat: 'woff2',
    ...(axes === undefined ? {} : { variationAxes: axes }),
    keepFeatures: features,
    noHinting: true,
  })
  await writeFile(new URL(`../../ui/components/fonts/${target}`, import.meta.url), font)
  console.log(`${target}: ${font.length} bytes`)
}
