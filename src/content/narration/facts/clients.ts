// The sentences that captions and the event list show about clients: their commands, retries and sessions (Raft §8,
// Thesis §6.3), and reads that bypass the log (Thesis §6.4).
//
// Each formatter takes a *fact*, the record of one thing that a server or client did. It returns a technical
// `statement`, and may add a `summary` for beginners and an `explanation`. A `claim` is one sentence, with an ID by
// which tests check it against the run, and an `id:` comment lets them name one wording. A `remark` is a general truth.

import { unreachable } from '#core/base/assert.ts'
import type { ClientId, ServerId } from '#core/base/ids.ts'
import type { CommandHandlingFact, ReadOnlyQueryFact } from '#core/raft/model/client-facts.ts'
import type { ClientSideFact, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, type ClaimValues, claim, remark } from './claim.ts'
import { type FactDescription, type FactFormatters, type Reason, simpleReason } from './fact-description.ts'
import { CHANGE_REFUSAL_REASONS } from './membership.ts'

/** Formatters for what a server does with a client's command or session. */
const SERVER_SIDE_FORMATTERS: FactFormatters<CommandHandlingFact['kind']> = {
  CommandAppended: ({ client, index, term, command }, server) => {
    const values = { server, client, command, index, term }
    return {
      summary: [
        claim('appendedCommand', '{server} appends {command} to its log.', values),
        claim('entryIsUncommitted', 'It is not committed yet.'),
      ],
      statement: claim(
        'appendedCommand',
        /* id: appendedRequest */ '{server} <b>appended {command}</b> from {client} as entry {index} in term {term}.',
        values,
      ),
    }
  },
  CommandRedirected: describeRedirect,
  CommandAnswered: ({ client, index, command, result, skipped: skipReason }, server) => ({
    statement: claim('answeredCommand', '{server} <b>replied to {client}’s {command}</b>: {result}.', {
      server,
      client,
      command,
      result: { command, result },
    }),
    explanation:
      skipReason === null ? [claim('entryWasApplied', 'Entry {index} has been applied.', { index })] : [],
  }),
  CommandHeldOff: ({ client, to }, server) => ({
    statement: claim('askedToRetry', '{server} <b>asked {client} to retry</b>.', { server, client }),
    explanation: [
      claim('transferIsUnderWay', 'Leadership is being transferred to {target}.', { target: to }),
    ],
  }),
  CommandSkipped: describeSkippedCommand,
  // A session's ID is the index of the log entry that opened it.
  SessionOpened: ({ client, session }, server) => ({
    statement: claim('openedSession', '{server} <b>opened a session for {client}</b> with entry {index}.', {
      server,
      client,
      index: session,
    }),
  }),
  SessionEnded: ({ client, session }, server) => {
    const values = { server, client, session }
    const reason = claim('endedSession', 'It was the least recently used session.')
    return {
      summary: [claim('endedSession', '{server} ends {client}’s session.', values), reason],
      statement: claim('endedSession', '{server} <b>ended {client}’s session {session}</b>.', values),
      explanation: [reason],
    }
  },
}

