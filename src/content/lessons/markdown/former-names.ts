// Reads the names that the format no longer has, so that the lessons that users have written with them still open.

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
 * Rewrites a step's former fields. A task with a button becomes text, and a goal's pace follows from its solution.
 * @throws MarkdownError If that is not possible.
 */
export function upgradeSection(section: Section): Section {
  const fields = new Map(readMap(section.fields))
  const [skip, majorities, button] = ['skip', 'majorities', 'button'].map((name) => fields.get(name))
  for (const name of ['skip', 'majorities', 'button', 'click', 'time']) fields.delete(name)
  if (skip !== undefined) {
    const at = fields.get('at') ?? rejectRemovedName(skip.line, 'skip')
    fields.set('at', { ...at, value: `${textSyntax.read(at)} +${integerSyntax.read(skip)}` })
  }
  if (majorities !== undefined)
    fields.set('ask', {
      ...majorities,
      value: majorities.value === 'entry' ? 'entry-majorities' : 'majorities',
    })
  const focus = fields.get('focus')
  if (focus !== undefined)
    fields.set('focus', { ...focus, value: readItems(focus).filter(({ value }) => value !== 'clients') })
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
      const current = new Map(readMap(node))
      const former: Record<string, unknown> = {}
      for (const [name, value] of readMap(node)) {
        if (!formerSyntaxes.has(name)) continue
        current.delete(name)
        former[name] = formerSyntaxes.get(name)?.read(value)
        if (upgradeConditions({ [name]: former[name] }) === null) rejectRemovedName(value.line, name)
      }
      return upgradeConditions({ ...syntax.read({ ...node, value: current }), ...former }) as Conditions
    },
  }
}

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

/** @throws MarkdownError If `happened` can no longer name this. */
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
