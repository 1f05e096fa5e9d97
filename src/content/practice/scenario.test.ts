// Checks generated questions and their solutions against the simulator.

import { expect, test } from 'vitest'
import { listServerIds } from '#analysis/practice/clusters.ts'
import {
  generatePracticeQuestion,
  type PracticeAnswer,
  type PracticeKind,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import { getPracticeServer } from '#analysis/practice/question.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { explainPracticeSolution } from './question-text.ts'
import { buildPracticeScenario } from './scenario.ts'

const questionsOf = <Kind extends PracticeKind>(kind: Kind) =>
  Array.from({ length: 200 }, (_, seed) => generatePracticeQuestion(kind, seed)) as Extract<
    PracticeQuestion,
    { kind: Kind }
  >[]

/** Opens a question's scenario where it pauses, and checks that the logs are those of the question. */
function watch(question: PracticeQuestion, answer: PracticeAnswer = question.solution) {
  const scenario = buildPracticeScenario(question, answer)
  expect(validateScenario(scenario)).toMatchObject({ ok: true })
  const [first, last] = scenario.stops as [TourStep, TourStep]
  expect(`${first.text} ${last.text}`).not.toMatch(/undefined|NaN/)
  expect(scenario.view.at).toBe(first.at)
  const world = new World(scenario)
  advanceWorldTo(world, first.at, null)
  const server = (id: ServerId) => (world.hostOf(id) as Host).server
  const logOf = (id: ServerId) =>
    server(id)
      .log.buffer.slice(0, server(id).log.length)
      .map(({ term }) => term)
  expect(world.ids().map(logOf)).toEqual(question.cluster.map(({ log }) => log))
  return {
    server,
    logOf,
    conclusion: last.text,
    finish: () => advanceWorldTo(world, last.at, null),
    inFlight: (from: ServerId, to: ServerId) =>
      world.network.inFlight
        .all()
        .filter(({ name }) => name.from === from && name.to === to)
        .sort((a, b) => b.serial - a.serial)[0]?.message,
  }
}

test('the voter replies as the solution says', () => {
  for (const question of questionsOf('vote')) {
    const { cluster, candidate, voter, solution } = question
    const { server, inFlight, finish } = watch(question)
    const { currentTerm, votedFor } = getPracticeServer(cluster, voter)
    expect([server(voter).currentTerm, server(voter).votedFor ?? 'nobody']).toEqual([currentTerm, votedFor])
    const term = getPracticeServer(cluster, candidate).currentTerm
    expect(inFlight(candidate, voter)).toMatchObject({ kind: 'RequestVote', term })
    finish()
    expect(inFlight(voter, candidate)).toMatchObject({ voteGranted: solution[0] === 1 })
  }
})

test('the follower receives the request shown, and ends with the reply and the log of the solution', () => {
  for (const question of questionsOf('append')) {
    const { cluster, leader, follower, request, solution } = question
    const { server, logOf, inFlight, finish } = watch(question)
    expect(server(follower).currentTerm).toBe(getPracticeServer(cluster, follower).currentTerm)
    const entries = request.entries.map((term) => ({ term }))
    expect(inFlight(leader, follower)).toMatchObject({ ...request, entries })
    finish()
    const reply = { prevLogIndex: request.prevLogIndex, success: solution[0] === 1 }
    expect(inFlight(follower, leader)).toMatchObject(reply)
    expect(logOf(follower)).toEqual(solution.slice(1))
  }
})

test('the leader reaches the matchIndex values shown and the commitIndex of the solution', () => {
  for (const question of questionsOf('commit')) {
    const { leader, commitIndex, matchIndex, solution } = question
    const { server, finish } = watch(question)
    expect(server(leader).commitIndex).toBe(commitIndex)
    finish()
    expect(server(leader).peers.map((peer) => peer.matchIndex)).toEqual(matchIndex.toSpliced(leader - 1, 1))
    expect([server(leader).commitIndex]).toEqual(solution)
  }
})

test('a misjudged server is the one that runs for election, and gets the result that the text states', {
  tags: 'slow',
}, () => {
  for (const question of questionsOf('winners')) {
    const { cluster, solution } = question
    for (const id of listServerIds(cluster)) {
      const wins = solution.includes(id)
      if (!getPracticeServer(cluster, id).up) {
        expect(wins).toBe(false)
        continue
      }
      const answer = wins ? solution.filter((other) => other !== id) : [...solution, id]
      const { server, finish, conclusion } = watch(question, answer)
      expect(server(id).role).toBe('candidate')
      finish()
      expect(server(id).role === 'leader').toBe(wins)
      const votes = 1 + server(id).peers.filter(({ vote }) => vote === 'granted').length
      // A winner stops counting at a majority.
      expect(conclusion).toContain(wins ? 'It wins' : `It gets only ${votes} of ${cluster.length} votes`)
    }
  }
})

test('explanations name the rule and the values', () => {
  const explanations = (['vote', 'append', 'commit', 'winners'] as const).map((kind) =>
    explainPracticeSolution(generatePracticeQuestion(kind, 0)),
  )
  expect(explanations).toMatchInlineSnapshot(`
    [
      {
        "outcome": "S3 refuses to vote for S2.",
        "reasons": [
          "S3 moves from term 4 to term 5, in which it has not voted yet.",
          "S2’s log is longer, but it ends in term 2, while S3’s ends in term 4. The log that ends in the later term is more up-to-date.",
        ],
        "rule": "Figure 2, RequestVote rule 2: Grant the vote if votedFor is null or candidateId, and the candidate’s log is at least as up-to-date as the receiver’s.",
        "section": "§5.4.1",
      },
      {
        "outcome": "S1 replies with success, and its log is [1, 1, 3, 3, 3].",
        "reasons": [
          "S1’s entry at index 4 is from term 3, so the consistency check passes.",
          "A heartbeat has no entries, so nothing conflicts, and S1 keeps everything after index 4.",
        ],
        "rule": "Figure 2, AppendEntries rule 3: If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it.",
        "section": "§5.3",
      },
      {
        "outcome": "S3’s commitIndex stays at 2.",
        "reasons": [
          "S3 knows that 5 of 5 servers, including itself, store the entry at index 6. No later entry is known to be on a majority.",
          "Entry 6 is from term 4, not the current term 5. A leader never commits an entry from an earlier term by counting replicas (Figure 8).",
        ],
        "rule": "Figure 2, last rule for leaders: Set commitIndex to N if N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term equals currentTerm.",
        "section": "§5.4.2",
      },
      {
        "outcome": "S2, S3 and S4 can win.",
        "reasons": [
          "S1’s log ends at index 4 in term 2. It gets only 2 of 5 votes (S1 and S5) and loses.",
          "S2’s log ends at index 5 in term 2. It wins with 3 of 5 votes (S1, S2 and S5).",
          "S3’s log ends at index 3 in term 3. It wins with 4 of 5 votes (S1, S2, S3 and S5).",
          "S4’s log ends at index 6 in term 4. It wins with 5 of 5 votes (S1, S2, S3, S4 and S5).",
          "S5’s log ends at index 2 in term 1. It gets only 1 of 5 votes (S5) and loses.",
        ],
        "rule": "Figure 2, RequestVote rule 2: A server votes only for a candidate whose log is at least as up-to-date as its own, comparing last terms and then lengths. A candidate needs votes from a majority of the whole cluster, even if some servers are down.",
        "section": "§5.4.1",
      },
    ]
  `)
})
