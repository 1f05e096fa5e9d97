import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Fact, FactKind } from '#core/simulation/facts.ts'
import type { ExecutedEvent } from '#core/simulation/notable-events.ts'
import { factImportance } from '#core/simulation/notable-events.ts'
import { type EventSentence, formatSentenceParts, type SentencePart, tSentence } from '../sentence.ts'
import { BROKEN_RULE_FORMATTERS } from './broken-rules.ts'
import { CLIENT_FACT_FORMATTERS, CLIENT_READ_FACT_FORMATTERS } from './clients.ts'
import { COMMIT_FACT_FORMATTERS } from './commitment.ts'
import { ELECTION_FACT_FORMATTERS, PRE_VOTE_AND_ELIGIBILITY_FACT_FORMATTERS } from './elections.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'
import { LEADERSHIP_TRANSFER_FORMATTERS } from './leadership-transfer.ts'
import { MEMBERSHIP_FACT_FORMATTERS } from './membership.ts'
import { PERFORMANCE_FACT_FORMATTERS, REPLICATION_FACT_FORMATTERS } from './replication.ts'
import { SITE_FACT_FORMATTERS } from './sites.ts'
import { SNAPSHOT_FACT_FORMATTERS } from './snapshots.ts'
import { FAULT_AND_SETTINGS_FORMATTERS, MESSAGE_FACT_FORMATTERS } from './world.ts'

/** Maps every kind of fact to the function that describes it. */
const FORMATTERS: FactFormatters<FactKind> = {
  ...ELECTION_FACT_FORMATTERS,
  ...PRE_VOTE_AND_ELIGIBILITY_FACT_FORMATTERS,
  ...REPLICATION_FACT_FORMATTERS,
  ...COMMIT_FACT_FORMATTERS,
  ...CLIENT_FACT_FORMATTERS,
  ...CLIENT_READ_FACT_FORMATTERS,
  ...MEMBERSHIP_FACT_FORMATTERS,
  ...LEADERSHIP_TRANSFER_FORMATTERS,
  ...SNAPSHOT_FACT_FORMATTERS,
  ...PERFORMANCE_FACT_FORMATTERS,
  ...MESSAGE_FACT_FORMATTERS,
  ...FAULT_AND_SETTINGS_FORMATTERS,
  ...SITE_FACT_FORMATTERS,
  ...BROKEN_RULE_FORMATTERS,
}

/** Describes a fact with a summary, a technical explanation and the section of the paper. */
export function describeFact(fact: Fact): EventSentence {
  const description = formatFact(fact)
  return {
    summary: description.summary ?? [],
    subject: nameSubject(fact),
    parts: appendExplanation(description),
    rule: 'rule' in fact ? fact.rule : (description.rule ?? null),
    importance: factImportance(fact),
  }
}

/** Says what happened in one sentence, without the reason: `S1 stepped down.` */
export const describeFactBriefly = (fact: Fact): string => formatSentenceParts(formatFact(fact).statement)

function formatFact(fact: Fact): FactDescription {
  const format = FORMATTERS[fact.kind] as (fact: Fact, subject: string) => FactDescription
  return format(fact, nameSubject(fact))
}

/** Names the server or client that a fact is about. Empty for the network or the whole cluster. */
function nameSubject(fact: Fact): string {
  // Both client and server facts can have `client` and `server` fields, but only a server's cite a rule.
  if ('client' in fact && !('rule' in fact)) return formatNodeName(fact.client)
  return 'server' in fact ? formatNodeName(fact.server) : ''
}

function appendExplanation({ statement, explanation = [] }: FactDescription): readonly SentencePart[] {
  const start = formatSentenceParts(statement)
  // The rest includes the space between sentences, if the language has one.
  const rest = joinSentences(start, ...explanation).slice(start.length)
  return rest === '' ? statement : [...statement, { text: rest }]
}

/** Returns a sentence for a simulation event that recorded nothing, such as `S1 finished writing to disk.` */
export function describeEventWithoutFacts(trigger: ExecutedEvent['what']): EventSentence {
  const quietSentence = (subject: string, description: FactDescription): EventSentence => ({
    summary: [],
    subject,
    parts: appendExplanation(description),
    rule: null,
    importance: 'quiet',
  })
  switch (trigger.kind) {
    case 'Client': {
      // This is the only client event that produces no fact.
      const client = formatNodeName(trigger.client)
      return quietSentence(client, {
        statement: tSentence('{client} <b>sent no new command</b>.', { client }),
        explanation: [t('Too many commands are still waiting for a reply.')],
      })
    }
    case 'Disk': {
      const server = formatNodeName(trigger.server)
      return quietSentence(server, {
        statement: tSentence('{server} <b>finished writing</b> to disk.', { server }),
      })
    }
    case 'Timer': {
      const server = formatNodeName(trigger.server)
      return quietSentence(server, {
        statement: tSentence('{server} <b>had nothing to do</b> when a timer expired.', { server }),
      })
    }
    case 'Arrival':
    case 'Loss':
    case 'Act':
      return quietSentence('', { statement: tSentence('<b>Nothing changed</b>.') })
    default:
      return unreachable(trigger)
  }
}