/** Formatters for what a client does, and for what becomes of its commands. */
const CLIENT_SIDE_FORMATTERS: FactFormatters<ClientSideFact['kind'] | 'CommandLost' | 'CommandDuplicated'> = {
  ClientSent: describeClientSent,
  ClientRedirected: ({ command, server, leader }, client) => ({
    statement: describeRequest({ client, command, server: leader }),
    explanation: [claim('wasRedirected', '{server} said that {leader} is the leader.', { server, leader })],
  }),
  ClientIgnoredRedirect: ({ command, leader, next }, client) => ({
    statement: describeRequest({ client, command, server: next }),
    explanation: [
      claim('ignoredRedirect', 'It was redirected to {server}, which it had already tried twice.', {
        server: leader,
      }),
    ],
  }),
  ClientToldNoLeader: ({ command, server }, client) => ({
    statement: claim('willRetry', '{client} <b>will retry {command} later</b>.', { client, command }),
    explanation: [claim('serverKnewNoLeader', '{server} does not know who the leader is.', { server })],
  }),
  ClientToldToWait: ({ command, server }, client) => ({
    statement: claim('willRetry', '{client} <b>will retry {command} later</b>.', { client, command }),
    explanation: [claim('serverWasBusy', '{server} cannot accept the command right now.', { server })],
  }),
  ClientNeedsSession: ({ command }, client) => ({
    statement: claim('needsSession', '{client} <b>cannot send {command} yet</b>.', { client, command }),
    explanation: [claim('needsSession', 'It needs a session first.')],
  }),
  ClientLostSession: ({ command }, client) => ({
    ...describeGivingUp({ client, command }),
    explanation: [
      claim('sessionExpired', 'Its session has expired, so it cannot tell whether the command took effect.'),
    ],
  }),
  ClientTimedOut: ({ server, command, waited }, client) => {
    const names = { client, server }
    return {
      summary: [
        claim('clientTimedOut', '{client} stops waiting for {server}.', names),
        claim('clientResent', 'It sends its command again.'),
      ],
      statement: claim('clientTimedOut', '{client} <b>stopped waiting for {server}</b>.', names),
      explanation: [
        claim('clientTimedOut', 'It got no reply to {command} within {duration}.', {
          command,
          duration: waited,
        }),
      ],
    }
  },
  ClientGaveUp: ({ command, waited }, client) => ({
    ...describeGivingUp({ client, command }),
    explanation: [
      claim(
        'ranOutOfPatience',
        'It has no result after {duration} and cannot tell whether the command will take effect.',
        { client, command, duration: waited },
      ),
    ],
  }),
  // No server has the command's entry anymore. `hasOtherAttempt` means that the user has also sent an equal command,
  // which is not lost.
  CommandLost: ({ command, index, term, hasOtherAttempt }, client) => ({
    summary: hasOtherAttempt
      ? [
          claim(
            'commandWasLost',
            /* id: attemptIsLost */ 'One of {client}’s attempts at {command} is lost.',
            { client, command },
          ),
        ]
      : [
          claim('commandWasLost', 'The command {command} is lost.', { command }),
          claim('commandWasLost', 'It was never committed, and {client} got no reply.', {
            client,
          }),
        ],
    statement: claim('commandWasLost', '{client} <b>lost its command {command}</b>.', { client, command }),
    explanation: [
      claim('commandWasLost', 'No server has its entry (index {index}, term {term}) anymore.', {
        index,
        term,
      }),
    ],
  }),
  CommandDuplicated: describeDuplicatedCommand,
  ClientAnswered: (fact, client) => ({
    summary: summarizeReply(fact, client),
    statement: claim(
      'gotReply',
      /* id: gotReplyStatement */ '{client} <b>got {server}’s reply to {command}</b> after {duration}: {result}.',
      {
        client,
        server: fact.server,
        command: fact.command,
        duration: fact.took,
        result: { command: fact.command, result: fact.result },
      },
    ),
    explanation: fact.stale ? [explainStaleResult(fact)] : [],
  }),
  ClientReplyIgnored: ({ server }, client) => ({
    statement: claim('ignoredLateReply', '{client} ignored a late reply from {server}.', { client, server }),
  }),
}

/** Formatters for client requests, replies, retries and sessions (Raft §8). */
export const CLIENT_FACT_FORMATTERS = { ...SERVER_SIDE_FORMATTERS, ...CLIENT_SIDE_FORMATTERS }

/** Describes a server that turns a client away because it is not the leader. `leader` is `null` if it knows of none. */
function describeRedirect(
  { client, leader }: FactOfKind<'CommandRedirected'>,
  server: ServerId,
): FactDescription {
  const names = { server, client }
  if (leader === null) {
    const reason = claim('knowsNoLeader', 'It knows of no leader.')
    return {
      summary: [claim('rejectedRequest', '{server} rejects {client}’s request.', names), reason],
      statement: claim('rejectedRequest', '{server} <b>rejected {client}’s request</b>.', names),
      explanation: [reason],
    }
  }
  const values = { ...names, leader }
  const reason = remark('Only the leader accepts commands.')
  return {
    summary: [claim('redirected', '{server} redirects {client} to {leader}.', values), reason],
    statement: claim('redirected', '{server} <b>redirected {client} to {leader}</b>.', values),
    explanation: [reason],
  }
}

/**
 * Describes a committed command that the state machine does not apply, so that no command takes effect twice (Thesis
 * §6.3). `serial` is the client's number for the request. Each reason is worded for beginners, and then technically.
 */
