import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { sections as formatSections } from '../../../docs/trace.md'
import { sections as guide } from '../../../docs/your-own-raft.md'
import { MarkdownSectionBody } from './MarkdownSectionBody.tsx'
import { translateMarkdown } from './markdown-section.ts'

const [INTRODUCTION, CALLS, ...LANGUAGES] = guide

/** Explains how to make a Raft implementation write a trace, with sample code in several languages. */
export function TraceFormatGuide() {
  const [chosen, choose] = useState(LANGUAGES[0])
  return (
    <section className="trace-guide" aria-label={t('How to write a trace')}>
      {INTRODUCTION !== undefined && (
        <>
          <h2>{translateMarkdown(INTRODUCTION.title)}</h2>
          <MarkdownSectionBody section={INTRODUCTION} />
        </>
      )}
      <nav className="button-row trace-languages" aria-label={t('Programming languages')}>
        {LANGUAGES.map((language) => (
          <Button key={language.title} aria-pressed={language === chosen} onClick={() => choose(language)}>
            {translateMarkdown(language.title)}
          </Button>
        ))}
      </nav>
      {chosen !== undefined && <MarkdownSectionBody section={chosen} />}
      {CALLS !== undefined && (
        <>
          <h3>{translateMarkdown(CALLS.title)}</h3>
          <MarkdownSectionBody section={CALLS} />
        </>
      )}
      <details>
        <summary>{t('Format reference')}</summary>
        {formatSections.map((section) => (
          <section key={section.title} aria-label={translateMarkdown(section.title)}>
            <h3>{translateMarkdown(section.title)}</h3>
            <MarkdownSectionBody section={section} />
          </section>
        ))}
      </details>
    </section>
  )
}
