import { Check, Code, Copy } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { buildEmbedCode, buildEmbedUrl, hasCompactPlayer } from '#services/sharing/embed-code.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { useLinkReach } from '../components/hooks/use-link-reach.ts'
import { ShareOption } from './ShareOption.tsx'
import './embed-section.css'

interface Props {
  /** The URL fragment of the scenario or lesson, or the absolute URL of a hosted web page to embed instead. */
  readonly source:
    | { readonly fragment: string; readonly lacksImages?: boolean }
    | { readonly pageUrl: string }
  /** The name of the iframe. */
  readonly title: string
}

/** A collapsed part of a Share dialog, with the HTML that embeds a scenario or lesson, and a live preview. */
export function EmbedSection(props: Props) {
  const isLocal = useLinkReach().kind === 'local'
  // No website can embed a file on disk, so offer nothing if the code would point at a local single-file build.
  if (import.meta.env.MODE === 'single-file' && isLocal && 'fragment' in props.source) return null
  return (
    <ShareOption icon={Code} title={t('Embed in slides or a web page')}>
      <EmbedPreview {...props} />
    </ShareOption>
  )
}

function EmbedPreview({ source, title }: Props) {
  // Remember which code was copied, so that the button stops saying "Copied" when the code changes.
  const [copiedCode, setCopiedCode] = useState<string | null>(null)
  const isLocal = useLinkReach().kind === 'local'
  const code = buildEmbedCode('pageUrl' in source ? source.pageUrl : buildEmbedUrl(source.fragment), title)
  const isCopied = code === copiedCode
  const copy = async () => {
    if (await copyTextToClipboard(Promise.resolve(code))) setCopiedCode(code)
    else
      showToast(
        t('The browser blocked access to the clipboard. Select the code and copy it manually.'),
        'bad',
      )
  }
  return (
    <div className="embed-section">
      {'fragment' in source && (
        <>
          {hasCompactPlayer() && <iframe title={t('Preview')} src={`./embed.html${source.fragment}`} />}
          {isLocal && <p>{t('This code works only on this computer.')}</p>}
          {source.lacksImages && (
            <p>
              {t(
                /* id: embedLacksImages */ 'Others will not see the images. To embed them too, save the lesson as a web page and enter its address.',
              )}
            </p>
          )}
        </>
      )}
      <textarea
        className="field mono"
        readOnly
        rows={3}
        aria-label={t('Code')}
        value={code}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <Button onClick={() => void copy()}>
        {isCopied ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}{' '}
        {isCopied ? t('Copied') : t('Copy code')}
      </Button>
    </div>
  )
}
