// Registers the tests of this file, which try many more runs here, each time different ones.
import './correct-runs.test.ts'
