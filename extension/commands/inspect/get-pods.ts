// Runs `kubectl get pods` in the terminal, which lists the pods of the current namespace.
import type { App } from '../../app.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { defineCommand } from '../command.ts';

export const getPods = defineCommand({
  id: 'kubelab.getPods',
  title: 'Get Pods',
  picker: { name: 'inspect', hint: 'list them with kubectl' },
  run: (app) => runInNamespace(app, 'kubectl get pods'),
});

/** It names the namespace, because the terminal does not know the one that a setting has chosen. */
export async function runInNamespace(app: App, line: string): Promise<void> {
  if (await app.ensureCluster()) await app.terminals.runAction(`${line} ${shellLine(['-n', app.namespace])}`);
}
