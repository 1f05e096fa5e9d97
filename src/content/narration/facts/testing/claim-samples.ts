import { dequal } from 'dequal'
import { clientId, micros, serverId } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import type { SimulationEventTrigger } from '#core/simulation/cluster/event-context.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import {
  CAPTION_UPDATES,
  describeAwaitedServers,
  describeCopying,
  describeErasedMajority,
  describeFirstTimeouts,
  describeOnlyCopy,
} from '../caption-updates.ts'
import type { Claim } from '../claim.ts'
import { listClaimsWithoutFacts, listFactClaims } from '../describe-fact.ts'
import type { FactDescription } from '../fact-description.ts'
import { summarizeFactGroup } from '../groups.ts'
import { FACT_SAMPLES } from './fact-samples.ts'

const BugTriggered = BUG_IDS.map((bug) => ({ server: 2, rule: '§5.2', bug }))

/** The sample facts as one list, in which those of a kind are adjacent. */
export const SAMPLE_FACTS: readonly Fact[] = Object.entries({ ...FACT_SAMPLES, BugTriggered }).flatMap(
  ([kind, samples]) => samples.map((fields) => ({ kind, ...fields }) as unknown as Fact),
)

/** One trigger for each way to describe an event that has no facts. */
export const SAMPLE_TRIGGERS: readonly SimulationEventTrigger[] = [
  { kind: 'Client', client: clientId(12) },
  { kind: 'Disk', server: serverId(1) },
  { kind: 'Timer', server: serverId(1) },
  { kind: 'Act', item: { at: micros(0), skip: 0, act: { kind: 'Heal' } } },
  {
    kind: 'Act',
    item: { at: micros(0), skip: 0, act: { kind: 'Retry', server: serverId(1), peer: serverId(2) } },
  },
]

export const SAMPLE_UPDATES: readonly Claim[] = [
  ...Object.values(CAPTION_UPDATES).map((update) =>
    typeof update === 'function' ? update(serverId(1)) : update,
  ),
  ...SAMPLE_FACTS.flatMap((fact) => describeErasedMajority({ fact }) ?? []),
  describeAwaitedServers([serverId(4)]),
  describeFirstTimeouts([serverId(1)]),
  describeCopying(serverId(1), { kind: 'Put', key: 'x', value: '3' }),
  describeOnlyCopy({ kind: 'Put', key: 'x', value: '3' }),
]

/** Dropped messages are counted, and may have one sender or several. */
const listSampleRecords = (fact: Fact): { fact: Fact }[][] =>
  fact.kind === 'MessageLost' && fact.why === 'Dropped'
    ? [fact.from, fact.to].map((from) => [{ fact }, { fact: { ...fact, from } }])
    : [[{ fact }]]

/** Each distinct caption for one or several servers, with none, one or several commands. */
export const SAMPLE_GROUP_SUMMARIES: readonly (readonly Claim[])[] = SAMPLE_FACTS.flatMap((fact) =>
  [[2], [2, 3, 4]].flatMap((ids) =>
    [[], ['x←3'], ['x←3', 'y←4']].flatMap((commands) =>
      [false, true].flatMap((hasCaughtUp) =>
        listSampleRecords(fact).map((records) =>
          summarizeFactGroup({ fact, records, servers: ids.map(serverId), commands, hasCaughtUp }),
        ),
      ),
    ),
  ),
).filter((summary, i, all) => summary.length > 0 && all.findIndex((other) => dequal(other, summary)) === i)

const listSentences = ({ summary = [], statement, explanation = [] }: FactDescription) =>
  [...summary, statement, ...explanation].filter((sentence) => sentence !== null)

/**
 * Every sentence that a caption can have, at least once, with the kind of fact that it describes, if any.
 * `caption-coverage.test.ts` compares this with the source.
 */
export const SAMPLE_CLAIMS: readonly (Claim & { readonly kind?: FactKind })[] = [
  ...SAMPLE_FACTS.flatMap((fact) =>
    listSentences(listFactClaims(fact)).map((sentence) => ({ ...sentence, kind: fact.kind })),
  ),
  ...SAMPLE_TRIGGERS.map(listClaimsWithoutFacts).flatMap(listSentences),
  ...SAMPLE_UPDATES,
  ...SAMPLE_GROUP_SUMMARIES.flat(),
]
