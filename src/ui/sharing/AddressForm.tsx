import { type FormEvent, useId, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ParsedHostedAddress } from '#services/sharing/hosted-address.ts'
import { Button } from '../components/Button.tsx'
import './address-form.css'

/** Says that a file-sharing or course site is unlikely to run a web page, and which hosts do. */
export const FILE_HOST_ADVICE = t(
  /* id: addressIsFileHost */ 'File-sharing and course sites usually show or download a web page instead of running it. It will run on an ordinary website, such as your school’s web space, GitHub Pages or Netlify.',
)

interface Props {
  readonly label: string
  readonly placeholder: string
  /** The address that is in use, or an empty string. */
  readonly address: string
  readonly parse: (text: string) => ParsedHostedAddress
  /** Receives the new address, or an empty string if the user removes it. */
  readonly onSave: (address: string) => void
}

/**
 * A form in a Share dialog for the web address at which the user has published the app or a lesson. If `parse`
 * rejects the text, the form says why and saves nothing.
 */
export function AddressForm({ label, placeholder, address, parse, onSave }: Props) {
  const [text, setText] = useState(address)
  const [problem, setProblem] = useState<string | null>(null)
  const problemId = useId()
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const parsed = parse(text)
    const hasClearedAddress = address !== '' && text.trim() === ''
    if (parsed.ok) onSave(parsed.address)
    else if (hasClearedAddress) onSave('')
    else setProblem(describeProblem(parsed))
  }
  return (
    <form className="address-form" onSubmit={submit}>
      <input
        className="field"
        inputMode="url"
        autoCapitalize="off"
        spellCheck={false}
        aria-label={label}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : problemId}
        placeholder={placeholder}
        value={text}
        onChange={({ currentTarget }) => {
          setText(currentTarget.value)
          setProblem(null)
        }}
      />
      <Button onClick={submit}>{t('Use this address')}</Button>
      {address !== '' && (
        <Button variant="quiet" onClick={() => onSave('')}>
          {t('Remove')}
        </Button>
      )}
      {problem !== null && (
        <p id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  )
}

function describeProblem(parsed: Extract<ParsedHostedAddress, { ok: false }>): string {
  switch (parsed.problem) {
    case 'invalid':
      return t('Enter a web address that starts with https:// or http://.')
    case 'local':
      return t('That address also works only on this computer. Enter one that others can open.')
    case 'app':
      return t('That is the address of Whitewater itself. Enter that of the web page that you uploaded.')
    case 'fileHost':
      return FILE_HOST_ADVICE
    case 'repository':
      return joinSentences(
        t(
          /* id: addressIsRepository */ 'That address leads to a repository, which shows files but does not run them.',
        ),
        parsed.suggestion === null
          ? t('Enter the address of the published site.')
          : t('With GitHub Pages turned on, try {address}', { address: parsed.suggestion }),
      )
  }
}
