// Reruns these property tests in the long suite, where they use many more runs.
import './linearizability/checker.test.ts'
import './properties.test.ts'
