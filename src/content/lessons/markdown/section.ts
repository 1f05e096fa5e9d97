import type { LessonImage } from '../lesson.ts'
import type { YamlNode } from './yaml.ts'

/** The text of a section. */
export interface SectionText {
  /** The paragraphs and plain lists before the prompt. */
  readonly paragraphs: readonly string[]
  /** The paragraph that is only an image, if there is one. */
  readonly image: LessonImage | null
  /** The `###` heading, which asks a question or sets a task, or `null`. */
  readonly prompt: string | null
  /** The items of a `- [ ]` list. The first line of an item is its text, and the rest is its reply. */
  readonly options: readonly { readonly text: string; readonly reply: string; readonly isChecked: boolean }[]
  /** The items of a plain list after the prompt. */
  readonly hints: readonly string[]
  /** The explanation that is shown once the question is answered: the paragraphs after the prompt or the options. */
  readonly reply: string
  /** The speaker notes, which are written as HTML comments. */
  readonly notes: string
}

/** A `##` heading and all that is below it, with its place in the file. In a lesson, each section is one step. */
export interface Section extends SectionText {
  /** The 1-based line of the heading. */
  readonly line: number
  /** The heading's `{#id}`, or else one made from its title. Unique in the file. */
  readonly id: string
  readonly title: string
  /** The latest `#` heading before the section, or an empty string. */
  readonly group: string
  /** The `scenario` blocks since the previous section. */
  readonly scenarios: readonly YamlNode[]
  /** The YAML in the block quote right below the heading, or an empty map. */
  readonly fields: YamlNode
}
