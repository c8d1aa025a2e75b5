// Forecasts what is missing without the smaller components: runtimes, network agents, add-ons and the provider's
// controllers.
import type { ProcessState } from '../../../base/sim/kernel.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Prediction, World } from '../fault.ts';
import { instancesOf, namesOf, programOf } from '../targets.ts';
import { evictions, readyNodes } from './nodes.ts';
import type { Loss, Reach } from './reach.ts';

const RUNTIMES = ['containerd', 'crio', 'cri-dockerd'];
/** The kubelet accepts a runtime without an answer for 30 s, and reports its status every 10 s. */
const RUNTIME_DOWN_S = 35;
/** Without a refusal, its request must time out first. */
const RUNTIME_SILENT_S = 70;

/** What is missing when no instance of a program works. */
const WITHOUT: Readonly<Record<string, Prediction>> = {
  'cloud-controller-manager': {
    text: 'New Services of type LoadBalancer get no address. Existing ones keep working.',
    concerns: ['traffic'],
  },
  'csi-controller': { text: 'New claims get no disk, and no disk is attached to another node.', concerns: ['storage'] },
  'cluster-autoscaler': {
    text: 'The number of nodes stays the same, even when pods do not fit.',
    concerns: ['scheduling'],
  },
  'metrics-server': { text: '"kubectl top" fails, and HorizontalPodAutoscalers stop scaling.' },
  'gateway-controller': { text: 'Gateway proxies keep their routes, but get no updates.', concerns: ['traffic'] },
  'metallb-controller': { text: 'New Services of type LoadBalancer get no address.', concerns: ['traffic'] },
  'storage-provisioner': { text: 'New claims get no volume.', concerns: ['storage'] },
  cloud: {
    text: "The provider's API does not answer: no new load balancers, disks or machines.",
    concerns: ['traffic', 'storage'],
  },
  router: {
    text: 'The router accepts no BGP sessions, so it learns no routes to load balancers.',
    concerns: ['traffic'],
  },
};

/** They do not use the API server. */
const OUTSIDE = ['cloud', 'router'];

/** What is missing on the machine of one instance. */
const STALE: Readonly<Record<string, string>> = {
  'kube-proxy':
    'keeps its packet rules: Services still work there, but changes to Services and their pods are not picked up',
  'network-agent': 'keeps its NetworkPolicy rules, but gets no updates',
  'metallb-speaker': 'stops announcing load balancer addresses',
};

/** `lost`: the processes that stop, or lose the API server. */
export function helperLoss(
  world: World,
  lost: readonly ProcessState[],
  after: Reach,
  { isSilent }: Loss,
): readonly Prediction[] {
  // The forecast for a lost node covers what runs on it.
  const lostNodes = new Set(lost.filter(({ name }) => programOf(name) === 'kubelet').map(({ machine }) => machine));
  const own = lost.filter(({ machine }) => !lostNodes.has(machine));
  const programs = [...new Set(lost.map(({ name }) => programOf(name)))];
  return [
    ...own.flatMap(({ name, machine }): readonly Prediction[] => {
      const stale = STALE[programOf(name)];
      if (stale !== undefined) return [{ text: `${machine.name} ${stale}.`, concerns: ['traffic'] }];
      return RUNTIMES.includes(programOf(name))
        ? runtimeLoss(world, machine.name, isSilent === true ? RUNTIME_SILENT_S : RUNTIME_DOWN_S)
        : [];
    }),
    ...programs.flatMap((program) =>
      instancesOf(world, program).some((each) => (OUTSIDE.includes(program) ? after.works(each) : after.hasApi(each)))
        ? []
        : (WITHOUT[program] ?? []),
    ),
    ...dnsLoss(world, lost, after),
  ];
}

function runtimeLoss(world: World, node: string, afterS: number): readonly Prediction[] {
  const goesOn = {
    text: `The containers on ${node} keep running, but none starts or stops.`,
    concerns: [`node/${node}` as const],
  };
  if (!readyNodes(world).includes(node)) return [goesOn];
  const text = `After about ${afterS} s, the kubelet reports ${node} as NotReady.`;
  return [
    goesOn,
    { text, sign: 'nodeNotReady', names: [node], afterS },
    ...evictions(world, [node], 'not-ready', afterS),
  ];
}

function dnsLoss(world: World, lost: readonly ProcessState[], after: Reach): readonly Prediction[] {
  const servers = instancesOf(world, 'coredns');
  const stopped = lost.filter((process) => programOf(process.name) === 'coredns' && !after.works(process));
  if (stopped.length === 0) return [];
  const share = servers.some((server) => after.works(server)) ? `${stopped.length} of ${servers.length}` : 'all';
  return [
    { text: `DNS queries to ${listed(namesOf(stopped))} time out (${share} DNS servers).`, concerns: ['traffic'] },
  ];
}
