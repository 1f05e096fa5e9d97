// Runs the same tests with many more scenarios per correct cluster.
import './broken-rules.test.ts'
