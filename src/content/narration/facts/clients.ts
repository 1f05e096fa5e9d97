import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommandHandlingFact, ReadOnlyQueryFact } from '#core/raft/model/client-facts.ts'
import { formatCommandAsInLog, formatCommandResult } from '#core/raft/model/format-command.ts'
import type { ClientSideFact } from '#core/simulation/facts.ts'
import { describeDuration, formatNodeList, tSentence } from '../sentence.ts'
import { type FactFormatters, type FactOfKind, type Reason, simpleReason } from './fact-description.ts'
import { CHANGE_REFUSAL_REASONS } from './membership.ts'

const SERVER_SIDE: FactFormatters<CommandHandlingFact['kind']> = {
  CommandAppended: ({ client, index, term, command }, server) => {
    const values = {
      server,
      client: formatNodeName(client),
      command: formatCommandAsInLog(command),
      index,
      term,
    }
    return {
      summary: [t('{server} appends {command} to its log.', values), t('It is not committed yet.')],
      statement: tSentence(
        '{server} <b>appended {command}</b> from {client} as entry {index} in term {term}.',
        values,
      ),
    }
  },
  CommandRedirected: ({ client, leader }, server) => {
    const names = { server, client: formatNodeName(client) }
    if (leader === null) {
      const reason = t('It is not the leader and knows of no leader.')
      return {
        summary: [t('{server} rejects {client}’s request.', names), reason],
        statement: tSentence('{server} <b>rejected {client}’s request</b>.', names),
        explanation: [reason],
      }
    }
    const values = { ...names, leader: formatNodeName(leader) }
    const reason = t('Only the leader accepts commands.')
    return {
      summary: [t('{server} redirects {client} to {leader}.', values), reason],
      statement: tSentence('{server} <b>redirected {client} to {leader}</b>.', values),
      explanation: [reason],
    }
  },
  CommandAnswered: ({ client, index, command, result, skipped }, server) => ({
    statement: tSentence('{server} <b>replied to {client}’s {command}</b>: {result}.', {
      server,
      client: formatNodeName(client),
      command: formatCommandAsInLog(command),
      result: formatCommandResult(command, result),
    }),
    explanation: skipped === null ? [t('Entry {index} has been applied.', { index })] : [],
  }),
  CommandHeldOff: ({ client, to }, server) => ({
    statement: tSentence('{server} <b>asked {client} to retry</b>.', {
      server,
      client: formatNodeName(client),
    }),
    explanation: [t('Leadership is being transferred to {target}.', { target: formatNodeName(to) })],
  }),
  CommandSkipped: ({ client, index, serial, why }, server) => {
    const values = { server, client: formatNodeName(client), index, serial }
    const [summary, reason] =
      why === 'Repeated'
        ? [
            t('It has already applied that command.'),
            t('{client}’s request {serial} has already been applied.', values),
          ]
        : [
            t('{client}’s session has expired.', values),
            t('The session for {client}’s request {serial} has expired.', values),
          ]
    return {
      summary: [t('{server} skips entry {index}.', values), summary],
      statement: tSentence('{server} <b>did not apply entry {index}</b>.', values),
      explanation: [reason],
    }
  },
  SessionOpened: ({ client, session }, server) => ({
    statement: tSentence('{server} <b>opened a session for {client}</b> with entry {index}.', {
      server,
      client: formatNodeName(client),
      index: session,
    }),
  }),
  SessionEnded: ({ client, session }, server) => {
    const values = { server, client: formatNodeName(client), session }
    const reason = t('It was the least recently used session.')
    return {
      summary: [t('{server} ends {client}’s session.', values), reason],
      statement: tSentence('{server} <b>ended {client}’s session {session}</b>.', values),
      explanation: [reason],
    }
  },
}

