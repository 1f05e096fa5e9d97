// Runs the imported tests for every mutant, with many more iterations.
import './mutants.test.ts'
