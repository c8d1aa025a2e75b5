// Shows the decoded values of a Secret.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { kubectlLine, showKubectl } from '../../kube/kubectl-line.ts';
import { defineCommand } from '../command.ts';
import { pickObject, refOfArgument } from '../targets.ts';

const TEMPLATE = '{{range $k, $v := .data}}{{$k}}: {{base64decode $v}}{{"\\n"}}{{end}}';

export const revealSecret = defineCommand({
  id: 'kubelab.revealSecret',
  title: ACTION_NAMES.revealSecret,
  picker: { name: 'inspect', hint: 'decode a password from base64' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const given = refOfArgument(argument);
    const ref =
      given?.plural === 'secrets' ? given : await pickObject(app, 'Reveal the values of a Secret', ['secrets']);
    if (ref === undefined) return;
    showKubectl(app, kubectlLine('get', ref, '-o', `go-template=${TEMPLATE}`));
    await app.documents.openValues(ref);
  },
});
