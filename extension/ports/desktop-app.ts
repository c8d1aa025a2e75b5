// The services of an extension that runs in Node, where the cluster can use ports of this computer.
import type { App } from '../app.ts';
import type { KubectlServer } from '../lab/kubectl-server.ts';
import type { Forwards } from '../pods/forwards.ts';

export interface DesktopApp extends App {
  readonly kubectl: KubectlServer;
  readonly forwards: Forwards;
}
