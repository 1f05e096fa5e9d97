/** The fields of facts and safety violations that have another name in the command line's JSON, which is stable. */
const JSON_NAMES: Readonly<Record<string, string>> = {
  bugs: 'broke',
  candidateLast: 'theirs',
  invariant: 'what',
  isCaughtUp: 'fast',
  isDataLoss: 'outside',
  isGuaranteed: 'promised',
  isRepeat: 'again',
  leaderTerm: 'theirs',
  limit: 'most',
  method: 'way',
  oldConfiguration: 'was',
  oldIndex: 'was',
  oldTerm: 'was',
  oldTermEntryCount: 'earlier',
  oldVote: 'was',
  otherTerm: 'theirs',
  ownTerm: 'mine',
  skipReason: 'skipped',
  voterLast: 'mine',
}

/** Returns a deep copy of a fact or a safety violation, with the field names of the command line's JSON. */
export const withJsonNames = (record: object): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(record).map(([name, value]) => [JSON_NAMES[name] ?? name, convert(value)]),
  )

function convert(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(convert)
  return typeof value === 'object' && value !== null ? withJsonNames(value) : value
}
