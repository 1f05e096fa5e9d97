// Reads a viewing's captions as one would read subtitles: in order, and at a steady speed.

import { dequal } from 'dequal'
import { type Claim, type ClaimId, formatClaim } from '#content/narration/facts/claim.ts'
import type { CaptionSample } from './viewer.ts'

/** Twenty characters a second. */
const CHARACTER_MS = 50
const MIN_READING_MS = 1000

/** The ID that a sentence has once it is said of a second server or command. */
const PLURAL_IDS: Partial<Record<ClaimId, ClaimId>> = {
  asksForPreVotes: 'groupAskedForPreVotes',
  abandonsElection: 'groupBecameFollowers',
  abandonsPreVote: 'groupBecameFollowers',
  voted: 'groupVoted',
  refusedVote: 'groupRefusedVote',
  clientSent: 'commandsWereSent',
  appendedCommand: 'commandsWereAppended',
  commandIsCommitted: 'commandsAreCommitted',
  messageWasDropped: 'messagesWereDropped',
  commandSucceeded: 'commandsSucceeded',
}

/** A caption that has something new to read. Times are in milliseconds. */
export interface Reading {
  readonly atMs: number
  /** The sentences that are new. */
  readonly claims: readonly Claim[]
  /** How much longer they should have stayed, or 0 if they could be read. */
  readonly missingMs: number
}

/**
 * Lists the captions of a viewing with the time that each lacks. A sentence needs no time if it has been read before,
 * or only gains a name. Nothing is missing from a caption that the user's action or the end of the viewing cuts short.
 */
export function listReadings(samples: readonly CaptionSample[]): Reading[] {
  const readings: Reading[] = []
  const known = new Set<string>()
  let busyUntilMs = 0
  for (const [i, { atMs, claims: shown }] of samples.entries()) {
    const before = samples[i - 1]?.claims ?? []
    const claims = shown.filter(
      (claim) => !before.some((old) => isContinuedBy(old, claim)) && !known.has(formatClaim(claim)),
    )
    if (claims.length === 0) continue
    let missingMs = 0
    for (const claim of claims) {
      const text = formatClaim(claim)
      const readAtMs = Math.max(atMs, busyUntilMs) + text.length * CHARACTER_MS
      const { leavesAtMs, toleranceMs } = findExit(claim, samples.slice(i))
      const lackMs = Math.max(readAtMs, atMs + MIN_READING_MS) - leavesAtMs
      if (lackMs <= 0 || lackMs < toleranceMs) known.add(text)
      else missingMs = Math.max(missingMs, lackMs)
      busyUntilMs = Math.min(readAtMs, leavesAtMs)
    }
    readings.push({ atMs, claims, missingMs })
  }
  return readings
}

/** Lists the captions that leave before they can be read, as in `“S1 crashes.” at 2.4 s lacks 400 ms`. */
export const listHurriedCaptions = (samples: readonly CaptionSample[]): string[] =>
  listReadings(samples)
    .filter(({ missingMs }) => missingMs > 0)
    .map(
      ({ claims, atMs, missingMs }) =>
        `“${claims.map(formatClaim).join(' ')}” at ${atMs / 1000} s lacks ${missingMs} ms`,
    )

/** Finds when a sentence of the first sample leaves, which is known only to within the time between two samples. */
function findExit(claim: Claim, samples: readonly CaptionSample[]) {
  const end = samples.findIndex(({ claims }) => !claims.some((later) => isContinuedBy(claim, later)))
  const last = samples[end - 1]
  if (last === undefined) return { leavesAtMs: Infinity, toleranceMs: 0 }
  return {
    leavesAtMs: last.atMs + last.durationMs,
    toleranceMs: last.isInterrupted ? Infinity : last.durationMs,
  }
}

/** Whether a later sentence is the same as an earlier one, apart from naming more servers or commands. */
function isContinuedBy(earlier: Claim, later: Claim): boolean {
  if (dequal(earlier, later)) return true
  const [names, laterNames] = [listNames(earlier), listNames(later)]
  return (
    [earlier.id, earlier.id && PLURAL_IDS[earlier.id]].includes(later.id) &&
    laterNames.length > names.length &&
    names.every((name) => laterNames.some((other) => dequal(name, other)))
  )
}

const listNames = ({ values: { server, servers, command, commands } }: Claim): unknown[] =>
  [servers ?? server ?? [], commands ?? command ?? []].flat()
