import { type FormEvent, useEffect, useId, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { NOT_A_LINK_MESSAGE, parsePastedLink } from '#services/routing/pasted-link.ts'
import { Button } from '#ui/components/Button.tsx'
import { openPastedLink } from '#ui/sharing/open-pasted-link.ts'
import './scenarios-dialog.css'

/**
 * The Scenarios dialog's field for a shared link. The link opens in this page, even if it was made by a copy of the app
 * at another address. While the form is shown, pasting a link outside any text field opens it too.
 */
export function OpenLinkForm() {
  const id = useId()
  const [text, setText] = useState('')
  const [isRejected, setRejected] = useState(false)
  const submit = (event: FormEvent) => {
    event.preventDefault()
    setRejected(!tryToOpen(text))
  }
  useEffect(() => {
    const onPaste = ({ target, clipboardData }: ClipboardEvent) => {
      if (target instanceof HTMLInputElement && target.type === 'text') return
      const pasted = clipboardData?.getData('text') ?? ''
      setText(pasted)
      setRejected(!tryToOpen(pasted))
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [])
  return (
    <form className="card user-scenario-section open-link-form" onSubmit={submit}>
      <h3 id={id}>{t('Open a link')}</h3>
      <div className="user-scenario-row">
        <input
          className="field"
          inputMode="url"
          autoComplete="off"
          spellCheck={false}
          aria-labelledby={id}
          aria-invalid={isRejected}
          aria-describedby={`${id}-error`}
          placeholder={t('Paste a link')}
          value={text}
          onChange={({ currentTarget }) => {
            setText(currentTarget.value)
            setRejected(false)
          }}
        />
        <Button onClick={submit}>{t('Open')}</Button>
      </div>
      {isRejected && (
        <p id={`${id}-error`} className="user-scenario-error" role="alert">
          {NOT_A_LINK_MESSAGE}
        </p>
      )}
    </form>
  )
}

/** Opens the link in `text`, and returns whether there is one. */
function tryToOpen(text: string): boolean {
  const link = parsePastedLink(text)
  if (link?.ok) openPastedLink(link.fragment)
  return link?.ok === true
}
