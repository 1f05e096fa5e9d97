// Also tries the languages that need another toolchain than Node.
import './snippets.test.ts'
