// Runs the verdict property test with 100,000 samples.
import './verdicts.test.ts'
