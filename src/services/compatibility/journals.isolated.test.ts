import { assert, expect, test } from 'vitest'
import { applyEditOperation } from '#engine/client/run/edit-history.ts'
import { parseEditJournal } from '../persistence/journal.ts'
import { scenarioRepository, serializeEditJournal } from '../persistence/scenario-repository.ts'
import { SAVED_WORK } from './testing/saved-work.ts'

const [saved] = SAVED_WORK.indexedDB.whitewater

test('a scenario whose steps were saved as “stops” reopens, is undone and is saved in its place', async () => {
  await scenarioRepository.save(saved, 'copy')
  const read = parseEditJournal(saved.journal, saved.view)
  assert(read.ok)
  expect(read.edits.scenario.steps).toEqual(JSON.parse(SAVED_WORK.scenarioFile).stops)

  let { edits } = read
  while (edits.undoable.length > 0) edits = applyEditOperation(edits, 'undo')
  expect(edits.scenario.steps).toEqual([])
  const journal = serializeEditJournal(saved.journal.split('\n')[0] ?? '', edits.operations)
  const undone = { ...saved, journal, savedAt: saved.savedAt + 1 }
  await scenarioRepository.save(undone, 'copy')
  expect((await scenarioRepository.all()).records).toEqual([undone])
})
