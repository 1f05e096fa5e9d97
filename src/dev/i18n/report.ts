import { listUnfinished } from './catalog.ts'
import type { ContentMessage } from './content-messages.ts'

/** Lists and counts what is left to translate, in the text of a PO file and in the Markdown content. */
export function reportUnfinished(locale: string, catalog: string, content: readonly ContentMessage[]) {
  const inContent = content
    .filter(({ translation }) => translation === '')
    .map(({ file, message }) => ({
      state: 'missing',
      file: `content/${file.replace(/md$/, `${locale}.md`)}`,
      message,
    }))
  const unfinished = [...listUnfinished(catalog), ...inContent]
  const missingCount = unfinished.filter(({ state }) => state === 'missing').length
  return {
    lines: unfinished.map(({ state, file, message }) => `${state.padEnd(7)}  ${file}: ${message}`),
    totals: `${locale}: ${missingCount} missing, ${unfinished.length - missingCount} to review`,
  }
}
