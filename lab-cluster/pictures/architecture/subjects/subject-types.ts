// What a step of a flow is about, as plain data that the architecture diagram gives room to. Objects are named
// `plural/namespace/name`.
import type { AccessSubject } from './access-record.ts';
import type { RolloutSubject } from './rollout-types.ts';
import type { SchedulingSubject } from './scheduling-record.ts';
import type { StorageSubject } from './storage-record.ts';

/**
 * Each has a `kind`, and a `key` that is its identity. The steps of a flow with the same kind and key share one layout.
 */
export type MapSubject = RolloutSubject | SchedulingSubject | AccessSubject | StorageSubject;
