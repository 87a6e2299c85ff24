/**
 * All planted bugs. They prove that the properties and scenarios catch mistakes that real implementations
 * made.
 */
export * from './agents.ts';
export * from './barriers.ts';
export * from './clients.ts';
export * from './disks.ts';
export * from './elections.ts';
export * from './fences.ts';
export * from './journal.ts';
export * from './locks.ts';
export * from './machine.ts';
export * from './members.ts';
export * from './reads.ts';
export * from './replication.ts';
export * from './sessions.ts';
export * from './outcomes.ts';
export * from './siblings.ts';
export * from './sleeping.ts';
export * from './snapshots.ts';
export * from './waiters.ts';
