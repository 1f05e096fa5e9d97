// Registers the tests of this file, which tries many more scenarios of a correct cluster here.
import './search.test.ts'
