// Also tries the languages that need a compiler.
import './snippets.test.ts'
