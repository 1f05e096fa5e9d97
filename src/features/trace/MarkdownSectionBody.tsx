import { Copy } from 'lucide-react'
import { copyTextToClipboard } from '../../services/sharing/share.ts'
import { showToast } from '../../services/ui-state/ui-store.ts'
import { Button } from '../../ui/components/Button.tsx'

/** A heading and its content, extracted from a Markdown file at build time. */
export interface MarkdownSection {
  readonly title: string
  readonly parts: readonly MarkdownBlock[]
}

/** One part of a Markdown section: either rendered HTML or the source text of a code block. */
export type MarkdownBlock = { readonly html: string } | { readonly code: string }

/** Renders a Markdown section, with a copy button on each code block. */
export const MarkdownSectionBody = ({ section }: { section: MarkdownSection }) =>
  section.parts.map((part) =>
    'code' in part ? (
      <div key={part.code} className="trace-code">
        <pre>{part.code}</pre>
        <Button small onClick={() => void copy(part.code)}>
          <Copy aria-hidden="true" /> Copy
        </Button>
      </div>
    ) : (
      // biome-ignore lint/security/noDangerouslySetInnerHtml: made from this project's own docs when the page is built
      <div key={part.html} className="trace-text" dangerouslySetInnerHTML={{ __html: part.html }} />
    ),
  )

async function copy(code: string): Promise<void> {
  if (await copyTextToClipboard(Promise.resolve(code))) showToast('Copied')
  else showToast('This browser does not let the page copy. Select the code and copy it yourself.', 'bad')
}
