/** The Vite Markdown plugin splits imported Markdown files into sections. */
declare module '*.md' {
  export const sections: readonly import('./markdown-section.ts').MarkdownSection[]
}
