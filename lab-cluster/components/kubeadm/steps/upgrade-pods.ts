// Replaces the static pods of a control-plane node one by one, and goes back if one fails.
// Models cmd/kubeadm/app/phases/upgrade/staticpods.go.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { secondText } from '../../../base/x509/certificate.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { isNewer } from '../../node/packages/catalogue.ts';
import { type Api, notYet, waitFor } from '../api.ts';
import { MANAGED } from '../commands/certs/managed-certificates.ts';
import { renewOne } from '../commands/certs/renew.ts';
import { millisOf } from '../configuration/node-configuration.ts';
import { imageOf } from '../installed/control-plane-pods.ts';
import { dateMsOf } from '../pki-phases.ts';
import { type Call, fail } from '../subcommand.ts';
import { COMPONENTS, componentState, type ControlPlaneMachine, manifestFor } from './node-files.ts';
import { MANIFESTS } from './preflight.ts';

const PREFIX = '[upgrade/staticpods]';
const LIMIT_MS = 300_000;
const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
};

/** For the names of backup folders. */
export function stampOf(call: Call): string {
  return secondText(dateMsOf(call)).slice(0, 19).replace(/[T:]/g, '-');
}

/** Simplified: etcd restarts only for a new version, and its data is not copied first. */
export function* upgradePods(machine: ControlPlaneMachine, api: Api): Task<void> {
  const { call, cluster } = machine;
  const stamp = stampOf(call);
  const replaced = new Map<string, string>();
  const hasMember = cluster.etcd.local !== undefined && call.isOn('etcd-upgrade');
  for (const name of [...(hasMember ? ['etcd'] : []), ...COMPONENTS]) {
    const path = `${MANIFESTS}/${name}.yaml`;
    const old =
      call.readFile(path) ?? fail(`failed to read manifest for "${path}": open ${path}: no such file or directory`);
    const wanted = call.release.table.images.etcd;
    const present = /image: \S+:([\w.-]+)/.exec(old)?.[1] ?? wanted;
    if (name === 'etcd' && isNewer(present, wanted)) {
      yield* call.say(
        `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${wanted}" is older than the currently installed "${present}". Skipping etcd upgrade`,
      );
      continue;
    }
    const text = name === 'etcd' && present === wanted ? old : (manifestFor(machine, name) ?? old);
    yield* call.say(`${PREFIX} Preparing for "${name}" upgrade`);
    yield* renew(machine, CERTIFICATES[name] ?? []);
    if (text === old) {
      yield* call.say(`${PREFIX} Current and new manifests of ${name} are equal, skipping upgrade`);
      continue;
    }
    const backup = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${stamp}/${name}.yaml`;
    if (!call.isOn('dry-run')) call.writeFile(backup, old);
    call.writeFile(path, text);
    replaced.set(path, old);
    yield* call.say(`${PREFIX} Moving new manifest to "${path}" and backing up old manifest to "${backup}"`);
    const problem = call.isOn('dry-run') ? undefined : yield* awaitRestart(machine, api, name);
    if (problem === undefined) continue;
    for (const [file, earlier] of replaced) call.writeFile(file, earlier);
    fail(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${problem}`,
    );
  }
  yield* renew(machine, ['admin.conf', 'super-admin.conf']);
}

function* renew({ call, cluster }: ControlPlaneMachine, names: readonly string[]): Task<void> {
  if (!call.isOn('certificate-renewal') || call.isOn('dry-run')) return;
  const settings = { folder: cluster.certificatesDir, lifetimeMs: millisOf(cluster.certificateValidityPeriod) };
  const silent = { ...call, say: () => call.say() };
  for (const managed of names.flatMap((name) => MANAGED.filter((each) => each.name === name))) {
    if (managed.authority === 'etcd/ca' && cluster.etcd.local === undefined) continue;
    if (!managed.name.includes('admin')) yield* call.say(`${PREFIX} Renewing ${managed.name} certificate`);
    yield* renewOne(silent, managed, settings);
  }
}

/** Returns why the new pod does not run. */
function* awaitRestart({ call, cluster }: ControlPlaneMachine, api: Api, name: string): Task<string | undefined> {
  const { clock, machine } = call.sim;
  const sinceUs = clock.nowUs;
  yield* call.say(`${PREFIX} Waiting for the kubelet to restart the component`, `${PREFIX} This can take up to 5m0s`);
  const restarted = yield* waitFor<unknown>(call, LIMIT_MS, function* () {
    const state = yield* componentState(call, name, sinceUs);
    const pod = state.ok ? yield* api.get(pods, NAMESPACE, `${name}-${machine.name}`) : state;
    const isOld = pod.ok && pod.value?.spec.containers[0]?.image !== imageOf(name, cluster, call.release);
    return isOld ? notYet(`the pod ${name}-${machine.name} still has its old image`) : pod;
  });
  if (!restarted.ok) return restarted.problem;
  yield* call.say(`${PREFIX} Component "${name}" upgraded successfully!`);
  if (name === 'etcd') yield* call.say('[upgrade/etcd] Waiting for etcd to become available');
  return undefined;
}
