// Runs `kubectl top` in the terminal, which prints the CPU and memory that the nodes and your pods use.
import { defineCommand } from './command.ts';
import { runInNamespace } from './get-pods.ts';

export const showResourceUsage = defineCommand({
  id: 'kubelab.showResourceUsage',
  title: 'Show Resource Usage (top)',
  picker: { name: 'inspect', hint: 'the CPU and memory of nodes and pods' },
  run: (app) => runInNamespace(app, 'kubectl top nodes && kubectl top pods'),
});
