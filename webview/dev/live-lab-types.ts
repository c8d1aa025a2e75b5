// What the scripts of the development page can do with its live lab.
import type { LabMessage, LabMethod, LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { FakeExtension } from './fake-extension.ts';

export type LabEvent = Extract<LabMessage, { readonly event: string }>;

export interface LiveLab extends FakeExtension {
  call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']>;
  /** A new listener replaces the one before. */
  onEvent(listener: (message: LabEvent) => void): void;
  /** The commands that the view asked the extension to run, as `command object`. */
  readonly commands: readonly string[];
}