const CLIENT_SIDE: FactFormatters<ClientSideFact['kind']> = {
  ClientSent: ({ command, server, attempt }, client) => {
    const values = { client, command: formatCommandAsInLog(command), server: formatNodeName(server), attempt }
    return {
      statement:
        attempt > 1
          ? tSentence('{client} <b>sent {command}</b> to {server} (attempt {attempt}).', values)
          : tSentence('{client} <b>sent {command}</b> to {server}.', values),
    }
  },
  ClientSentOn: ({ command, server, leader }, client) => ({
    statement: tSentence('{client} <b>sent {command}</b> to {server}.', {
      client,
      command: formatCommandAsInLog(command),
      server: formatNodeName(leader),
    }),
    explanation: [
      t('{server} said that {leader} is the leader.', {
        server: formatNodeName(server),
        leader: formatNodeName(leader),
      }),
    ],
  }),
  ClientIgnoredRedirect: ({ command, leader, next }, client) => ({
    statement: tSentence('{client} <b>sent {command}</b> to {server}.', {
      client,
      command: formatCommandAsInLog(command),
      server: formatNodeName(next),
    }),
    explanation: [
      t('It was redirected to {server}, which it had already tried twice.', {
        server: formatNodeName(leader),
      }),
    ],
  }),
  ClientToldNoLeader: ({ command, server }, client) => ({
    statement: tSentence('{client} <b>will retry {command} later</b>.', {
      client,
      command: formatCommandAsInLog(command),
    }),
    explanation: [t('{server} does not know who the leader is.', { server: formatNodeName(server) })],
  }),
  ClientToldToWait: ({ command, server }, client) => ({
    statement: tSentence('{client} <b>will retry {command} later</b>.', {
      client,
      command: formatCommandAsInLog(command),
    }),
    explanation: [t('{server} cannot accept the command right now.', { server: formatNodeName(server) })],
  }),
  ClientNeedsSession: ({ command }, client) => ({
    statement: tSentence('{client} <b>cannot send {command} yet</b>.', {
      client,
      command: formatCommandAsInLog(command),
    }),
    explanation: [t('It needs a session first.')],
  }),
  ClientLostSession: ({ command }, client) => {
    const values = { client, command: formatCommandAsInLog(command) }
    return {
      summary: [t('{client} gives up on {command}.', values), t('It does not know the outcome.')],
      statement: tSentence('{client} <b>gave up on {command}</b>.', values),
      explanation: [t('Its session has expired, so it cannot tell whether the command took effect.')],
    }
  },
  ClientTimedOut: ({ server, command, waited }, client) => {
    const names = { client, server: formatNodeName(server) }
    return {
      summary: [t('{client} stops waiting for {server}.', names), t('It sends its command again.')],
      statement: tSentence('{client} <b>stopped waiting for {server}</b>.', names),
      explanation: [
        t('It got no reply to {command} within {duration}.', {
          command: formatCommandAsInLog(command),
          duration: describeDuration(waited),
        }),
      ],
    }
  },
  ClientGaveUp: ({ command, waited }, client) => {
    const values = { client, command: formatCommandAsInLog(command), duration: describeDuration(waited) }
    return {
      summary: [t('{client} gives up on {command}.', values), t('It does not know the outcome.')],
      statement: tSentence('{client} <b>gave up on {command}</b>.', values),
      explanation: [
        t('It has no result after {duration} and cannot tell whether the command will take effect.', values),
      ],
    }
  },
  ClientAnswered: (fact, client) => ({
    summary: summarizeReply(fact, client),
    statement: tSentence('{client} <b>got {server}’s reply to {command}</b> after {duration}: {result}.', {
      client,
      server: formatNodeName(fact.server),
      command: formatCommandAsInLog(fact.command),
      duration: describeDuration(fact.took),
      result: formatCommandResult(fact.command, fact.result),
    }),
    explanation: fact.stale
      ? [t('The result is stale: a newer write was acknowledged before the request was sent.')]
      : [],
  }),
  ClientReplyIgnored: ({ server }, client) => ({
    statement: tSentence('{client} ignored a late reply from {server}.', {
      client,
      server: formatNodeName(server),
    }),
  }),
}

/** Formatters for client requests, replies, retries and sessions (Raft §8). */
export const CLIENT_FACT_FORMATTERS = { ...SERVER_SIDE, ...CLIENT_SIDE }

function summarizeReply(
  { command, result, took, stale }: FactOfKind<'ClientAnswered'>,
  client: string,
): readonly string[] {
  const detail = stale
    ? t('That value is stale.')
    : t('It took {duration}.', { duration: describeDuration(took) })
  switch (result.kind) {
    case 'Done':
      return [
        t('{client} learns that {command} succeeded.', { client, command: formatCommandAsInLog(command) }),
        detail,
      ]
    case 'ChangeRefused':
      return [t('{client}’s change was refused.', { client }), CHANGE_REFUSAL_REASONS[result.why]]
    default:
      return [
        t('{client} gets its reply: {result}.', { client, result: formatCommandResult(command, result) }),
        detail,
      ]
  }
}

