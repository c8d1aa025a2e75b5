// The messages between the worker of a cluster and its owner: the extension, the command or a test. The owner reaches
// the cluster only through them. They are plain data, because structured clone copies them between threads.
import type { ParamsOf } from './methods/checks.ts';
import type { methods } from './methods/registry.ts';

export type { BookmarkRow, Cursor, LabMessage, LabState, RestartReason, ServicePort, Speed } from './lab-messages.ts';
export type { LabOptions } from './methods/start-options.ts';

type Method = (typeof methods)[number];

export type LabMethod = Method['name'];

/** The parameters and result of each method, from the definitions in `methods/`. */
export type LabMethods = {
  readonly [M in Method as M['name']]: {
    readonly params: ParamsOf<M['params']>;
    readonly result: Awaited<ReturnType<M['run']>>;
  };
};

/** A message to the worker. */
export interface LabRequest<M extends LabMethod = LabMethod> {
  readonly id: number;
  readonly method: M;
  readonly params: LabMethods[M]['params'];
}
