// Keeps users' older lessons working. Earlier versions of the lesson format had other names for some fields of a step
// and for some conditions on the cluster. This file converts each to its current form, or reports that it has none.

import { t } from '#core/i18n/translate.ts'
import { upgradeConditions } from '#core/scenario/upgrade-conditions.ts'
import { MarkdownError } from './error.ts'
import type { Section } from './section.ts'
import {
  booleanSyntax,
  integerSyntax,
  listSyntax,
  nullableSyntax,
  readItems,
  readMap,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { serverSyntax, serversSyntax } from './values.ts'

/**
 * Rewrites the former fields of a step, which is one section of the file.
 * @throws MarkdownError If the step has `skip` without `at`, or if one of the two is malformed.
 */
export function upgradeSection(section: Section): Section {
  const fields = new Map(readMap(section.fields))
  const [skip, majorities, button] = ['skip', 'majorities', 'button'].map((name) => fields.get(name))
  // Remove all former fields. The first three are converted below, and `click` and `time` are simply ignored.
  for (const name of ['skip', 'majorities', 'button', 'click', 'time']) fields.delete(name)
  // `at: 120 ms` with `skip: 2` is now `at: 120 ms +2`.
  if (skip !== undefined) {
    const at = fields.get('at') ?? rejectRemovedName(skip.line, 'skip')
    fields.set('at', { ...at, value: `${textSyntax.read(at)} +${integerSyntax.read(skip)}` })
  }
  // `majorities` is now a value of `ask`.
  if (majorities !== undefined)
    fields.set('ask', {
      ...majorities,
      value: majorities.value === 'entry' ? 'entry-majorities' : 'majorities',
    })
  // `focus` lists the pictures that the step shows. There is no longer a picture named `clients`.
  const focus = fields.get('focus')
  if (focus !== undefined)
    fields.set('focus', { ...focus, value: readItems(focus).filter(({ value }) => value !== 'clients') })
  // A step with a `button` is now plain text. Its `###` heading (`prompt`) would make the parser expect a question, so
  // the heading becomes the last paragraph.
  const { paragraphs, prompt } = section
  return {
    ...section,
    fields: { ...section.fields, value: fields },
    ...(button !== undefined && prompt !== null && { paragraphs: [...paragraphs, prompt], prompt: null }),
  }
}

/**
 * Extends the syntax of conditions to read the former ones, which `upgradeConditions` converts.
 * @param parts The syntaxes of a nested condition and of a safety property.
 */
export function acceptFormerConditions<Conditions>(
  syntax: Syntax<Conditions>,
  parts: { readonly nested: Syntax<unknown>; readonly property: Syntax<unknown> },
): Syntax<Conditions> {
  const formerSyntaxes = new Map<string, Syntax<unknown>>(
    Object.entries({
      leader: serverSyntax,
      leadersAtOnce: integerSyntax,
      leadersInOneTerm: integerSyntax,
      violation: parts.property,
      termAtLeast: integerSyntax,
      committedAtLeast: integerSyntax,
      entriesAheadOfLeader: integerSyntax,
      members: serversSyntax,
      allRunning: booleanSyntax,
      splitVote: booleanSyntax,
      logsEqual: booleanSyntax,
      logsConflict: booleanSyntax,
      oldEntryOnMajority: booleanSyntax,
      acknowledgedWriteLost: booleanSyntax,
      serversCrashed: integerSyntax,
      writesAcknowledged: integerSyntax,
      allAnswered: integerSyntax,
      readReturned: nullableSyntax(textSyntax),
      termsAheadOfLeader: integerSyntax,
      untouchedLeaderDeposed: booleanSyntax,
      all: listSyntax(parts.nested),
    }),
  )
  return {
    write: syntax.write,
    read(node) {
      const currentFields = new Map(readMap(node))
      const former: Record<string, unknown> = {}
      for (const [name, value] of readMap(node)) {
        if (!formerSyntaxes.has(name)) continue
        currentFields.delete(name)
        former[name] = formerSyntaxes.get(name)?.read(value)
        // Try each condition alone, so that the error can name the one that has no current form.
        if (upgradeConditions({ [name]: former[name] }) === null) rejectRemovedName(value.line, name)
      }
      const current = syntax.read({ ...node, value: currentFields })
      // The result is not `null`, because the loop has rejected each condition that cannot be converted.
      return upgradeConditions({ ...current, ...former }) as Conditions
    },
  }
}

/** The condition `happened` lists occurrences, as in `happened: [elected S1]`. It no longer accepts these kinds. */
const REMOVED_OCCURRENCE_KINDS = [
  'stale-reply-ignored',
  'command-appended',
  'committed',
  'commit-held',
  'stale-read',
  'snapshot-taken',
  'change-refused',
  'configuration-rolled-back',
  'rule-broken',
]

/** @throws MarkdownError If `kind` is one that the condition `happened` no longer accepts. */
export function rejectFormerOccurrence(line: number, kind: string): void {
  if (REMOVED_OCCURRENCE_KINDS.includes(kind)) rejectRemovedName(line, kind)
}

function rejectRemovedName(line: number, name: string): never {
  throw new MarkdownError(
    line,
    t(
      /* id: removedLessonName */ 'Lessons can no longer use “{name}”. Remove it, or replace it with something from the guide to writing lessons.',
      { name },
    ),
  )
}
