// Reads the fields that many kinds of fact have, but not all. Where the kind is known, test `fact.kind` instead.

import type { Fact } from '#core/simulation/model/facts.ts'

/** Returns the server that a fact is about. A fact about the network, such as a partition, has none. */
export const findServer = (fact: Fact) => ('server' in fact ? fact.server : undefined)

/** Returns the client's command that a fact is about, if any. */
export const findCommand = (fact: Fact) => ('command' in fact ? fact.command : undefined)

/** Whether a fact reports a retry or a repeated vote that makes up for a message that the user dropped. */
export const makesUpForDrop = (fact: Fact): boolean => 'afterDrop' in fact
