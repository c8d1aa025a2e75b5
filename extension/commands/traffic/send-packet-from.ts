// Sends a packet from a pod or a node to a Service or another pod, and shows its path in the cluster view.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { defineCommand } from '../command.ts';
import { showPacketPath } from './packet-path.ts';
import { objectTarget, pickObject } from '../targets.ts';

const title = ACTION_NAMES.sendPacketFrom;
const isSender = /^(pods|nodes)$/;

export const sendPacketFrom = defineCommand({
  id: 'kubelab.sendPacketFrom',
  title,
  picker: { name: 'network', hint: 'test connectivity, DNS and NetworkPolicies' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const given = argument === undefined ? undefined : await objectTarget(app, argument, title);
    const sender =
      given !== undefined && isSender.test(given.plural)
        ? given
        : await pickObject(app, `${title}: from`, ['pods', 'nodes']);
    if (sender === undefined) return;
    const target = await pickObject(app, `Send a request from ${sender.name} to`, ['services', 'pods']);
    if (target === undefined) return;
    const to = `${target.namespace}/${target.name}`;
    await showPacketPath(app, {
      ...(target.plural === 'pods' ? { toPod: to } : { service: to }),
      ...(sender.plural === 'nodes' ? { fromNode: sender.name } : { fromPod: `${sender.namespace}/${sender.name}` }),
    });
  },
});
