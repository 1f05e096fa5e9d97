import { ImagePlus } from 'lucide-react'
import type { LessonImage } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { setImage } from '../model/edits.ts'
import { chooseImageFile } from './add-images.ts'
import { useEditor } from './editor-context.ts'
import { focusForm } from './field-focus.ts'
import { TextField } from './TextField.tsx'
import './lesson-editor.css'

const MAX_ALT_LENGTH = 500

/** The lesson editor's controls to choose, replace or remove the selected slide's image, and to describe it. */
export function ImageField({ image }: { readonly image: LessonImage | undefined }) {
  const session = useEditor()
  return (
    <fieldset className="editor-field editor-image">
      <legend>
        {t('Image')} {image === undefined && <span>{t('Paste, drop or choose one.')}</span>}
      </legend>
      <div className="editor-subject">
        <Button small onClick={() => chooseImageFile(session)}>
          <ImagePlus aria-hidden="true" /> {image ? t('Replace image…') : t('Choose image…')}
        </Button>
        {image && (
          <Button
            small
            onClick={({ currentTarget }) => {
              focusForm(currentTarget)
              session.edit((draft) => setImage(draft, undefined))
            }}
          >
            {t('Remove image')}
          </Button>
        )}
      </div>
      {image && (
        <TextField
          label={t('Alternative text')}
          name="step-alt"
          placeholder={t('Describe the image for those who cannot see it.')}
          isLine
          rows={2}
          maxLength={MAX_ALT_LENGTH}
          value={image.alt}
          onChange={(alt) => session.edit((draft) => setImage(draft, { ...image, alt }), 'alt')}
        />
      )}
    </fieldset>
  )
}
