import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import OUTLINES from '../../components/fonts/outlines.json'

const SCENE_FOLDERS = ['common', 'ring/scene', 'ring/drawing', 'logs/scene'].map(
  (name) => `src/ui/pictures/${name}`,
)
const COMMENTS = /\/\*[\s\S]*?\*\/|\/\/.*/g

test('exports have an outline for every symbol that the scenes write', () => {
  const files = SCENE_FOLDERS.flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  const code = [...files, 'src/core/raft/model/format-command.ts']
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .map((file) => readFileSync(file, 'utf8').replace(COMMENTS, ''))
  const symbols = [...new Set(code.join('').match(/[^\s!-~]/gu))]
  expect(symbols).toEqual(expect.arrayContaining(['←', '≠']))
  for (const face of ['Inter 500', 'Inter 650'] as const)
    expect(symbols.filter((symbol) => !(symbol in OUTLINES[face]))).toEqual([])
})
