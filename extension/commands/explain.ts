// Shows an object in the cluster view, with the explanation of its state.
import { refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { defineCommand, moreActions } from './command.ts';
import { objectTarget } from './targets.ts';

export const explain = defineCommand({
  id: 'kubelab.explain',
  title: 'Explain in the Cluster View',
  picker: { name: 'inspect', hint: 'select an object in the diagram' },
  menus: [{ menu: moreActions.id, when: 'view == kubelab.explorer && viewItem =~ /^object\\./', group: '1_look@3' }],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const ref = await objectTarget(app, argument, 'Explain an object');
    if (ref !== undefined) await app.clusterView.select(refText(ref));
  },
});
