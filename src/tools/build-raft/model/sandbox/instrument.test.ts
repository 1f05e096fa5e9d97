import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { instrumentProgram, PROBE } from './instrument.ts'

function evaluate(source: string): unknown[] {
  const out: unknown[] = []
  runInNewContext(source, {
    out,
    [PROBE]: { line: 0, ran: {}, at: (_: number, value: unknown) => value, after() {} },
  })
  return out
}

test.for([
  'if (false) out.push(1); else if (true) out.push(2); else out.push(3)',
  'out.push.apply(out, (0, [1])); out.push.apply(out, ...[[2]],)',
  'if (true) if (false) out.push(1)\nelse out.push(2)',
  'outer: for (let i = 0; i < 3; i++) for (const j of [1, 2]) { out.push(i, j); continue outer }',
  'let i = 0\ndo out.push(i++); while (i < 2) out.push(9)',
  'switch (1) { case 1: const a = 2; out.push(a)\ndefault: out.push(3) }',
  'let a = 1, b = 2\n;[a, b] = [b, a] // swap\nout.push(a);out.push(b)',
  'class A {} class B extends A { #x = 1; constructor() { super(); out.push(this.#x) } } new B()',
  'out.push(0 ??\n1, 0 ||\n(() => 2)(), 1\n? out.length\n: 4, 1 &&\n(0 ||\n5)); out.push.apply(out, 0 ||\n[6])',
  'out.push(f()); function f() { try { throw 1 } catch (e) { return e } finally { out.push(0) } }',
])('line tracking changes neither the behavior nor the lines of: %s', (original) => {
  const { source } = instrumentProgram(original)
  expect(evaluate(source)).toEqual(evaluate(original))
  expect(source.split('\n')).toHaveLength(original.split('\n').length)
})
