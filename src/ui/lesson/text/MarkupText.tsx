import { type AriaRole, type ComponentProps, Fragment, type ReactNode, useEffect } from 'react'
import type { GlossaryEntry } from '#content/narration/glossary.ts'
import { type MarkupSpan, parseMarkup } from '#content/narration/markup.ts'
import { parseTextBlocks, type TextBlock } from '#content/narration/text-blocks.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { pointedServerStore } from '../../cluster/scene/use-subject.ts'
import { linkGlossaryTerms } from '../../components/GlossaryText.tsx'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import './markup.css'

/** Renders a step's text (see `parseTextBlocks` and `parseMarkup`), with definitions for glossary terms. */
export function MarkupText({ text }: { text: string }) {
  const seen = new Set<GlossaryEntry>()
  const renderLine = (line: string) =>
    parseMarkup(line).map((span, i) => <Fragment key={i}>{renderSpan(span, seen)}</Fragment>)
  return parseTextBlocks(text).map((block, i) => (
    <Fragment key={i}>
      {i === 0 && block.kind === 'paragraph' ? renderLine(block.text) : renderBlock(block, renderLine)}
    </Fragment>
  ))
}

/** Blocks are spans with roles, so that the text can continue a line inside a paragraph. */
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
      return (
        <Block as="list" data-ordered={block.isOrdered || undefined}>
          {block.items.map(({ text, children }, i) => (
            <Block key={i} as="listitem">
              {renderLine(text)}
              {children.length > 0 &&
                renderBlock(
                  { kind: 'list', isOrdered: false, items: children.map((text) => ({ text, children: [] })) },
                  renderLine,
                )}
            </Block>
          ))}
        </Block>
      )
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

function renderSpan(span: MarkupSpan, seen: Set<GlossaryEntry>): ReactNode {
  switch (span.kind) {
    case 'plain':
      return renderWords(span.text, seen)
    case 'bold':
      return <b>{renderWords(span.text, seen)}</b>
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

const renderWords = (text: string, seen: Set<GlossaryEntry>): ReactNode =>
  text
    .split(SERVER_NAME)
    .map((part, i) =>
      i % 2 === 1 ? (
        <ServerName key={i} server={serverId(Number(part))} />
      ) : (
        <Fragment key={i}>{linkGlossaryTerms(part, seen)}</Fragment>
      ),
    )

/** Highlights the server in the picture while the pointer is on its name. */
function ServerName({ server }: { server: ServerId }) {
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
