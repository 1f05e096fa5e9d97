// Runs the same tests with many more scenarios per correct cluster.
import './search.test.ts'