/** Text formatters for client reads that bypass the log: ReadIndex, lease and local reads (Thesis §6.4). */
export const CLIENT_READ_FACT_FORMATTERS: FactFormatters<ReadOnlyQueryFact['kind']> = {
  ReadStarted: (fact, server) => ({
    statement:
      fact.follower === undefined
        ? describeWaitingRead(fact, server)
        : tSentence('{server} <b>is holding {follower}’s ReadIndex request</b>.', {
            server,
            follower: formatNodeName(fact.follower),
          }),
    explanation: [describeReadQuorum(fact)],
  }),
  ReadHeld: (fact, server) => ({
    summary: [
      t('{server} cannot reply to {client} yet.', { server, client: formatNodeName(fact.client) }),
      t('It does not know what is committed.'),
    ],
    statement: describeWaitingRead(fact, server),
    explanation: [t('It has not yet committed an entry from its own term ({term}).', { term: fact.term })],
  }),
  LeaseOver: ({ client, key }, server) => ({
    statement: tSentence('{server} <b>has no valid lease</b>.', { server }),
    explanation: [
      t('It must confirm its leadership before serving {client}’s get {key}.', {
        client: formatNodeName(client),
        key,
      }),
    ],
  }),
  ReadAnswered: ({ client, key, value, index, way }, server) => {
    const result = formatCommandResult({ kind: 'Get', key }, { kind: 'Found', value })
    const values = { server, client: formatNodeName(client), result, index }
    const [summary, reason] = explainRead(way)
    return {
      summary: [t('{server} replies to {client}: {result}.', values), summary],
      statement: tSentence('{server} <b>replied to {client}: {result}</b>, as of entry {index}.', values),
      explanation: [reason],
    }
  },
  ReadsDropped: ({ count }, server) => ({
    statement: tSentence('{server} <b>rejected {count, plural, one {# read} other {# reads}}</b>.', {
      server,
      count,
    }),
    explanation: [t('It is no longer the leader.')],
  }),
  ReadIndexRequested: ({ client, key, leader }, server) => {
    const values = { server, leader: formatNodeName(leader), client: formatNodeName(client), key }
    return {
      summary: [t('{server} asks {leader} for a readIndex.', values), t('The read must wait for the reply.')],
      statement: tSentence(
        '{server} <b>asked {leader} for a readIndex</b> to serve {client}’s get {key}.',
        values,
      ),
    }
  },
  ReadIndexGranted: ({ follower, index, byLease }, server) => ({
    statement: tSentence('{server} <b>sent readIndex {index} to {follower}</b>.', {
      server,
      index,
      follower: formatNodeName(follower),
    }),
    explanation: [
      byLease ? t('Its lease is still valid.') : t('It has confirmed that it is still the leader.'),
    ],
  }),
  ReadIndexRefused: ({ follower, why }, server) => ({
    statement: tSentence('{server} <b>refused {follower}’s ReadIndex request</b>.', {
      server,
      follower: formatNodeName(follower),
    }),
    explanation: [
      why === 'NotLeader' ? t('It is not the leader.') : t('The request is from an earlier term.'),
    ],
  }),
  ReadIndexReplyIgnored: ({ leader }, server) => ({
    statement: tSentence('{server} ignored a late ReadIndex reply from {leader}.', {
      server,
      leader: formatNodeName(leader),
    }),
  }),
  FollowerReadWaiting: (fact, server) => {
    const { client, index, lastApplied } = fact
    return {
      summary: [
        t('{server} cannot reply to {client} yet.', { server, client: formatNodeName(client) }),
        t('It must first apply entry {index}.', { index }),
      ],
      statement: describeWaitingRead(fact, server),
      explanation: [
        t('The readIndex is {index}, but lastApplied is only {lastApplied}.', { index, lastApplied }),
      ],
    }
  },
  FollowerReadFailed: ({ client, key, leader }, server) => ({
    statement: tSentence('{server} <b>told {client} to retry get {key}</b>.', {
      server,
      client: formatNodeName(client),
      key,
    }),
    explanation: [t('It got no readIndex from {leader}.', { leader: formatNodeName(leader) })],
  }),
}

const describeWaitingRead = (
  { client, key }: FactOfKind<'ReadStarted' | 'ReadHeld' | 'FollowerReadWaiting'>,
  server: string,
) =>
  tSentence('{server} <b>is holding {client}’s get {key}</b>.', {
    server,
    client: formatNodeName(client),
    key,
  })

function describeReadQuorum({ askedOf, index }: FactOfKind<'ReadStarted'>): string {
  switch (askedOf) {
    case undefined:
      return t('A majority must confirm that it is still the leader (readIndex {index}).', { index })
    case 'Majorities':
      return t(
        'Majorities of both the old and new members must confirm that it is still the leader (readIndex {index}).',
        { index },
      )
    case 'Minority':
      return t(
        'It treats a minority as a quorum, so only a minority must confirm that it is still the leader (readIndex {index}).',
        { index },
      )
    default:
      return unreachable(askedOf)
  }
}

/** Explains why the server answered the read. */
function explainRead(method: FactOfKind<'ReadAnswered'>['way']): Reason {
  switch (method.kind) {
    case 'readIndex': {
      if (method.heard.length === 0)
        return [t('It needs no confirmation.'), t('No other server has to confirm its leadership.')]
      const servers = formatNodeList(method.heard)
      return method.unchecked === true
        ? [
            t('It did not check the replies.'),
            t('It did not check the term in the reply from {servers}.', { servers }),
          ]
        : [
            t('Other servers confirmed its leadership.'),
            t('{servers} confirmed that it is still the leader.', { servers }),
          ]
    }
    case 'lease':
      return [
        t('It holds a lease, so it can reply directly.'),
        t('Its lease is valid for another {duration}.', { duration: describeDuration(method.left) }),
      ]
    case 'follower':
      return [
        t('It has caught up to the readIndex.'),
        t('It has applied the log through readIndex {index}, which it got from {leader}.', {
          index: method.readIndex,
          leader: formatNodeName(method.leader),
        }),
      ]
    case 'stale':
      return [
        t('It did not ask the leader.'),
        t('Stale follower reads are on, so it did not ask the leader.'),
      ]
    case 'local':
      return simpleReason(t('It did not confirm its leadership.'))
    default:
      return unreachable(method)
  }
}
