export { BATCH_CASES, FAILURE_CASES, INTERLEAVING_CASES } from './failure-cases.js';
export type { Guard, GuardOptions, Store } from './guard.js';
export { A, B, put, read } from './guard.js';
export { memoryStore } from './memory-level.js';
export { RULE_CASES } from './rule-cases.js';
