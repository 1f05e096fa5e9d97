import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { ReadFact } from '../../../core/raft/client-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { many, ms, names, of, strong } from '../sentence.ts'
import { means, says, type Tellers } from './telling.ts'

type Of<Kind extends ReadFact['kind']> = Extract<Fact, { kind: Kind }>

/** D 6.4: reads that do not go through the log. */
export const READS: Tellers<ReadFact['kind']> = {
  ReadStarted: (fact) =>
    says(
      strong(`keeps ${of(fact.client)} get ${fact.key} waiting`),
      `: ${whoConfirms(fact)} must confirm that it still leads (readIndex ${fact.index})`,
    ),
  ReadHeld: ({ server, client, key, term }) =>
    means(
      [`${nameOf(server)} cannot answer ${nameOf(client)} yet.`, 'It does not know what is committed.'],
      strong(`keeps ${of(client)} get ${key} waiting`),
      `: no entry of its own term ${term} is committed yet`,
    ),
  LeaseOver: ({ client, key }) =>
    says(
      strong('has no lease now'),
      `: for ${of(client)} get ${key}, the others must first confirm that it leads`,
    ),
  ReadAnswered: ({ server, client, key, value, index, way }) => {
    const found = value === null ? `there is no ${key}` : `${key} is ${value}`
    const [plain, exactly] = whyNow(way)
    return means(
      [`${nameOf(server)} answers ${nameOf(client)}: ${found}.`, plain],
      strong(`answered ${nameOf(client)}: ${found}`),
      `, as of entry ${index}; ${exactly}`,
    )
  },
  ReadsDropped: ({ count }) => says(strong(`turned ${many(count, 'read')} away`), ': it no longer leads'),
}

function whoConfirms({ askedOf }: Of<'ReadStarted'>): string {
  switch (askedOf) {
    case undefined:
      return 'a majority'
    case 'Majorities':
      return 'majorities of the old and the new members'
    case 'Minority':
      return 'a minority, which it counts as enough,'
    default:
      return unreachable(askedOf)
  }
}

/** In plain words, and exactly. */
function whyNow(way: Of<'ReadAnswered'>['way']): readonly [string, string] {
  switch (way.kind) {
    case 'readIndex': {
      const { heard, unchecked } = way
      if (heard.length === 0)
        return ['It needs no confirmation.', 'no other server has to confirm that it leads']
      return unchecked === true
        ? ['It did not check the replies.', `it did not check the term in the reply from ${names(heard)}`]
        : ['Others confirmed that it still leads.', `${names(heard)} confirmed that it still leads`]
    }
    case 'lease':
      return ['Its lease lets it answer alone.', `its lease lasts ${ms(way.left)} more`]
    case 'local':
      return ['It did not check whether it still leads.', 'it did not check whether it still leads']
    default:
      return unreachable(way)
  }
}