function describeSkippedCommand(
  { client, index, serial, why }: FactOfKind<'CommandSkipped'>,
  server: ServerId,
): FactDescription {
  const values = { server, client, index, serial }
  const reasons: Record<typeof why, Reason> = {
    Repeated: [
      claim('commandIsRepeated', 'It has already applied that command.'),
      claim('commandIsRepeated', '{client}’s request {serial} has already been applied.', values),
    ],
    Closed: [
      claim('commandIsClosed', '{client} is no longer waiting for that command.', values),
      claim('commandIsClosed', '{client} is no longer waiting for request {serial}.', values),
    ],
    SessionExpired: [
      claim('commandHasNoSession', '{client}’s session has expired.', values),
      claim('commandHasNoSession', 'The session for {client}’s request {serial} has expired.', values),
    ],
  }
  const [summary, reason] = reasons[why]
  return {
    summary: [claim('skippedEntry', '{server} skips entry {index}.', values), summary],
    statement: claim('skippedEntry', '{server} <b>did not apply entry {index}</b>.', values),
    explanation: [reason],
  }
}

function describeClientSent(
  { command, server, attempt }: FactOfKind<'ClientSent'>,
  client: ClientId,
): FactDescription {
  const values = { client, command, server, attempt }
  if (attempt > 1)
    return {
      statement: claim(
        'clientResent',
        '{client} <b>sent {command}</b> to {server} (attempt {attempt}).',
        values,
      ),
    }
  return {
    summary: [
      command.kind === 'ChangeMembers'
        ? claim(
            'clientSent',
            /* id: clientAsksForChange */ '{client} asks {server} for the change {command}.',
            values,
          )
        : claim('clientSent', /* id: clientSends */ '{client} sends {command} to {server}.', values),
    ],
    statement: describeRequest(values),
  }
}

const describeRequest = (
  values: { client: ClientId } & Pick<FactOfKind<'ClientSent'>, 'command' | 'server'>,
): Claim =>
  values.command.kind === 'ChangeMembers'
    ? claim(
        'clientSent',
        /* id: clientAskedForChange */ '{client} <b>asked {server} for the membership change</b> {command}.',
        values,
      )
    : claim('clientSent', '{client} <b>sent {command}</b> to {server}.', values)

const describeGivingUp = (values: ClaimValues): FactDescription => ({
  summary: [
    claim('clientGaveUp', '{client} gives up on {command}.', values),
    claim('clientGaveUp', 'It does not know the outcome.'),
  ],
  statement: claim('clientGaveUp', '{client} <b>gave up on {command}</b>.', values),
})

/** Describes a write that is committed again because its request was repeated. `copyCount` includes this copy. */
function describeDuplicatedCommand(
  { command, index, copyCount, hasSession }: FactOfKind<'CommandDuplicated'>,
  client: ClientId,
): FactDescription {
  const values = { client, command, index, copyCount }
  const remedy = hasSession
    ? claim('duplicateHasSession', 'Its session skips the copy.')
    : claim('duplicateLacksSession', 'Sessions detect such retries.')
  return {
    summary: [
      claim(
        'committedAgain',
        /* id: isCommittedTwice */ 'The command {command} is committed {copyCount, plural, =2 {twice} other {# times}}.',
        values,
      ),
      remedy,
    ],
    statement: claim(
      'committedAgain',
      '{client} <b>had {command} committed again</b>, as entry {index}.',
      values,
    ),
    explanation: [remedy],
    rule: '§8',
  }
}

function summarizeReply(
  { command, result, took, stale }: FactOfKind<'ClientAnswered'>,
  client: ClientId,
): readonly Claim[] {
  const detail = stale
    ? claim('valueIsStale', 'That value is stale.')
    : claim('gotReply', 'It took {duration}.', { duration: took })
  switch (result.kind) {
    case 'Done':
      return [
        claim('commandSucceeded', '{client} learns that {command} succeeded.', { client, command }),
        detail,
      ]
    case 'ChangeRefused':
      return [
        claim('changeWasRefused', '{client}’s change was refused.', { client }),
        CHANGE_REFUSAL_REASONS[result.why],
      ]
    default:
      return [
        claim('gotReply', '{client} gets its reply: {result}.', { client, result: { command, result } }),
        detail,
      ]
  }
}

