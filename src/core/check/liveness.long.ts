// Runs the same tests on many more random clusters.
import './liveness.test.ts'
