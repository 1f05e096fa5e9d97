import { unreachable } from '../../../core/base/assert.ts'
import { type Address, nameOf } from '../../../core/base/ids.ts'
import type { Fact, FactKind } from '../../../core/simulation/facts.ts'
import { weightOf } from '../../../core/simulation/notable.ts'
import type { Happened } from '../../../core/simulation/past.ts'
import { type Sentence, strong } from '../sentence.ts'
import { BROKEN } from './broken.ts'
import { CLIENTS } from './clients.ts'
import { COMMIT } from './commit.ts'
import { ELECTIONS } from './elections.ts'
import { MEMBERS } from './members.ts'
import { MESSAGES } from './messages.ts'
import { PERFORMANCE } from './performance.ts'
import { PRE_VOTES } from './pre-votes.ts'
import { READS } from './reads.ts'
import { REPLICATION } from './replication.ts'
import { SNAPSHOTS } from './snapshots.ts'
import { says, type Tellers, type Telling } from './telling.ts'
import { TRANSFER } from './transfer.ts'
import { WORLD } from './world.ts'

/** A kind of fact that no chapter tells does not compile. */
const TELLERS: Tellers<FactKind> = {
  ...ELECTIONS,
  ...PRE_VOTES,
  ...REPLICATION,
  ...COMMIT,
  ...CLIENTS,
  ...READS,
  ...MEMBERS,
  ...TRANSFER,
  ...SNAPSHOTS,
  ...PERFORMANCE,
  ...MESSAGES,
  ...WORLD,
  ...BROKEN,
}

/** The sentence for a fact: what it means, what happened and why, and where the paper says so. */
export function tell(fact: Fact): Sentence {
  const teller = TELLERS[fact.kind] as (fact: Fact) => Telling
  const { meaning, parts, rule } = teller(fact)
  const subject = subjectOf(fact)
  return {
    meaning,
    who: subject === null ? '' : nameOf(subject),
    parts,
    rule: 'rule' in fact ? fact.rule : (rule ?? null),
    weight: weightOf(fact),
  }
}

/** Who did it, or whom it happened to; `null` for the network and the whole cluster. */
function subjectOf(fact: Fact): Address | null {
  // What a client does names the server as well.
  if ('client' in fact && !('rule' in fact)) return fact.client
  return 'server' in fact ? fact.server : null
}

/** The sentence for an event that led to no fact. */
export function tellNothing(what: Happened['what']): Sentence {
  const quietly = (who: string, telling: Telling): Sentence => ({
    ...telling,
    who,
    rule: null,
    weight: 'quiet',
  })
  switch (what.kind) {
    case 'Client':
      // The only thing that it does in silence.
      return quietly(
        nameOf(what.client),
        says(strong('sent no new command'), ': too many are still unanswered'),
      )
    case 'Disk':
      return quietly(nameOf(what.server), says(strong('finished writing'), ' to disk'))
    case 'Timer':
      return quietly(nameOf(what.server), says(strong('had nothing to do'), ' when a timer ran out'))
    case 'Arrival':
    case 'Loss':
    case 'Act':
      return quietly('', says(strong('Nothing changed')))
    default:
      return unreachable(what)
  }
}