/** Gives the evidence that the value in a reply had been replaced before the client sent its request. */
function explainStaleResult({ newerValueWasRead }: FactOfKind<'ClientAnswered'>): Claim {
  return newerValueWasRead
    ? claim('newerValueWasRead', 'The result is stale: a newer value was read before the request was sent.')
    : claim('readIsStale', 'The result is stale: a newer write was acknowledged before the request was sent.')
}

/**
 * Formatters for client reads that bypass the log: ReadIndex, lease and local reads (Thesis §6.4). A read's
 * *readIndex* is the index up to which a server must have applied the log before it may answer.
 */
export const CLIENT_READ_FACT_FORMATTERS: FactFormatters<ReadOnlyQueryFact['kind']> = {
  ReadStarted: (fact, server) => ({
    statement:
      fact.follower === undefined
        ? describeWaitingRead(fact, server)
        : claim('holdsReadIndexRequest', '{server} <b>is holding {follower}’s ReadIndex request</b>.', {
            server,
            follower: fact.follower,
          }),
    explanation: [describeReadQuorum(fact)],
  }),
  ReadHeld: (fact, server) => ({
    summary: [
      claim('holdsRead', '{server} cannot reply to {client} yet.', { server, client: fact.client }),
      claim('hasNoOwnCommit', 'It does not know what is committed.'),
    ],
    statement: describeWaitingRead(fact, server),
    explanation: [
      claim('hasNoOwnCommit', 'It has not yet committed an entry from its own term ({term}).', {
        term: fact.term,
      }),
    ],
  }),
  LeaseOver: ({ client, key }, server) => ({
    statement: claim('hasNoLease', '{server} <b>has no valid lease</b>.', { server }),
    explanation: [
      claim('hasNoLease', 'It must confirm its leadership before serving {client}’s get {key}.', {
        client,
        key,
      }),
    ],
  }),
  ReadAnswered: ({ client, key, value, index, way: method }, server) => {
    const result = { command: { kind: 'Get', key }, result: { kind: 'Found', value } } as const
    const values = { server, client, result, index }
    const [summary, reason] = explainRead(method)
    return {
      summary: [claim('answeredRead', '{server} replies to {client}: {result}.', values), summary],
      statement: claim(
        'answeredRead',
        '{server} <b>replied to {client}: {result}</b>, as of entry {index}.',
        values,
      ),
      explanation: [reason],
    }
  },
  ReadsDropped: ({ count }, server) => ({
    statement: claim(
      'droppedReads',
      '{server} <b>rejected {count, plural, one {# read} other {# reads}}</b>.',
      { server, count },
    ),
    explanation: [claim('isNoLongerLeader', 'It is no longer the leader.')],
  }),
  ReadIndexRequested: ({ client, key, leader }, server) => {
    const values = { server, leader, client, key }
    return {
      summary: [
        claim('askedForReadIndex', '{server} asks {leader} for a readIndex.', values),
        claim('askedForReadIndex', 'The read must wait for the reply.'),
      ],
      statement: claim(
        'askedForReadIndex',
        '{server} <b>asked {leader} for a readIndex</b> to serve {client}’s get {key}.',
        values,
      ),
    }
  },
  ReadIndexGranted: (fact, server) => ({
    statement: claim('sentReadIndex', '{server} <b>sent readIndex {index} to {follower}</b>.', {
      server,
      index: fact.index,
      follower: fact.follower,
    }),
    explanation: [explainReadIndexGrant(fact)],
  }),
  ReadIndexRefused: ({ follower, why }, server) => ({
    statement: claim('refusedReadIndex', '{server} <b>refused {follower}’s ReadIndex request</b>.', {
      server,
      follower,
    }),
    explanation: [
      why === 'NotLeader'
        ? claim('isNotLeader', 'It is not the leader.')
        : claim('requestTermIsOver', 'The request is from an earlier term.'),
    ],
  }),
  ReadIndexReplyIgnored: ({ leader }, server) => ({
    statement: claim('ignoredReadIndexReply', '{server} ignored a late ReadIndex reply from {leader}.', {
      server,
      leader,
    }),
  }),
  FollowerReadWaiting: (fact, server) => {
    const { client, index, lastApplied } = fact
    return {
      summary: [
        claim('holdsRead', '{server} cannot reply to {client} yet.', { server, client }),
        claim('mustApplyReadIndex', 'It must first apply entry {index}.', { index }),
      ],
      statement: describeWaitingRead(fact, server),
      explanation: [
        claim('mustApplyReadIndex', 'The readIndex is {index}, but lastApplied is only {lastApplied}.', {
          index,
          lastApplied,
        }),
      ],
    }
  },
  FollowerReadFailed: ({ client, key, leader }, server) => ({
    statement: claim('failedFollowerRead', '{server} <b>told {client} to retry get {key}</b>.', {
      server,
      client,
      key,
    }),
    explanation: [claim('failedFollowerRead', 'It got no readIndex from {leader}.', { leader })],
  }),
}

