import type { Lesson } from '#content/lessons/lesson.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { updateTitleSlide } from '../model/edits.ts'
import { useEditor } from './editor-context.ts'
import { ImageField } from './ImageField.tsx'
import { TextField } from './TextField.tsx'
import './lesson-editor.css'

const MAX_LINE_LENGTH = 200

/** The lesson editor's form for the title slide. Each change is saved as it is typed. */
export function TitleForm({ lesson }: { readonly lesson: Lesson }) {
  const session = useEditor()
  // Connects a field to a property of the lesson. Its `name` lets a click on the slide focus the field.
  const bind = (name: 'title' | 'description' | 'author' | 'course') => ({
    name: `step-${name}`,
    value: lesson[name] ?? '',
    onChange: (value: string) => session.edit((draft) => updateTitleSlide(draft, { [name]: value }), name),
  })
  return (
    <section className="editor-form" aria-label={t('Title slide')} tabIndex={-1}>
      <TextField label={t('Title')} isLine rows={2} maxLength={MAX_SCENARIO_NAME_LENGTH} {...bind('title')} />
      <TextField label={t('Subtitle')} rows={2} {...bind('description')} />
      <TextField label={t('Author')} isLine maxLength={MAX_LINE_LENGTH} {...bind('author')} />
      <TextField
        label={tInContext('of a lecturer', 'Course')}
        isLine
        maxLength={MAX_LINE_LENGTH}
        {...bind('course')}
      />
      <ImageField image={lesson.image} />
    </section>
  )
}
