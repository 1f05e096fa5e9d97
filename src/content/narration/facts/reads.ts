import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { ReadFact } from '../../../core/raft/client-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { describeDuration, emphasize, formatNodeList, pluralize, possessive } from '../sentence.ts'
import { descriptionWithSummary, type FactFormatters, factDescription } from './telling.ts'

type Of<Kind extends ReadFact['kind']> = Extract<Fact, { kind: Kind }>

/** Formatters for reads that bypass the log (Thesis §6.4). */
export const READ_FACT_FORMATTERS: FactFormatters<ReadFact['kind']> = {
  ReadStarted: (fact) =>
    factDescription(
      emphasize(`keeps ${possessive(fact.client)} get ${fact.key} waiting`),
      `: ${describeReadQuorum(fact)} must confirm that it still leads (readIndex ${fact.index})`,
    ),
  ReadHeld: ({ server, client, key, term }) =>
    descriptionWithSummary(
      [`${nameOf(server)} cannot answer ${nameOf(client)} yet.`, 'It does not know what is committed.'],
      emphasize(`keeps ${possessive(client)} get ${key} waiting`),
      `: no entry of its own term ${term} is committed yet`,
    ),
  LeaseOver: ({ client, key }) =>
    factDescription(
      emphasize('has no lease now'),
      `: for ${possessive(client)} get ${key}, the others must first confirm that it leads`,
    ),
  ReadAnswered: ({ server, client, key, value, index, way }) => {
    const found = value === null ? `there is no ${key}` : `${key} is ${value}`
    const [plain, technical] = explainRead(way)
    return descriptionWithSummary(
      [`${nameOf(server)} answers ${nameOf(client)}: ${found}.`, plain],
      emphasize(`answered ${nameOf(client)}: ${found}`),
      `, as of entry ${index}; ${technical}`,
    )
  },
  ReadsDropped: ({ count }) =>
    factDescription(emphasize(`turned ${pluralize(count, 'read')} away`), ': it no longer leads'),
}

function describeReadQuorum({ askedOf }: Of<'ReadStarted'>): string {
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

/** Explains why the server answered the read, as a pair of summary text and technical text. */
function explainRead(way: Of<'ReadAnswered'>['way']): readonly [string, string] {
  switch (way.kind) {
    case 'readIndex': {
      const { heard, unchecked } = way
      if (heard.length === 0)
        return ['It needs no confirmation.', 'no other server has to confirm that it leads']
      return unchecked === true
        ? [
            'It did not check the replies.',
            `it did not check the term in the reply from ${formatNodeList(heard)}`,
          ]
        : ['Others confirmed that it still leads.', `${formatNodeList(heard)} confirmed that it still leads`]
    }
    case 'lease':
      return ['Its lease lets it answer alone.', `its lease lasts ${describeDuration(way.left)} more`]
    case 'local':
      return ['It did not check whether it still leads.', 'it did not check whether it still leads']
    default:
      return unreachable(way)
  }
}
