import { expect, test, vi } from 'vitest'
import { type ChunkFactories, createChunkLoader } from './chunk-loader.ts'

/** Creates a loader whose `addChunks` takes the chunks themselves, as if their script were already compiled. */
function createLoader() {
  const loader = createChunkLoader()
  const addChunks = (chunks: ChunkFactories) => loader.addChunks(Object.keys(chunks), () => chunks)
  return { ...loader, addChunks }
}

test('a script is compiled only when one of its chunks is needed, and only once', async () => {
  const { addChunks, importChunk } = createChunkLoader()
  const compileLesson = vi.fn(() => ({ './lesson.js': () => undefined, './figure.js': () => undefined }))
  const compileTool = vi.fn(() => ({ './tool.js': () => undefined }))
  addChunks(['./tool.js'], compileTool)
  addChunks(['./lesson.js', './figure.js'], compileLesson)
  await Promise.all([importChunk('./lesson.js'), importChunk('./figure.js')])
  expect(compileLesson).toHaveBeenCalledOnce()
  expect(compileTool).not.toHaveBeenCalled()
})

test('an import waits for its chunk, which runs only when it is needed, and only once', async () => {
  const { addChunks, importChunk } = createLoader()
  const runs: string[] = []
  const lesson = importChunk('./lesson.js')
  addChunks({
    './shared.js': (exports) => Object.assign(exports, { order: runs.push('shared') }),
    './tool.js': (_, requireChunk) => runs.push(`tool ${requireChunk('./shared.js')['order']}`),
  })
  await new Promise((resolve) => setTimeout(resolve))
  expect(runs).toEqual([])

  addChunks({ './lesson.js': (exports, requireChunk) => Object.assign(exports, requireChunk('./shared.js')) })
  expect(await lesson).toEqual({ order: 1 })
  const tool = importChunk('./tool.js')
  expect(runs).toEqual(['shared'])
  await tool
  expect(runs).toEqual(['shared', 'tool 1'])
})

test('two chunks can import each other', async () => {
  const { addChunks, importChunk } = createLoader()
  addChunks({
    './a.js': (exports, requireChunk) => Object.assign(exports, { other: requireChunk('./b.js') }),
    './b.js': (exports, requireChunk) => Object.assign(exports, { other: requireChunk('./a.js') }),
  })
  const a = await importChunk('./a.js')
  expect((await importChunk('./b.js'))['other']).toBe(a)
})

test('when the file ends, imports of missing chunks fail, and the others still work', async () => {
  const { addChunks, importChunk, finish } = createLoader()
  addChunks({ './lesson.js': (exports) => Object.assign(exports, { title: 'Week 1' }) })
  const tool = importChunk('./tool.js')
  await new Promise((resolve) => setTimeout(resolve))
  finish()
  await expect(tool).rejects.toThrow('dynamically imported module ./tool.js')
  await expect(importChunk('./exporter.js')).rejects.toThrow('./exporter.js')
  expect(await importChunk('./lesson.js')).toEqual({ title: 'Week 1' })
})
