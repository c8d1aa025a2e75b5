// The colour, names and job of each kind of component. All diagrams and cards take them from here. A kind is also the
// name of its icon.
import type { Gate, PartKind } from './flow-types.ts';
import type { Role } from './paint/inks.ts';

/** Names and jobs are wordings, the longest first. */
interface PartFacts {
  readonly role: Role;
  readonly names: readonly [string, ...string[]];
  readonly jobs: readonly string[];
}

export const PARTS: Readonly<Record<PartKind, PartFacts>> = {
  you: { role: 'human', names: ['You'], jobs: [] },
  kubectl: { role: 'human', names: ['kubectl'], jobs: ['sends your requests'] },
  api: {
    role: 'store',
    names: ['API server'],
    jobs: ['the hub: every change passes here', 'the hub for every change', 'the hub'],
  },
  etcd: { role: 'store', names: ['etcd'], jobs: ['stores every object', 'stores state'] },
  controllers: {
    role: 'decide',
    names: ['Controller manager', 'Controllers'],
    jobs: ['makes reality match the spec', 'creates what is missing', 'runs controllers'],
  },
  scheduler: { role: 'decide', names: ['Scheduler'], jobs: ['picks each pod’s node', 'places pods'] },
  cloud: { role: 'decide', names: ['Cloud controller', 'Cloud'], jobs: ['adds load balancers', 'calls the cloud'] },
  kubelet: { role: 'run', names: ['kubelet'], jobs: ['keeps pods running', 'runs pods'] },
  runtime: { role: 'run', names: ['Container runtime', 'Runtime'], jobs: ['runs containers'] },
  proxy: { role: 'traffic', names: ['kube-proxy', 'proxy'], jobs: ['routes Services', 'routes'] },
  pod: { role: 'run', names: ['Pod'], jobs: ['runs your app'] },
  balancer: { role: 'traffic', names: ['Load balancer'], jobs: ['spreads requests over the nodes'] },
  client: { role: 'traffic', names: ['Client'], jobs: ['your app’s user'] },
};

/** In the order in which a request passes them. */
export const GATES: readonly Gate['name'][] = ['authenticate', 'authorize', 'admit', 'validate'];
