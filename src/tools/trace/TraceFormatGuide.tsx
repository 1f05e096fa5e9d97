import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { sections as formatSections } from '../../../docs/trace.md'
import { sections as guide } from '../../../docs/your-own-raft.md'
import { MarkdownSectionBody } from './MarkdownSectionBody.tsx'
import { translateMarkdown } from './markdown-section.ts'
import './styles/trace.css'

// The guide has an introduction, then "Where to record events", and then one section for each programming language.
const [INTRODUCTION, WHERE_TO_RECORD, ...LANGUAGES] = guide

/**
 * Explains how to make a Raft implementation write a trace, with sample code in several languages. The text comes from
 * the two Markdown documents on traces, which a build plugin splits into sections at their headings.
 */
export function TraceFormatGuide() {
  const [chosenLanguage, setChosenLanguage] = useState(LANGUAGES[0])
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
          <Button
            key={language.title}
            aria-pressed={language === chosenLanguage}
            onClick={() => setChosenLanguage(language)}
          >
            {translateMarkdown(language.title)}
          </Button>
        ))}
      </nav>
      {chosenLanguage !== undefined && <MarkdownSectionBody section={chosenLanguage} />}
      {WHERE_TO_RECORD !== undefined && (
        <>
          <h3>{translateMarkdown(WHERE_TO_RECORD.title)}</h3>
          <MarkdownSectionBody section={WHERE_TO_RECORD} />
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
