// Records a random session as a user would make it: kubectl, shells in pods, traffic and faults, on a random kind of
// cluster.
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { LabOptions } from '../../host/protocol.ts';
import { type Cluster, presets, runtimeNames } from '../../index.ts';
import { packetAction } from '../../cluster/inputs/packet-action.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { pick } from '../soak/chaos-faults.ts';
import { DirectLab } from './direct-lab.ts';
import { faultKinds } from '../../cluster/faults/registry.ts';

/** What the cluster was like at a point of the session. */
export interface Moment {
  readonly goal: { readonly eventCount: number } | { readonly revision: number } | { readonly timeUs: number };
  readonly fingerprint: string;
}

export interface RecordedSession {
  readonly lab: DirectLab;
  readonly preset: string;
  readonly moments: readonly Moment[];
}

const STEPS = 6;
const STEP_LIMIT_MS = 13_000;
const START = `kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl expose deployment web --port=80 --type=NodePort
kubectl run box --image=busybox:1.36 -- sleep 3600
kubectl wait --for=condition=Ready pod/box --timeout=12s`;

const SCRIPTS: readonly ((rng: Rng) => string)[] = [
  (rng) => `kubectl scale deployment web --replicas=${1 + rng.below(4)}`,
  (rng) =>
    `kubectl set image deployment/web nginx=nginx:${pick(rng, ['1.25', '1.26', 'missing'])}; kubectl rollout status deployment/web --timeout=4s`,
  (rng) => `kubectl create secret generic s-${rng.suffix(4)} --from-literal=password=${rng.suffix(9)}ä😀`,
  (rng) => `kubectl create job j-${rng.suffix(4)} --image=busybox:1.36 -- sh -c 'echo $((6*7)); exit ${rng.below(2)}'`,
  () => 'kubectl delete pod -l app=web --wait=false; timeout 2 kubectl get pods --watch',
  (rng) => `kubectl drain node-${1 + rng.below(3)} --ignore-daemonsets --force --timeout=3s`,
  (rng) =>
    `echo ${rng.suffix(12)} | kubectl exec -i box -- sh -c 'cat > /tmp/note; sort /tmp/note | md5sum; date; echo $RANDOM'`,
  () => "kubectl exec box -- sh -c 'nslookup web; for i in 1 2 3; do wget -T 2 -qO- web | wc -c; done'",
  () => 'kubectl port-forward service/web 8080:80 & sleep 1; curl -s -m 2 localhost:8080; kill $!',
  () => 'kubectl logs deployment/web --tail=3; kubectl describe node node-1; kubectl top pods',
];

/** The trace's hash, and the stored objects, which the hash does not cover. */
export function fingerprintOf(cluster: Cluster): string {
  const text = JSON.stringify(cluster.save()?.etcd.keys.toSorted((a, b) => (a.key < b.key ? -1 : 1)));
  let sum = 0;
  for (let at = 0; at < text.length; at++) sum = (Math.imul(sum, 31) + text.charCodeAt(at)) | 0;
  return `${cluster.traceHash} at ${cluster.nowUs} µs, revision ${cluster.revision}, objects ${(sum >>> 0).toString(16)}`;
}

/** The fingerprint, the archive and the whole trace, as texts. */
export function historyOf(cluster: Cluster): readonly string[] {
  const { store } = cluster.parts;
  const spans = cluster.spans(0, cluster.nowUs, Number.POSITIVE_INFINITY, true);
  const counts = [cluster.eventCount, cluster.inputs.length];
  const archived = store.keysAt(cluster.revision - 20);
  return [fingerprintOf(cluster), counts, store.revisions(0), archived, ...spans].map((part) => JSON.stringify(part));
}

export async function recordSession(seed: number): Promise<RecordedSession> {
  const rng = createRng(seed, 'session');
  const lab = new DirectLab();
  const options = optionsOf(seed, rng);
  await lab.call('start', options);
  const moments: Moment[] = [];
  const note = (goal: Moment['goal']): void => void moments.push({ goal, fingerprint: fingerprintOf(lab.cluster) });
  let revision = 0;
  const afterStep = (): void => {
    const { cluster } = lab;
    if (revision > 0 && cluster.revision > revision && rng.below(60) === 0) note({ revision: cluster.revision });
    else if (rng.below(1500) === 0) note({ eventCount: cluster.eventCount });
    revision = cluster.revision;
  };
  const run = (script: string): void => {
    revision = 0;
    new ScriptRunner(lab.cluster, { afterStep }).run(script, STEP_LIMIT_MS);
  };
  const wait = (): void => lab.cluster.runUntil(lab.cluster.nowUs + 1 + rng.below(1_500_000));
  run(START);
  // Some sessions begin with a stored state, as those of the editor do after a reload.
  if (seed % 5 === 0) {
    await lab.call('restore', { revision: lab.cluster.revision - rng.below(20) });
    moments.length = 0;
  }
  for (let step = 0; step < STEPS; step++) {
    const hasFault = rng.below(3) === 0;
    if (hasFault) beginFault(lab.cluster, rng);
    if (rng.below(4) === 0) lab.cluster.act(packetAction({ service: 'default/web' }));
    if (rng.below(8) === 0) lab.cluster.apply({ type: 'clock', forwardSeconds: 1 + rng.below(100_000) });
    run(pick(rng, SCRIPTS)(rng));
    if (hasFault) lab.cluster.apply({ type: 'repair', id: 'all' });
    wait();
    note({ timeUs: lab.cluster.nowUs });
    wait();
  }
  return { lab, preset: options.preset ?? '', moments };
}

/** Some orders are impossible in this cluster now. They are inputs, too. */
function beginFault(cluster: Cluster, rng: Rng): void {
  const kind = pick(rng, faultKinds);
  const targets = kind.targets(cluster.faults.world);
  cluster.apply({
    type: 'fault',
    order: { fault: kind.name, ...(targets.length > 0 && { target: pick(rng, targets) }) },
  });
}

/** Two of three sessions have the default preset. The other presets take turns. */
function optionsOf(seed: number, rng: Rng): LabOptions {
  // The commands use the usual names of nodes.
  const usable = presets.filter(({ names }) => names === undefined);
  const { name } = usable[seed % 3 === 2 ? 1 + (Math.floor(seed / 3) % (usable.length - 1)) : 0] ?? { name: '' };
  // A bare cluster has no API server for these commands, and no state to save.
  const preset = name === 'bare' ? 'kubeadm' : name;
  return {
    seed,
    preset,
    runtime: pick(rng, runtimeNames),
    calendarMs: 1_700_000_000_000 + rng.below(2 ** 31) * 100,
    paused: true,
  };
}
