// Registers the tests of these files, which try many more runs here.
import './linearizability.test.ts'
import './properties.test.ts'
