import { Copy } from 'lucide-react'
import { Fragment, type ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { type MarkdownBlock, type MarkdownSection, translateMarkdown } from './markdown-section.ts'
import './styles/trace.css'

/**
 * Renders a Markdown section in the active language, with a copy button on each code block. It was split into blocks at
 * build time, so only inline markup is parsed here.
 */
export const MarkdownSectionBody = ({ section }: { section: MarkdownSection }) =>
  section.blocks.map((block, i) => (
    <div key={i} className={block.kind === 'code' ? 'trace-code' : 'trace-text'}>
      <Block block={block} />
    </div>
  ))

function Block({ block }: { block: MarkdownBlock }) {
  switch (block.kind) {
    case 'code':
      return (
        <>
          <pre>{block.code}</pre>
          <Button small onClick={() => void copy(block.code)}>
            <Copy aria-hidden="true" /> {t('Copy')}
          </Button>
        </>
      )
    case 'paragraph':
      return <p>{renderMessage(block.text)}</p>
    case 'list':
      return (
        <ul className="bullets">
          {block.items.map((item) => (
            <li key={item}>{renderMessage(item)}</li>
          ))}
        </ul>
      )
    case 'table':
      return (
        <table>
          <thead>
            <tr>
              {block.header.map((cell, i) => (
                <th key={i}>{renderMessage(cell)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {block.rows.map((row, i) => (
              <tr key={i}>
                {row.map((cell, j) => (
                  <td key={j}>{renderMessage(cell)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )
  }
}

/** Matches a code span, bold text, italic text or a link. */
const INLINE_MARKUP = /(`[^`]+`|\*\*.+?\*\*|\*[^*`]+\*|\[[^\]`]+\]\([^)]+\))/

/**
 * Translates English text and renders its inline Markdown. A translation cannot inject markup: HTML is shown as text,
 * and a link becomes plain text unless the English links to the same address.
 */
function renderMessage(english: string): ReactNode {
  const renderSpan = (span: string): ReactNode => {
    if (span.startsWith('`')) return <code>{span.slice(1, -1)}</code>
    if (span.startsWith('**')) return <strong>{render(span.slice(2, -2))}</strong>
    if (span.startsWith('*')) return <em>{span.slice(1, -1)}</em>
    // What remains is a link, `[label](href)`.
    const [label, href] = span.slice(1, -1).split('](')
    return english.includes(`](${href})`) ? <a href={href}>{label}</a> : label
  }
  // `split` returns plain text at the even positions, and the matches of the pattern's group at the odd ones.
  const render = (text: string): ReactNode =>
    text
      .split(INLINE_MARKUP)
      .map((part, i) => <Fragment key={i}>{i % 2 === 0 ? part : renderSpan(part)}</Fragment>)
  return render(translateMarkdown(english))
}

async function copy(code: string): Promise<void> {
  if (await copyTextToClipboard(Promise.resolve(code))) showToast(t('Copied'))
  else
    showToast(t('The browser blocked access to the clipboard. Select the code and copy it manually.'), 'bad')
}
