import { Fragment, type ReactNode, useEffect } from 'react'
import type { GlossaryEntry } from '#content/narration/glossary.ts'
import { parseTourBlocks, parseTourMarkup, type TourMarkupSpan } from '#content/narration/tour-markup.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { pointedServerStore } from '../cluster/scene/use-subject.ts'
import { linkGlossaryTerms } from '../components/GlossaryText.tsx'
import { PaperSectionLink } from '../components/rich-text.tsx'
import './tour-markup.css'

/**
 * Renders a tour step's markup (see `parseTourMarkup`), with definitions for glossary terms. It can go inside a
 * paragraph: the text's own first paragraph continues that line, and any others follow below.
 */
export function TourMarkupText({ text }: { text: string }) {
  const seen = new Set<GlossaryEntry>()
  const renderLine = (line: string) =>
    parseTourMarkup(line).map((span, i) => <Fragment key={i}>{renderSpan(span, seen)}</Fragment>)
  return parseTourBlocks(text).map((block, i) =>
    block.kind === 'list' ? (
      // biome-ignore lint/a11y/useSemanticElements: A paragraph cannot contain a list element.
      <span key={i} role="list" className="markup-list" data-ordered={block.isOrdered || undefined}>
        {block.items.map((item, j) => (
          // biome-ignore lint/a11y/useSemanticElements: As above.
          <span key={j} role="listitem">
            {renderLine(item)}
          </span>
        ))}
      </span>
    ) : i === 0 ? (
      <Fragment key={i}>{renderLine(block.text)}</Fragment>
    ) : (
      <span key={i} className="markup-paragraph">
        {' '}
        {renderLine(block.text)}
      </span>
    ),
  )
}

function renderSpan(span: TourMarkupSpan, seen: Set<GlossaryEntry>): ReactNode {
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
        <a className="markup-link" href={span.url} title={span.url} target="_blank" rel="noreferrer">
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
