/** A file of `docs`, as src/tooling/vite/markdown.ts has taken it apart. */
declare module '*.md' {
  export const sections: readonly import('./Guide.tsx').MarkdownSection[]
}