const describeWaitingRead = (
  { client, key }: FactOfKind<'ReadStarted' | 'ReadHeld' | 'FollowerReadWaiting'>,
  server: ServerId,
) => claim('holdsRead', '{server} <b>is holding {client}’s get {key}</b>.', { server, client, key })

/**
 * Says who must confirm the leadership before a read. `askedOf` is absent for an ordinary majority. It is `Majorities`
 * during joint consensus (§6), and `Minority` if a bug has shrunk the quorum.
 */
function describeReadQuorum({ askedOf, index }: FactOfKind<'ReadStarted'>): Claim {
  switch (askedOf) {
    case undefined:
      return claim(
        'majorityMustConfirm',
        'A majority must confirm that it is still the leader (readIndex {index}).',
        { index },
      )
    case 'Majorities':
      return claim(
        'majoritiesMustConfirm',
        'Majorities of both the old and new members must confirm that it is still the leader (readIndex {index}).',
        { index },
      )
    case 'Minority':
      return claim(
        'minorityMustConfirm',
        'It treats a minority as a quorum, so only a minority must confirm that it is still the leader (readIndex {index}).',
        { index },
      )
    default:
      return unreachable(askedOf)
  }
}

/** Says how the leader knew that it was still the leader, or that it skipped the check. */
function explainReadIndexGrant({ byLease, unconfirmed }: FactOfKind<'ReadIndexGranted'>): Claim {
  if (byLease) return claim('hasLease', 'Its lease is still valid.')
  if (unconfirmed) return claim('readWithoutConfirming', 'It did not confirm its leadership.')
  return claim('confirmedLeadership', 'It has confirmed that it is still the leader.')
}

/** Explains why the server answered the read, first for beginners and then technically. */
function explainRead(method: FactOfKind<'ReadAnswered'>['way']): Reason {
  switch (method.kind) {
    case 'readIndex': {
      const servers = method.heard
      if (servers.length === 0)
        return [
          claim('needsNoConfirmation', 'It needs no confirmation.'),
          claim('needsNoConfirmation', 'No other server has to confirm its leadership.'),
        ]
      return [
        claim('othersConfirmed', 'Other servers confirmed its leadership.'),
        claim('othersConfirmed', '{servers} confirmed that it is still the leader.', { servers }),
      ]
    }
    case 'lease':
      return [
        claim('hasLease', 'It holds a lease, so it can reply directly.'),
        claim('hasLease', 'Its lease is valid for another {duration}.', { duration: method.left }),
      ]
    case 'follower':
      return [
        claim('appliedReadIndex', 'It has caught up to the readIndex.'),
        claim(
          'appliedReadIndex',
          'It has applied the log through readIndex {index}, which it got from {leader}.',
          { index: method.readIndex, leader: method.leader },
        ),
      ]
    // The remaining methods skip a safety check, so they can return a stale value.
    case 'early':
      return simpleReason(
        claim('didNotApplyReadIndex', 'It had not applied entry {index}, the readIndex.', {
          index: method.readIndex,
        }),
      )
    case 'stale':
      return [
        claim('readWithoutLeader', 'It did not ask the leader.'),
        claim(
          'readWithoutLeader',
          /* id: staleFollowerRead */ 'Stale follower reads are on, so it did not ask the leader.',
        ),
      ]
    case 'local':
      return simpleReason(claim('readWithoutConfirming', 'It did not confirm its leadership.'))
    default:
      return unreachable(method)
  }
}
