// @module-tag long/blame

import { expect, it } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import type { SafetyPropertyId } from '#core/check/properties.ts'
import { runRandomEdits } from '#core/check/testing/fuzz-plans.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { EDIT_RUNS, setTimer, setVariable } from '#core/simulation/testing/edit-runs.ts'
import {
  type Act,
  cut,
  ELECT_S1,
  get,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { listViolations } from '../queries/safety.ts'
import { findBlame } from './blame.ts'
import { findCheckedEventCauses, findEventCauses } from './event-causes.ts'
import { findLikelyCause, NO_HARMLESS_FAULTS } from './violation-causes.ts'

function record(setup: SimulationConfig, at = millis(200)) {
  const history = createSafetyCheckedHistory(setup)
  history.goTo({ kind: 'time', at })
  return { history, facts: [...history.recording.facts], notes: [...history.findings] }
}

it.for<[SimulationConfig, FactKind, FactKind]>([
  [EDIT_RUNS['nextIndex too high'], 'NextCorrected', 'VariableEdited'],
  [EDIT_RUNS['nextIndex too low'], 'NextCorrected', 'VariableEdited'],
  [EDIT_RUNS['matchIndex too high'], 'Committed', 'VariableEdited'],
  [EDIT_RUNS['matchIndex hides a gap'], 'AppendRefused', 'LogEdited'],
  [EDIT_RUNS['edited messages'], 'VoteDenied', 'MessageEdited'],
  [shortRun({}, [2, setTimer(3, 5)]), 'BecameCandidate', 'TimerEdited'],
])('Why? leads to the edit (case %#)', ([setup, effect, edit]) => {
  const { history, facts } = record(setup)
  const eventOf = (kind: FactKind) => facts.find(({ fact }) => fact.kind === kind)?.event ?? -1
  expect(findEventCauses(history, eventOf(effect))).toContainEqual(
    expect.objectContaining({ event: eventOf(edit), origin: 'intervention' }),
  )
})

const forge: Act = {
  kind: 'SetLog',
  server: 1,
  from: 2,
  entries: [{ term: 1, command: { kind: 'Put', key: 'x', value: '9' } }],
}

// In each case, the first edit is the cause, and the second has nothing to do with the violation.
it.for<[SafetyPropertyId, Act[]]>([
  ['OneVote', [setVariable(2, 'currentTerm', 0), setVariable(3, 'currentTerm', 0), timeOut(2)]],
  [
    'CommittedStays',
    [cut(1, 2), cut(1, 3), setVariable(1, 'matchIndex', 9, 2), setVariable(1, 'lastApplied', 0), put()],
  ],
  ['Linearizability', [forge, setVariable(3, 'votedFor', null), get()]],
])('%s is blamed on the edit that concerns it, not on a later one', ([kind, acts]) => {
  const { facts, notes } = record(shortRun({}, ELECT_S1, [30, put()], [90, ...acts]))
  const violation = listViolations(notes).find((note) => note.kind === kind) ?? null
  expect(violation).not.toBeNull()
  expect(findLikelyCause(facts, violation, notes, NO_HARMLESS_FAULTS)).toMatchObject({
    record: facts.find(({ fact }) => 'isTolerated' in fact),
  })
})

it('every violation of a Figure 3 property or of durability is blamed on an unsafe edit, and Why? leads to one', {
  tags: 'slow',
}, async () => {
  let blamed = 0
  for (let seed = 1; seed <= byTestSize({ full: 150, long: 300 }); seed++) {
    const { setup, world } = await runRandomEdits(seed)
    const { history, facts, notes } = record(setup, world.now)
    for (const violation of listViolations(notes)) {
      if (violation.kind === 'ExactlyOnce' || violation.kind === 'Linearizability') continue
      const past = facts.filter(({ event }) => event <= violation.event)
      expect(findBlame(history, { ...violation, violation }), `seed ${seed}`).toMatchObject({
        record: { fact: { isTolerated: false } },
      })
      const causes = findCheckedEventCauses(history, violation.event).map(({ event }) => event)
      const unsafeEdits = past.filter(({ fact }) => 'isTolerated' in fact && !fact.isTolerated)
      expect(
        unsafeEdits.some(({ event }) => causes.includes(event)),
        `Why? for seed ${seed}`,
      ).toBe(true)
      blamed++
    }
  }
  expect(blamed).toBeGreaterThan(0)
})
