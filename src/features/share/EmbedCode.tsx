import { Check, ChevronDown, Copy } from 'lucide-react'
import { useState } from 'react'
import { copyTextToClipboard } from '../../services/sharing/share.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'

/** A collapsible section with the HTML snippet that embeds the scenario, and a live preview. */
export function EmbedSection({ url }: { url: string }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <details className="share-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        Show it in slides or on a web page <ChevronDown size={15} aria-hidden="true" />
      </summary>
      {isOpen && <EmbedPreview url={url} />}
    </details>
  )
}

function EmbedPreview({ url }: { url: string }) {
  const [copied, setCopied] = useState(false)
  const code = buildEmbedSnippet(url)
  const copy = async () => {
    const isDone = await copyTextToClipboard(Promise.resolve(code))
    setCopied(isDone)
    if (!isDone)
      showToast('This browser does not let the page copy: select the code and copy it yourself.', 'bad')
  }
  return (
    <>
      <iframe title="What it will look like" src={`./embed.html${new URL(url).hash}`} />
      <textarea
        className="field mono"
        readOnly
        rows={3}
        aria-label="Code"
        value={code}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <Button onClick={() => void copy()}>
        {copied ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}{' '}
        {copied ? 'Copied' : 'Copy code'}
      </Button>
    </>
  )
}

/** The URL needs no attribute escaping, because the browser has already percent-encoded it. */
const buildEmbedSnippet = (url: string): string =>
  `<script src="${new URL('raft-scenario.js', url)}"></script>\n<raft-scenario src="${url}"></raft-scenario>`
