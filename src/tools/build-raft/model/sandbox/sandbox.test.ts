import { expect, test } from 'vitest'
import { ProgramSandbox } from './sandbox.ts'

async function inspectStart(source: string) {
  const sandbox = await ProgramSandbox.load(source, { isInteractive: true })
  const start = { peers: [2], seed: 1, saved: null }
  return sandbox.call({ server: 1, handler: 'onStart', args: [], start }, [2]).inspection
}

test('reports exactly the lines that ran', async () => {
  const source = `class Raft extends Server {
    onStart() { // ran
      if (this.id === 2) // ran
        this.unused()
      else
        this.sendRequestVote(2, { // ran
          term: this.used(), // ran
        }) // ran
      for (const peer of this.peers) { // ran
        continue // ran
        this.unused()
      }
      if (this.id === 1 && // ran
          this.peers.length > 1 && // ran
          this.unused()) {
        // A comment in a branch that is not taken.
        this.unused()
      }
      const size = // ran
        this.id === 2 // ran
          ? this.unused()
          : Math.max(1, // ran
              2) // ran
      while (Math.min(size, // ran
          0)) // ran
        this.unused()
      this.peers.slice(1).forEach(() => { // ran
        this.unused()
      })
    }
    used() { // ran
      return 1 // ran
    }
    unused() {}
  }`
  const { ran } = await inspectStart(source)
  const lines = source.split('\n')
  const marked = lines.filter((_, i) => ran.some(({ first, last }) => first <= i + 1 && i + 1 <= last))
  expect(marked).toEqual(lines.filter((line) => line.endsWith('// ran')))
})

test('shows any field and output without running getters or following cycles', async () => {
  const { fields, output } = await inspectStart(`class Raft extends Server {
    votes = new Set([1, 2])
    acks = new Map([[2, 5n]])
    odd = { get trap() { throw 1 } }
    large = new Uint8Array(1e6)
    closed = new Proxy({}, { ownKeys() { throw 1 } })
    onStart() { this.odd.self = this.odd; console.log('votes:', this.votes) }
  }`)
  expect(fields.slice(0, 5).map(({ value }) => value)).toEqual([
    '{1, 2}',
    '{2: 5}',
    '{self: {self: …}}',
    `[${'0, '.repeat(9)}…]`,
    '…',
  ])
  expect(output).toEqual(['votes: {1, 2}'])
})
