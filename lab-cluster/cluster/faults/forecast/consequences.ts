// Forecasts what follows when processes stop or machines are separated, from etcd up to the pods.
import type { Lease } from '../../../api/coordination/lease/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { viewEtcd } from '../../observe/observe-etcd.ts';
import type { ProcessState } from '../../../base/sim/kernel.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { API_SERVER } from '../../wiring/control-plane-programs.ts';
import type { Prediction, World } from '../fault.ts';
import { instancesOf, namesOf, programOf } from '../targets.ts';
import { helperLoss } from './helpers.ts';
import { silentNodes } from './nodes.ts';
import { type Loss, Reach } from './reach.ts';

/** The duration of a leader's Lease, and the time until a candidate looks at it again. */
const TAKEOVER_S = 18;
const WITHOUT_LEADER = {
  'kube-scheduler': {
    text: 'New pods stay Pending, because nothing schedules them. Running pods are not affected.',
    concerns: ['scheduling'],
  },
  'kube-controller-manager': {
    text: 'Workloads get no new pods, Services get no new endpoints, and nothing notices a failed node. Running pods are not affected.',
    concerns: ['controllers'],
  },
} as const;

interface Change {
  readonly before: Reach;
  readonly after: Reach;
}

export function consequences(world: World, loss: Loss): readonly Prediction[] {
  const change = { before: new Reach(world), after: new Reach(world, loss) };
  const { before, after } = change;
  const store = [...etcdLoss(world, change), ...apiLoss(world, change, loss)];
  if (after.apiServers.length === 0) return store;
  const lost = world.kernel.processes().filter((process) => before.hasApi(process) && !after.hasApi(process));
  if (lost.some(({ name }) => name === 'kubectl'))
    store.push({ text: 'Your kubectl cannot use the API server.', concerns: ['all'] });
  const leaders = (['kube-controller-manager', 'kube-scheduler'] as const).flatMap((name) =>
    leaderLoss(world, name, change, loss),
  );
  if (loss.isBrief === true) return [...store, ...leaders];
  const isWatched = instancesOf(world, 'kube-controller-manager').some((process) => after.hasApi(process));
  const takeoverS = leaders.find(({ names }) => names?.[0] === 'kube-controller-manager')?.afterS;
  const silent = lost.filter(({ name }) => programOf(name) === 'kubelet').map(({ machine }) => machine.name);
  return [
    ...store,
    ...leaders,
    ...silentNodes(world, silent, { isWatched, takeoverS }),
    ...helperLoss(world, lost, after, loss),
  ];
}

function etcdLoss(world: World, { before, after }: Change): readonly Prediction[] {
  if (after.quorum.length === before.quorum.length) return [];
  const { voters, quorum: needed, leader } = viewEtcd(world);
  if (after.quorum.length === 0) {
    const lost =
      voters === 1 ? 'etcd has no other member' : `etcd loses its quorum: it needs ${needed} of ${voters} members`;
    return [{ text: `${lost}. It cannot commit new writes, but acknowledged writes are safe.` }];
  }
  const spare = after.quorum.length - needed;
  const left = `etcd keeps its quorum with ${after.quorum.length} of ${voters} members`;
  const kept = { text: `${left}. ${spare === 0 ? 'One more failure stops all writes' : `It can lose ${spare} more`}.` };
  if (leader === undefined || after.quorum.includes(leader)) return [kept];
  const text = `${leader} is its leader. ${listed(after.quorum)} elect another one in about 2 s; writes wait until then.`;
  return [kept, { text, sign: 'etcdLeaderChanged', afterS: 2 }];
}

function apiLoss(world: World, { before, after }: Change, { isBrief = false }: Loss): readonly Prediction[] {
  if (before.apiServers.length === 0)
    return [{ text: 'No API server is available, so the objects will not show this fault.' }];
  const lost = before.apiServers.filter(({ name }) => !after.apiServers.some((server) => server.name === name));
  if (lost.length === 0) return [];
  if (after.apiServers.length > 0)
    return [{ text: `Requests to ${listed(namesOf(lost))} fail. ${otherServers(world, after)}` }];
  const runs = lost.some((server) => after.works(server));
  const failure = runs ? 'The API server refuses every write' : 'No API server answers';
  if (isBrief) return [{ text: `${failure} for a few seconds. Clients retry, and their watches start again.` }];
  const pods = world.store.listAt<Pod>('pods').filter(({ status }) => status.phase === 'Running');
  return [
    {
      text: `${failure}: kubectl, the controllers and the kubelets get errors.`,
      sign: 'requestsFailed',
      concerns: ['all'],
    },
    {
      text: `Containers and Services keep working without the API server (${counted(pods.length, 'running pod')}). No pod is evicted or replaced.`,
    },
    ...(isAlone(world) ? [{ text: 'If that lasts 50 s, the nodes are briefly NotReady after the repair.' }] : []),
  ];
}

function otherServers({ machines }: World, { apiServers }: Reach): string {
  const names = namesOf(apiServers);
  if (machines.loadBalancer !== undefined) return `The load balancer moves its clients to ${listed(names)}.`;
  if (names.includes(API_SERVER)) return `kubectl and the kubelets use ${API_SERVER}, which keeps answering.`;
  // Simplified: kubeadm points the kubelet of a further control plane at its own API server
  // (ControlPlaneKubeletLocalMode).
  const limit =
    'In kubelab, that cuts off every kubelet and kubectl. Real control-plane nodes use their own API server, and stay Ready.';
  return `There is no load balancer that would move its clients to ${listed(names)}. ${limit}`;
}

/**
 * A single controller manager with a single member of etcd does not end when it cannot renew its Lease
 * (`components/client/leader-election.ts`).
 */
function isAlone(world: World): boolean {
  return viewEtcd(world).voters === 1 && instancesOf(world, 'kube-controller-manager').length === 1;
}

function leaderLoss(
  world: World,
  program: keyof typeof WITHOUT_LEADER,
  { before, after }: Change,
  loss: Loss,
): readonly Prediction[] {
  const instances = instancesOf(world, program);
  const lost = instances.filter((process) => before.hasApi(process) && !after.hasApi(process));
  if (lost.length === 0) return [];
  const left = instances.filter((process) => after.hasApi(process));
  const leader = leaderOf(world, program);
  if (left.length > 0 && leader !== undefined && !lost.some(({ name }) => name === leader.name))
    return [{ text: `${listed(namesOf(lost))} is only a standby. ${leader.name} remains the leader.` }];
  if (loss.isBrief === true)
    return [{ text: `The new ${program} lists all objects again and continues from their current state.` }];
  if (left.length === 0) return [WITHOUT_LEADER[program]];
  const text = `The Lease of ${program} expires. After about ${TAKEOVER_S} s, ${namesOf(left).join(' or ')} takes over.`;
  return [{ text, sign: 'leaderChanged', names: [program], afterS: TAKEOVER_S }];
}

/** The instance that holds the Lease. Its identity begins with its machine's name. */
export function leaderOf(world: World, program: string): ProcessState | undefined {
  const holder =
    (world.store.objectAt(`leases/kube-system/${program}`) as Lease | undefined)?.spec.holderIdentity ?? '';
  return instancesOf(world, program).find(({ machine }) => holder.startsWith(`${machine.name}_`));
}
