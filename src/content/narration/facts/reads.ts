import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ReadOnlyQueryFact } from '#core/raft/model/client-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import { type FactFormatters, type Reason, simpleReason } from './fact-description.ts'

/** Formatters for ReadIndex reads, lease reads and follower reads, and for their unsafe variants (Thesis §6.4). */
export const CLIENT_READ_FACT_FORMATTERS: FactFormatters<ReadOnlyQueryFact['kind']> = {
  // `follower` is set if a follower asked for the readIndex on a client's behalf.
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
  ReadAnswered: ({ client, key, value, index, method }, server) => {
    // `{result}` prints a command's result, so present the read as a `Get` command.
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
function explainRead(method: FactOfKind<'ReadAnswered'>['method']): Reason {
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
