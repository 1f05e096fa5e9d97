// Reruns these property tests in the long suite, where they use many more runs.
import './linearizability.test.ts'
import './properties.test.ts'
