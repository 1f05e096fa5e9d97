// Also tests the languages that need a toolchain other than Node.
import './snippets.test.ts'
