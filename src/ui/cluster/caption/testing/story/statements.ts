import type { Change } from './changes.ts'
import type { Remedy, Unsettled } from './unsettled.ts'

/** Something that a caption can say, with the server and the command that it is about. */
export interface Statement {
  readonly kind: Change['kind'] | 'repeatedElections' | Unsettled['kind'] | Remedy
  readonly server?: string
  readonly command?: string
}

/**
 * The English that counts as making each statement, in any case. `SERVER` and `COMMAND` stand for its own, alone or in
 * a list, and `…` for any text within one sentence.
 */
const WORDINGS: Readonly<Record<Statement['kind'], readonly RegExp[]>> = {
  // Changes
  candidacy: [/SERVER (starts? …elections?|became a candidate|compete for|keeps? timing out)/],
  victory: [/SERVER (is now the leader|was elected|has won)/],
  stepDown: [/SERVER (sees? … and )?(steps?|stepped) down/],
  withdrawal: [/SERVER (abandon|became a follower|go back to being followers)/],
  crash: [/SERVER,? (has |have )?crashed/],
  restart: [/SERVER (has |have )?restarted/],
  splitVote: [/split (the )?vote/],
  catchUp: [/SERVER (receive|delete)…catch(es)? up/],
  erasure: [/SERVER delete/],
  commit: [/COMMAND (is|are|was|were) (now )?committed/, /COMMAND succeeded/],
  duplicate: [/COMMAND …committed (twice|\w+ times)/],
  loss: [/COMMAND (is|are|was|were) lost/, /lost its command COMMAND/],
  repeatedElections: [/keeps? timing out/],

  // What is unsettled at rest
  noMajority: [/cannot reach a majority/, /up; a quorum requires/, /no server can reach a majority/],
  twoLeaders: [/each (act as|think they are the) leader/],
  missingEntries: [/SERVER lack/],
  strayEntry: [/COMMAND (is|are) (still )?on …SERVER/],
  uncommittedEntry: [/COMMAND (is|are) on …but not committed/, /cannot commit …COMMAND/],
  noReply: [/no reply for …COMMAND/, /COMMAND …has no reply/],

  // Remedies
  suggestRestart: [/restart(s|ing)?\b/],
  suggestHeal: [/heal(s|ing)?\b/],
  suggestSend: [/(next|send a|send another) (new )?command/],
  suggestRetry: [/retry\b/],
}

const REST_OF_LIST = String.raw`\b(?: \([^)]*\)|(?:,| and) (?:S\d|\w←\d+))*`

/** Returns the pattern of the captions that make a statement. */
export function buildWordingPattern({ kind, server, command }: Statement): RegExp {
  const source = WORDINGS[kind]
    .map((wording) => wording.source)
    .join('|')
    .replaceAll('SERVER', `${server}${REST_OF_LIST}`)
    .replaceAll('COMMAND', `${command}${REST_OF_LIST}`)
    .replaceAll('…', '[^.]*')
  return new RegExp(source, 'i')
}
