// Tests the actions that objects and components offer, the faults in the picture's data, and the data flow of
// components.
import { expect, test } from 'vitest';
import { node, pod } from '../dev/rows.ts';
import { connect } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';
import { flowOf } from './data-flow.ts';
import { componentChoices } from './fault-choices.ts';
import { withFaults } from '../../lab-cluster/explain/view-model/architecture/with-faults.ts';
import { objectChoices } from './object-choices.ts';
import type { ObjectChoice } from './user-actions.ts';
import { isOpen } from './levels.ts';

test('each action of an object or a component sends its command to the extension', async () => {
  const view = await connect(the.smallScene, { answers: { packet: () => the.walkOf([]) } });
  const faults = [
    the.fault(1, 'slow-link', { machines: ['node-1'] }),
    the.fault(2, 'switch-off', { machines: ['node-1', 'node-2'], repair: 'Switch on' }),
    the.fault(3, 'pause', { processes: ['kube-scheduler', 'etcd-1'] }),
  ];
  const state = the.stateWith({
    ...the.nodes(2, ['kubelet/node-1', 'kubelet/node-2', 'containerd/node-2', 'kube-proxy/node-2']),
    faults,
    pods: [...the.small.pods, pod('solo', 'node-1')],
    services: [the.service('api', 1), the.service('web', 1)],
  });
  const three = the.stateWith({ components: the.threeControlPlanes() });
  const drill = {
    ...state,
    picture: { ...state.picture, faults: [] },
    lesson: { place: '', title: '', hidesCauses: true },
  };
  const object = (name: string) => objectChoices(state, name, view.conductor);
  const component = (name: string, from = state) => componentChoices(from, name, view.conductor);
  const menus: Readonly<Record<string, readonly ObjectChoice[]>> = {
    'a Deployment with a Service': object(the.WEB),
    'a Service': object('services/shop/web').slice(0, 2),
    'an Ingress that gets traffic': objectChoices(
      { ...state, picture: { ...state.picture, trafficTo: ['ingresses/shop/front'] } },
      'ingresses/shop/front',
      view.conductor,
    ).slice(2, 3),
    'a ReplicaSet in another namespace': object('replicasets/other/web').slice(0, -7),
    'a pod of a Deployment': object(the.NEW_POD).slice(3, -7),
    'a node with faults': object('nodes/node-1').slice(0, -7),
    'a node that is off': object('nodes/node-2').slice(0, 1),
    'a paused scheduler': component('kube-scheduler'),
    'the same during a drill': component('kube-scheduler', drill).slice(0, 1),
    'a kubelet that is down': component('kubelet/node-1'),
    'a controller': component('namespace-controller').slice(-3),
    'three schedulers': component('kube-scheduler', three).slice(0, 1),
    'their load balancer': component('api-load-balancer', three).slice(-1),
    'a member of etcd without a process': component('etcd-1'),
    'a member with one': component('etcd-0').slice(0, 1),
  };
  const story = new Story();
  for (const [title, choices] of Object.entries(menus)) {
    const lines = choices.map(({ label, act }) => {
      act();
      const sent = view.sent().map(({ type, ...rest }) => `${type} ${JSON.stringify(Object.values(rest))}`);
      return `${label} → ${[...sent, ...view.asked()].join() || JSON.stringify({ isOpen: isOpen(view.state, 'requests'), search: view.state.requestSearch })}`;
    });
    story.add(title, lines);
  }
  await story.matches(import.meta.dirname, 'choices');
  expect(component('kubelet/node-1', drill)).toHaveLength(component('kube-proxy/node-1', drill).length);
  const past = { ...state, ...the.inThePast };
  const user = the.stateWith({
    components: [{ name: 'kubectl', host: 'laptop', up: true, restarts: 0, watches: [], controllers: [] }],
  });
  expect([component('kube-scheduler', past), component('etcd', past), component('kubectl', user)]).toEqual([
    [],
    [],
    [],
  ]);
});

test('a node names its newest fault, and its pods are lost when its machine is off or they are not ready', () => {
  const ended = { health: 'ended' as const, dots: ['ended' as const] };
  const pods = ['node-1', 'node-2'].flatMap((on) => [
    pod(`a-${on}`, on),
    pod(`b-${on}`, on, { dots: ['running'] }),
    pod(`c-${on}`, on, ended),
  ]);
  const nodes = [node('node-1', 0, 0), node('node-2', 0, 0, the.lostNode), node('node-3', 0, 0), node('node-4', 0, 0)];
  const faults = [
    the.fault(1, 'switch-off', { machines: ['node-1'] }),
    the.fault(2, 'slow', { machines: ['node-3'] }),
    the.fault(3, 'paused', { processes: ['kube-scheduler', 'kubelet/node-3'] }),
  ];
  const picture = withFaults(the.pictureWith({ nodes, pods }), faults);
  expect(picture.nodes.map(({ state }) => state)).toEqual(['off, Ready', the.lostNode.state, 'Ready, paused', 'Ready']);
  expect(
    [...picture.podsByNode.values()]
      .flat()
      .map(({ lost = 'not lost', ready, containers }) => `${lost} ${ready} ${containers[0]?.state}`),
  ).toEqual([
    'machine false ended',
    'machine false ended',
    'not lost false ended',
    'not lost true ready',
    'node false running',
    'not lost false ended',
  ]);
  expect(picture.loops).toEqual(the.small.loops);
});

test('the data flow says what a component watches and writes, and who sees its writes', async () => {
  const row = (component: string, resource: string, ...verbs: string[]) => ({ component, resource, verbs });
  const flows = [
    row('kube-scheduler', 'events', 'create'),
    row('kube-scheduler', 'endpointslices/status', 'update'),
    row('deployment-controller', 'replicasets', 'update'),
    row('replicaset-controller', 'replicasets', 'create'),
    row('kubelet/node-1', 'leases', 'update'),
    row('containerd/node-1', 'containers', 'start'),
    row('kube-proxy/node-1', 'packet rules', 'write'),
    row('kube-apiserver', 'services', 'create'),
    row('outside', 'namespaces', 'create'),
  ];
  const state = the.stateWith(the.nodes(1, ['cloud-controller-manager']), { flows });
  const story = new Story();
  const components = [
    'kube-scheduler',
    'deployment-controller',
    'namespace-controller',
    'kube-controller-manager',
    'kubelet/node-1',
    'containerd/node-1',
  ];
  for (const name of [...components, 'cloud-controller-manager', 'kubectl', 'kube-apiserver', 'etcd-0', 'router']) {
    story.add(
      name,
      flowOf(state, name).map(({ title, items }) => `${title}: ${items.join('; ')}`),
    );
  }
  await story.matches(import.meta.dirname, 'data-flow');
  expect(flowOf(the.stateWith(), 'kubectl')).toEqual([{ title: 'Writes', items: ['nothing recently'] }]);
});
