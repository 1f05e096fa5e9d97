// Runs the caption property test with 100,000 samples.
import './caption-properties.test.ts'
