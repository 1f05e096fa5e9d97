// Sorts the lines of an etcd log that give no event. Most come from other parts of etcd, and many others only comment
// on what Raft does. The rest may hide a vote or a change of term, so the report has to list them.

/** Signs that a line is about Raft. Every repetition is bounded, so that a very long line is searched in linear time. */
const SIGNS_OF_RAFT = [
  // The library's logger, in each of its styles.
  /(?:^|\| |\d )raft(?:log|\.node)?: |(?:^|\s)raft ?\d{4}\/\d\d\/|\traft\t/,
  // A term or the end of a log.
  /(?<![\w-])(?:(?:log|last)?term|lastindex)[:=( ] ?\d/i,
  // What the library says as it panics over its log.
  /committed entry|\b(?:committed|tocommit|applied|prevApplied|lastIndex)\(\d|state\.commit \d|\bslice\[\d|missing log entry/,
  // A server's ID as the subject of a sentence about an election or a message.
  /(?:^|[A-Z:\]] |\t|:\d\d[.\dZ]{0,11} )[\da-f]{1,16} .{0,120}\b(?:Msg[A-Z]|(?:vote[sd]?|leader|candidate|follower)\b)/,
]

/** The file that wrote a JSON line, if it belongs to the library: `raft/node.go:325` or `v3@v3.6.0/raft.go:897`. */
const LIBRARY_FILE = /^(?:raft|v3)(?:@[^/]*)?\//

/** Whether a line of text, or the `msg` of a JSON line with these `fields`, is about Raft. */
export const isAboutRaft = (line: string, { logger, caller }: Readonly<Record<string, unknown>>): boolean =>
  logger === 'raft' ||
  (typeof caller === 'string' && LIBRARY_FILE.test(caller)) ||
  SIGNS_OF_RAFT.some((sign) => sign.test(line))

/** Phrases of the remarks in etcd 2.0 to 3.6. Each repeats another line, or concerns nothing that a rule checks. */
const REMARKS = [
  // Elections. A pre-vote binds nobody, and a request that is ignored changes nothing.
  /is starting a new election at|has received \d+ (?:\w+ )?votes and \d+ vote rejections/,
  /(?:sent|cast|rejected) MsgPreVote (?:request to|for|from)|received MsgPreVoteResp (?:rejection )?from/,
  /lease is not expired|learner can not vote|cannot campaign at term|is unpromotable|ignoring MsgHup/,
  /elected leader \w+ at term|forgetting leader|ignoring MsgForgetLeader|A tick missed to fire/,
  // Leadership transfer.
  /transfer(?:ring)? leadership|(?:sends|sent|received|ignored) MsgTimeoutNow|ignoring MsgTransferLeader/,
  // Clients' requests.
  /dropping (?:proposal|index reading|leader transfer)|(?:pending|invalid format of) MsgReadIndex/,
  // Replication. The lines about a log do not say whose it is.
  /rejected [mM]sgApp \[|received (?:msgApp rejection|MsgAppResp\()|(?:decreased|restored) progress of/,
  /(?:paused|resumed) sending replication|failed to send (?:message|snapshot) to|changed it to be reachable/,
  /no progress available for|found conflict at index|(?:replace|truncate) the unstable entries/,
  /entry at (?:index \d+ (?:matched|missing from) unstable|\(index,term\))|ignored entry appends from/,
  /in findConflictByTerm|error occurred during (?:election|checking sending|starting a new node)/,
  // Snapshots.
  /(?:starts to restore|ignored|fast-forwarded commit to|sent) snapshot ?\[|ignore sending snapshot/,
  /attempted to restore snapshot|become learner when restores/,
  // Membership.
  /ignoring conf change|ignored since pending unapplied|ignored addLear?ner|transition out of joint/,
  // The library's tests: comments, lost messages, the rest of a message, and the error for a removed server's reply.
  /^#|^dropped: |^Snapshot: |cannot step as peer not found/,
]

/** Whether a line about Raft is understood, and has nothing to check. */
export const isRemark = (line: string): boolean => REMARKS.some((remark) => remark.test(line))
