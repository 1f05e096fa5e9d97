// Registers the tests of this file, which check 100,000 moments here.
import './verdicts.test.ts'
