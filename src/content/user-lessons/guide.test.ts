import { assert, expect, test } from 'vitest'
import { CLUSTER_SITUATIONS, RUN_OCCURRENCE_KINDS } from '#core/scenario/conditions.ts'
import GUIDE from '../../../docs/lessons.md?raw'
import { extractImages } from '../lessons/image-text.ts'
import { assertionsSyntax } from '../lessons/markdown/conditions.ts'
import { STEP_FIELD_NAMES } from '../lessons/markdown/fields.ts'
import { findLessonProblems } from '../lessons/markdown/testing/lesson-problems.ts'
import { formatYamlLine, parseYaml } from '../lessons/markdown/yaml.ts'
import { parseLessonFile } from './lesson-file.ts'

/** Turns an example into a whole lesson. */
function complete(language: string, example: string): string {
  if (example.startsWith('---')) return example
  const head = '---\ntitle: A\n---\n'
  if (language === 'markdown') return head + example
  return example.startsWith('script:')
    ? `${head}\`\`\`scenario\n${example}\`\`\`\n## A`
    : `${head}## A\n${example.trimEnd().replace(/^/gm, '> ')}`
}

test('the guide’s examples are lessons without mistakes', () => {
  const examples = [...GUIDE.matchAll(/^(`{3,})(\w+)\n(.*?)^\1$/gms)]
  expect(examples.length).toBeGreaterThan(5)
  for (const [, , language = '', example = ''] of examples) {
    const parsed = parseLessonFile(extractImages(complete(language, example)).text)
    assert(parsed.ok, `${JSON.stringify(parsed.ok || parsed)}\n${example}`)
    const steps = parsed.lesson.steps.filter(({ origin }) => origin === undefined)
    expect([...parsed.missing, ...findLessonProblems({ ...parsed.lesson, steps })], example).toEqual([])
  }
})

test('the guide writes each condition as the editor does', () => {
  const section = GUIDE.slice(GUIDE.indexOf('## Conditions'), GUIDE.indexOf('## Including built-in steps'))
  const rows = [...section.matchAll(/^\| `(\w+)` \| `(.*?)` \|/gm)]
  expect(rows.length).toBeGreaterThan(20)
  for (const [, name, examples = ''] of rows)
    for (const written of examples.split('`, `').map((example) => `{${name}: ${example}}`))
      expect(formatYamlLine(assertionsSyntax.write(assertionsSyntax.read(parseYaml(written, 1))))).toBe(
        written,
      )
})

test('the guide names every field of a step, and all that `now` and `happened` take', () =>
  expect(
    [...STEP_FIELD_NAMES, ...CLUSTER_SITUATIONS, ...RUN_OCCURRENCE_KINDS].filter(
      (name) => !new RegExp(`\`${name}[\`:]`).test(GUIDE),
    ),
  ).toEqual([]))
