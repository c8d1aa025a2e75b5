// Defines the commands that open a terminal for a container: its shell and its log.
import type { App } from '../../app.ts';
import type { ContainerRef } from '../../pods/container-ref.ts';
import { type Command, defineCommand } from '../command.ts';
import { containerTarget } from './container-target.ts';
import { showKubectl } from '../../kube/kubectl-line.ts';

interface TerminalCommand extends Pick<Command, 'id' | 'title' | 'keywords'> {
  /** The name of a theme icon. */
  readonly icon: string;
  /** Whether init containers are offered that may have ended. */
  readonly withInit: boolean;
  readonly open: (app: App, container: ContainerRef) => void;
  /** The same in kubectl, without the pod and the container. */
  readonly kubectl: { readonly verb: string; readonly end: string };
}

export function defineTerminalCommand({ icon, withInit, open, kubectl, ...described }: TerminalCommand): Command {
  const { title } = described;
  return defineCommand({
    ...described,
    icon: `$(${icon})`,
    needsCluster: true,
    async run(app, argument) {
      if (!(await app.ensureCluster())) return;
      const container = await containerTarget(app, argument, { title, withInit });
      if (container === undefined) return;
      showKubectl(
        app,
        `kubectl ${kubectl.verb} ${container.pod} -c ${container.container} -n ${container.namespace}${kubectl.end}`,
      );
      open(app, container);
    },
  });
}
