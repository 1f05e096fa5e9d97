import { useState } from 'react'
import { sections as format } from '../../../docs/trace.md'
import { sections as guide } from '../../../docs/your-own-raft.md'
import { Button } from '../../ui/components/Button.tsx'
import { MarkdownSectionBody } from './MarkdownSectionBody.tsx'

const [INTRODUCTION, CALLS, ...LANGUAGES] = guide
/** The sections of the trace format documentation, without its introduction. */
const FORMAT_SECTIONS = format.slice(1)

/** Explains how to make a Raft implementation write a trace, with sample code in several languages. */
export function TraceFormatGuide() {
  const [chosen, choose] = useState(LANGUAGES[0])
  return (
    <section className="trace-guide" aria-label="How to write a trace">
      <h2>{INTRODUCTION?.title}</h2>
      {INTRODUCTION !== undefined && <MarkdownSectionBody section={INTRODUCTION} />}
      <nav className="trace-languages" aria-label="Languages">
        {LANGUAGES.map((language) => (
          <Button key={language.title} aria-pressed={language === chosen} onClick={() => choose(language)}>
            {language.title}
          </Button>
        ))}
      </nav>
      {chosen !== undefined && <MarkdownSectionBody section={chosen} />}
      <h3>{CALLS?.title}</h3>
      {CALLS !== undefined && <MarkdownSectionBody section={CALLS} />}
      <details>
        <summary>All about the format</summary>
        {FORMAT_SECTIONS.map((section) => (
          <section key={section.title} aria-label={section.title}>
            <h3>{section.title}</h3>
            <MarkdownSectionBody section={section} />
          </section>
        ))}
      </details>
    </section>
  )
}
