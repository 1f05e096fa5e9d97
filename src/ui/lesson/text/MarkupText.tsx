import {
  type AriaRole,
  type ComponentProps,
  type CSSProperties,
  Fragment,
  type ReactNode,
  useEffect,
} from 'react'
import type { GlossaryEntry } from '#content/narration/glossary.ts'
import { type MarkupSpan, parseMarkup } from '#content/narration/markup.ts'
import { getFirstNumber, type List, parseTextBlocks, type TextBlock } from '#content/narration/text-blocks.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { linkGlossaryTerms } from '../../components/GlossaryText.tsx'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { pointedServerStore } from '../../pictures/common/use-subject.ts'
import './markup.css'

/**
 * Renders a lesson's Markdown as inline content, which can go inside a `<p>`. Its first paragraph continues the current
 * line. The first use of a glossary term offers its definition, and pointing at a server's name highlights that server
 * in the picture.
 */
export function MarkupText({ text }: { text: string }) {
  const linkedTerms = new Set<GlossaryEntry>()
  const renderLine = (line: string) => renderSpans(line, linkedTerms)
  return parseTextBlocks(text).map((block, i) => (
    <Fragment key={i}>
      {i === 0 && block.kind === 'paragraph' ? renderLine(block.text) : renderBlock(block, renderLine)}
    </Fragment>
  ))
}

/** Like `MarkupText`, for a title or another single line. That has no blocks, so `2. Elections` is no list. */
export const MarkupLine = ({ text }: { text: string }) => renderSpans(text, new Set())

/** A list, a table or a part of one. It is a span with an ARIA role, because a `<p>` cannot contain block elements. */
const Block = ({ as: role, ...props }: { as: AriaRole } & ComponentProps<'span'>) => (
  <span role={role} className={`markup-${role}`} {...props} />
)

function renderBlock(block: TextBlock, renderLine: (line: string) => ReactNode): ReactNode {
  switch (block.kind) {
    case 'paragraph':
      return <span className="markup-paragraph"> {renderLine(block.text)}</span>
    case 'code':
      return <code className="markup-code-block">{block.text}</code>
    case 'list':
      return renderList(block, renderLine)
    case 'table':
      return (
        <Block as="table">
          {block.rows.map((cells, i) => (
            <Block key={i} as="row">
              {cells.map((cell, j) => (
                <Block key={j} as={i === 0 ? 'columnheader' : 'cell'}>
                  {renderLine(cell)}
                </Block>
              ))}
            </Block>
          ))}
        </Block>
      )
  }
}

/** Each item is given its number, because older browsers ignore where a CSS counter tells a list to start. */
function renderList(list: List, renderLine: (line: string) => ReactNode): ReactNode {
  const start = getFirstNumber(list)
  const digits = `${(start ?? 0) + list.items.length - 1}`.length
  return (
    <Block as="list" data-start={start ?? undefined} style={{ '--digits': digits } as CSSProperties}>
      {list.items.map(({ text, children }, i) => (
        <Block key={i} as="listitem" style={start === null ? undefined : toNumberStyle(start + i)}>
          {renderLine(text)}
          {children.map((nested, j) => (
            <Fragment key={j}>{renderList(nested, renderLine)}</Fragment>
          ))}
        </Block>
      ))}
    </Block>
  )
}

const toNumberStyle = (number: number) =>
  ({ listStyleType: `"${number}. "`, '--number': `"${number}"` }) as CSSProperties

const renderSpans = (line: string, linkedTerms: Set<GlossaryEntry>): ReactNode =>
  parseMarkup(line).map((span, i) => <Fragment key={i}>{renderSpan(span, linkedTerms)}</Fragment>)

function renderSpan(span: MarkupSpan, linkedTerms: Set<GlossaryEntry>): ReactNode {
  switch (span.kind) {
    case 'plain':
      return renderWords(span.text, linkedTerms)
    case 'bold':
      return <b>{renderWords(span.text, linkedTerms)}</b>
    case 'italic':
      return <i>{span.text}</i>
    case 'code':
      return <code className="markup-code">{span.text}</code>
    case 'citation':
      return <PaperSectionLink rule={span.text} />
    case 'link':
      if (span.url.startsWith('#')) return <a href={span.url}>{span.text}</a>
      // The title shows where a link in someone else's lesson leads.
      return (
        <a href={span.url} title={span.url} target="_blank" rel="noreferrer">
          {span.text}
        </a>
      )
  }
}

const SERVER_NAME = /\bS([1-9])\b/

/** Renders plain text. Splitting at a pattern with a group puts the captured server numbers at the odd indexes. */
const renderWords = (text: string, linkedTerms: Set<GlossaryEntry>): ReactNode =>
  text
    .split(SERVER_NAME)
    .map((part, i) =>
      i % 2 === 1 ? (
        <ServerName key={i} server={serverId(Number(part))} />
      ) : (
        <Fragment key={i}>{linkGlossaryTerms(part, linkedTerms)}</Fragment>
      ),
    )

/** Highlights the server in the picture while the pointer is on its name. */
function ServerName({ server }: { server: ServerId }) {
  // Also remove the highlight on unmount, when no pointer event would.
  useEffect(() => stopPointing, [])
  return (
    <span
      className="markup-server"
      onPointerEnter={() => pointedServerStore.setState({ server })}
      onPointerLeave={stopPointing}
    >
      {`S${server}`}
    </span>
  )
}

const stopPointing = (): void => pointedServerStore.setState({ server: null })
