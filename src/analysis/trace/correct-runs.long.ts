// Runs the imported tests with many more iterations and random seeds.
import './correct-runs.test.ts'
