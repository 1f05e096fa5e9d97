import { afterEach, expect, test, vi } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { ProgramSession } from './program-session.ts'
import { openProgramFile, replaceCode } from './replace-code.ts'

const PROGRAM = 'class Raft extends Server {}'

/** Returns a session that starts no workers. */
function createSession(): ProgramSession {
  const session = new ProgramSession({ id: 'test', initialSource: PROGRAM, stage: 2 })
  vi.spyOn(session, 'runCode').mockReturnValue()
  return session
}

const createFile = (text: string): File => new File([text], 'file')

afterEach(() => localStorage.clear())

test('replacing the code with itself does not restart the cluster', () => {
  const session = createSession()
  replaceCode(session, PROGRAM)
  expect(session.runCode).not.toHaveBeenCalled()
})

test('a program file replaces the code, with Unix line endings', async () => {
  const session = createSession()
  await openProgramFile(session, createFile(`// Mine\r\n${PROGRAM}`))
  expect(session.state.getState().source).toBe(`// Mine\n${PROGRAM}`)
})

test('a homework result is rejected, although it contains a program', async () => {
  const session = createSession()
  await openProgramFile(session, createFile(JSON.stringify({ source: PROGRAM })))
  expect(session.state.getState().source).toBe(PROGRAM)
  expect(uiStore.getState().toast?.text).toMatch(sourceText('notAProgram'))
})

test('a file that is too large for a program is rejected with the limit', async () => {
  const session = createSession()
  await openProgramFile(session, createFile(PROGRAM.padEnd(300_001)))
  expect(session.state.getState().source).toBe(PROGRAM)
  expect(uiStore.getState().toast?.text).toContain('100,000 characters')
})
