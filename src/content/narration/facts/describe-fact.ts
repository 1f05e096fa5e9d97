// Turns what happens in a run into translated text for captions and the event list.
//
// Each kind of fact has a formatter, which describes it in up to three ways:
// - `summary`, for beginners: "S1 sees term 3 from S2 and steps down."
// - `statement`, the technical account: "S1 stepped down."
// - `explanation`, the details that follow the statement, such as which message had the higher term.
//
// A formatter returns these sentences as claims, which are translated only here.

import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type NodeId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { type ExecutedEvent, factImportance } from '#core/simulation/history/notable-events.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import { type EventSentence, formatSentenceParts, type SentencePart } from '../sentence.ts'
import { BUG_FORMATTERS } from './bugs.ts'
import { claim, formatClaim, formatClaimParts } from './claim.ts'
import { CLIENT_FACT_FORMATTERS } from './clients.ts'
import { COMBINED_FACT_FORMATTERS } from './combined.ts'
import { COMMIT_FACT_FORMATTERS } from './commitment.ts'
import { EDIT_FACT_FORMATTERS } from './edits.ts'
import { ELECTION_FACT_FORMATTERS, PRE_VOTE_AND_ELIGIBILITY_FACT_FORMATTERS } from './elections.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'
import { LEADERSHIP_TRANSFER_FORMATTERS } from './leadership-transfer.ts'
import { MEMBERSHIP_FACT_FORMATTERS } from './membership.ts'
import { MESSAGE_FACT_FORMATTERS } from './message-faults.ts'
import { OUTCOME_FORMATTERS } from './outcomes.ts'
import { PERFORMANCE_FACT_FORMATTERS } from './pipelining.ts'
import { CLIENT_READ_FACT_FORMATTERS } from './reads.ts'
import { REPLICATION_FACT_FORMATTERS } from './replication.ts'
import { SITE_FACT_FORMATTERS } from './sites.ts'
import { SNAPSHOT_FACT_FORMATTERS } from './snapshots.ts'
import { FAULT_AND_SETTINGS_FORMATTERS } from './world.ts'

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
  ...EDIT_FACT_FORMATTERS,
  ...COMBINED_FACT_FORMATTERS,
  ...OUTCOME_FORMATTERS,
  ...BUG_FORMATTERS,
}

/** Describes a fact with a summary, a technical explanation and the section of the paper. */
export function describeFact(fact: Fact): EventSentence {
  const description = listFactClaims(fact)
  const subject = findFactSubject(fact)
  return {
    summary: description.summary?.map(formatClaim) ?? [],
    subject: subject === null ? '' : formatNodeName(subject),
    parts: appendExplanation(description),
    rule: 'rule' in fact ? fact.rule : (description.rule ?? null),
    importance: factImportance(fact),
  }
}

/** Returns a fact's claims, untranslated and grouped into summary, statement and explanation. */
export function listFactClaims(fact: Fact): FactDescription {
  // The formatter matches the fact's kind, but TypeScript cannot follow that through the lookup.
  const format = FORMATTERS[fact.kind] as (fact: Fact, subject: NodeId | null) => FactDescription
  return format(fact, findFactSubject(fact))
}

/** Returns the server or client that a fact is about, or `null` for the network or the whole cluster. */
export function findFactSubject(fact: Fact): NodeId | null {
  // A fact that names both a client and a server is about the one that reported it. Only a server's facts cite a rule.
  const isReportedByServer = 'rule' in fact
  if ('client' in fact && !isReportedByServer) return fact.client
  return 'server' in fact ? fact.server : null
}

/** Translates the statement into parts (runs of bold or plain text), and appends the explanation as a plain part. */
function appendExplanation({ statement, explanation = [] }: FactDescription): readonly SentencePart[] {
  const parts = formatClaimParts(statement)
  const statementText = formatSentenceParts(parts)
  const reasons = explanation.filter((reason) => reason !== null).map(formatClaim)
  // English puts a space between sentences and Chinese does not. To get the right separator in front of the
  // explanation, join the whole text and take everything after the statement.
  const wholeText = joinSentences(statementText, ...reasons)
  const explanationText = wholeText.slice(statementText.length)
  return explanationText === '' ? parts : [...parts, { text: explanationText }]
}

/**
 * Returns a sentence for a simulation event that recorded no facts, such as `S1 finished writing to disk.`
 * @param trigger What caused the event: a message, a timer, a disk, a client or an intervention (`Act`).
 */
export function describeEventWithoutFacts(trigger: ExecutedEvent['trigger']): EventSentence {
  const description = listClaimsWithoutFacts(trigger)
  const { server, client } = description.statement.values
  const subject = server ?? client
  return {
    summary: [],
    subject: subject === undefined ? '' : formatNodeName(subject),
    parts: appendExplanation(description),
    rule: null,
    importance: 'quiet',
  }
}

/** Like `listFactClaims`, but for an event that recorded no facts. */
export function listClaimsWithoutFacts(trigger: ExecutedEvent['trigger']): FactDescription {
  switch (trigger.kind) {
    case 'Client': {
      // A client's event records no fact only if the client had too many unanswered commands to send another.
      const { client } = trigger
      return {
        statement: claim(
          'sentNoCommand',
          /* id: sentNoCommandStatement */ '{client} <b>sent no new command</b>.',
          { client },
        ),
        explanation: [
          claim('sentNoCommand', /* id: tooManyWaiting */ 'Too many commands are still waiting for a reply.'),
        ],
      }
    }
    case 'Disk': {
      const { server } = trigger
      return {
        statement: claim('finishedWriting', '{server} <b>finished writing</b> to disk.', { server }),
      }
    }
    case 'Timer': {
      const { server } = trigger
      return {
        statement: claim('timerDidNothing', '{server} <b>had nothing to do</b> when a timer expired.', {
          server,
        }),
      }
    }
    case 'Arrival':
    case 'Loss':
    case 'Act': {
      const action = trigger.kind === 'Act' ? trigger.item.act : null
      if (action?.kind !== 'Retry') return { statement: claim('nothingChanged', '<b>Nothing changed</b>.') }
      const { server, peer } = action
      return {
        statement: claim('resentNothing', '{server} <b>resent nothing</b> to {peer}.', { server, peer }),
      }
    }
    default:
      return unreachable(trigger)
  }
}
