// Tries every mistake here, in many more runs.
import './mutants.test.ts'
