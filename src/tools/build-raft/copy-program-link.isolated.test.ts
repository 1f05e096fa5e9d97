import { expect, test, vi } from 'vitest'
import { copyLink } from '#services/sharing/copy-link.ts'
import { decodeBuildLink } from './build-link.ts'
import { copyProgramLink } from './copy-program-link.ts'
import { ProgramSession } from './state/program-session.ts'

vi.spyOn(await import('#services/sharing/copy-link.ts'), 'copyLink').mockImplementation(vi.fn())

const PROGRAM = 'class Raft extends Server {}'

test.for([true, false])('a link holds the stage, and the code only on request: %s', async (includesCode) => {
  const session = new ProgramSession({ id: 'test', initialSource: PROGRAM, stage: 2 })
  await copyProgramLink(session, { includesCode })
  const url = await vi.mocked(copyLink).mock.lastCall?.[0]
  const link = await decodeBuildLink(url?.split('/').at(-1) ?? '')
  expect(link).toMatchObject({ stage: 2, source: includesCode ? PROGRAM : null })
})
