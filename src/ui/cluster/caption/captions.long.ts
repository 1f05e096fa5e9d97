// Registers the caption property test, which checks 100,000 moments here.
import './caption-properties.test.ts'
