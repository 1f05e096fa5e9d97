import { existsSync, readFileSync, statSync } from 'node:fs'
import { decodeFileText, describeLargeFile, type FileText } from '#core/base/file-text.ts'
import { MAX_SCENARIO_FILE_LENGTH } from '#core/scenario/file.ts'
import { messageOf, UsageError } from './command.ts'

/** A UTF-16 code unit takes at most this many bytes of UTF-8. */
const MAX_BYTES_PER_CHARACTER = 3

/**
 * Reads a file as the page does.
 * @param options.maxLength The caller's limit in characters. A file that cannot be within it is not even read.
 * @throws UsageError if the file is missing, unreadable, too large or not text.
 */
export function readTextFile(
  path: string,
  { notFound = `There is no file ${path}.`, maxLength = MAX_SCENARIO_FILE_LENGTH } = {},
): string {
  if (!existsSync(path)) throw new UsageError(notFound)
  const read = readExistingFile(path, maxLength)
  if (!read.ok) throw new UsageError(`${path}: ${read.sentence}`)
  return read.text
}

function readExistingFile(path: string, maxLength: number): FileText {
  const refuse = (sentence: string): FileText => ({ ok: false, cause: 'unreadable', sentence })
  try {
    const stats = statSync(path)
    if (stats.isDirectory()) return refuse('This is a folder, not a file.')
    if (stats.size > MAX_BYTES_PER_CHARACTER * maxLength)
      return refuse(describeLargeFile(stats.size, maxLength))
    return decodeFileText(readFileSync(path))
  } catch (error) {
    return refuse(`The file cannot be read: ${messageOf(error)}`)
  }
}
