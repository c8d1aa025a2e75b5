// `kubeadm upgrade plan`: says which versions run, and to which one the cluster can go. Models
// cmd/kubeadm/app/cmd/upgrade/plan.go.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { isNewer } from '../../node/packages/catalogue.ts';
import type { Api } from '../api.ts';
import { columns } from '../columns.ts';
import { storedConfiguration } from '../configuration/read-configuration.ts';
import { checkSimulated, minorOf, versionOf } from '../configuration/validate.ts';
import { COMPONENTS } from '../steps/node-files.ts';
import { checkHealth, type Running, runningVersions } from '../steps/versions.ts';
import type { Call } from '../subcommand.ts';

const HEAD = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];

export function* planUpgrade(call: Call, api: Api): Task<void> {
  const {
    release,
    operands: [wanted],
  } = call;
  yield* call.say('[preflight] Running pre-flight checks.');
  const { kubernetesVersion: current } = yield* storedConfiguration(
    call,
    api,
    'upgrade/config',
    '[upgrade/init config] FATAL: ',
  );
  yield* checkHealth(call, api);
  const stable = versionOf(wanted ?? 'stable', release);
  const patch = versionOf(wanted ?? `stable-1.${minorOf(current)}`, release);
  const series = `version in the v1.${minorOf(current)} series`;
  checkSimulated(stable);
  const remote = versionOf('stable', NEWEST_RELEASE);
  if (wanted === undefined && stable !== remote)
    yield* call.logWarning(
      'version.go:260',
      `remote version is much newer: ${remote}; falling back to: stable-${release.minor}`,
      'I',
    );
  yield* call.say(
    '[upgrade] Fetching available versions to upgrade to',
    `[upgrade/versions] Cluster version: ${current.slice(1)}`,
    `[upgrade/versions] kubeadm version: ${release.version}`,
    `[upgrade/versions] Target version: ${stable}`,
    `[upgrade/versions] Latest ${series}: ${patch}`,
    '',
  );
  if (!isNewer(stable, current)) return;
  const running = [
    ...(yield* runningVersions(api)),
    { component: 'kube-proxy', node: '', version: current.slice(1) },
    { component: 'CoreDNS', node: '', version: yield* dnsVersion(api) },
  ];
  yield* call.say(
    ...(isNewer(patch, current) ? offer(call, running, patch, series) : []),
    ...(isNewer(stable, patch) ? offer(call, running, stable, 'stable version') : []),
    ...columns([
      ['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'],
      ['kubeproxy.config.k8s.io', 'v1alpha1', 'v1alpha1', 'no'],
      ['kubelet.config.k8s.io', 'v1beta1', 'v1beta1', 'no'],
    ]),
  );
}

function* dnsVersion(api: Api): Task<string> {
  const dns = yield* api.get(deployments, NAMESPACE, 'coredns');
  return (dns.ok ? dns.value.spec.template.spec.containers[0]?.image?.replace(/^.*:/, '') : undefined) ?? '';
}

function offer(call: Call, running: readonly Running[], target: string, description: string): readonly string[] {
  const {
    version: own,
    table: { images },
  } = call.release;
  const rows = (name: string, next = target): readonly string[][] =>
    running.filter(({ component }) => component === name).map(({ node, version }) => [name, node, version, next]);
  const etcd = call.isOn('etcd-upgrade') ? rows('etcd', images.etcd) : [];
  return [
    "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':",
    ...columns([HEAD, ...rows('kubelet')]),
    '',
    `Upgrade to the latest ${description}:`,
    '',
    ...columns([
      HEAD,
      ...[...COMPONENTS, 'kube-proxy'].flatMap((name) => rows(name)),
      ...rows('CoreDNS', images.coredns),
      ...etcd,
    ]),
    '',
    'You can now apply the upgrade by executing the following command:',
    '',
    `\tkubeadm upgrade apply ${target}`,
    '',
    ...(isNewer(target, own)
      ? [`Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.`, '']
      : []),
    '_'.repeat(69),
    '',
  ];
}
