// Makes a namespace the default for the terminal and for Apply, by running `kubectl config set-context` in the
// terminal.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { defineCommand } from '../command.ts';
import { pickObject, refOfArgument } from '../targets.ts';

export const useNamespace = defineCommand({
  id: 'kubelab.useNamespace',
  title: ACTION_NAMES.useNamespace,
  picker: { name: 'change', hint: 'kubectl config set-context: switch the default' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const given = refOfArgument(argument);
    const ref = given?.plural === 'namespaces' ? given : await pickObject(app, 'Use a namespace', ['namespaces']);
    if (ref !== undefined)
      await app.terminals.runAction(
        shellLine(['kubectl', 'config', 'set-context', '--current', `--namespace=${ref.name}`]),
      );
  },
});
