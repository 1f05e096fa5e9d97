import { useId } from 'react'
import { t } from '#core/i18n/translate.ts'
import { MAX_LINK_NOTE_LENGTH, MAX_LINK_TITLE_LENGTH } from '#core/scenario/scenario-codec.ts'
import type { LinkIntroductionDraft } from '#services/persistence/scenario-repository.ts'
import './share-dialog.css'

interface Props {
  readonly draft: LinkIntroductionDraft
  /** What the run is called if the sender enters no title. */
  readonly defaultTitle: string
  readonly onChange: (draft: LinkIntroductionDraft) => void
}

/** The Share dialog's fields for a link's optional title and note. */
export function LinkIntroductionFields({ draft, defaultTitle, onChange }: Props) {
  const id = useId()
  return (
    <div className="share-introduction">
      <label htmlFor={`${id}-title`}>{t('Title')}</label>
      <input
        id={`${id}-title`}
        className="field"
        autoComplete="off"
        placeholder={defaultTitle}
        maxLength={MAX_LINK_TITLE_LENGTH}
        value={draft.title}
        onChange={({ target }) => onChange({ ...draft, title: target.value })}
      />
      <label htmlFor={`${id}-note`}>{t('Note')}</label>
      <textarea
        id={`${id}-note`}
        className="field"
        rows={2}
        placeholder={t('What should the recipient watch for?')}
        maxLength={MAX_LINK_NOTE_LENGTH}
        value={draft.note}
        onChange={({ target }) => onChange({ ...draft, note: target.value })}
      />
    </div>
  )
}
