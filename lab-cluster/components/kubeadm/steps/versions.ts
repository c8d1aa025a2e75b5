// The versions that run in a cluster, and whether it may go to another one. Models
// cmd/kubeadm/app/phases/upgrade/{policy,health}.go.
import { nodes } from '../../../api/core/node/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { isNewer } from '../../node/packages/catalogue.ts';
import { programRelease } from '../../node/packages/installed-version.ts';
import { type Api, must } from '../api.ts';
import { checkSimulated, minorOf } from '../configuration/validate.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { CONTROL_PLANE_ROLE } from '../installed/cluster-objects.ts';
import { type Call, fail } from '../subcommand.ts';
import { type Finding, report } from './preflight.ts';

export interface Running {
  readonly component: string;
  readonly node: string;
  readonly version: string;
}

const MAX_KUBELET_SKEW = 3;

/** The kubelets, and the static pods of all control-plane nodes. */
export function* runningVersions(api: Api): Task<readonly Running[]> {
  const machines = must(yield* api.list(nodes), "couldn't list all nodes in cluster").items;
  const statics = must(
    yield* api.list(pods, NAMESPACE, { labelSelector: 'tier=control-plane' }),
    "couldn't list pods in cluster",
  ).items;
  return [
    ...machines.map(({ metadata, status }) => ({
      component: 'kubelet',
      node: metadata.name,
      version: status?.nodeInfo?.kubeletVersion ?? '',
    })),
    ...statics.map(({ metadata, spec }) => ({
      component: metadata.labels?.['component'] ?? '',
      node: spec.nodeName ?? '',
      version: spec.containers[0]?.image?.replace(/^.*:/, '') ?? '',
    })),
  ];
}

/** Simplified: a real kubeadm also runs a Job, to see that pods start. */
export function* checkHealth(call: Call, api: Api): Task<void> {
  yield* call.say('[upgrade] Running cluster health checks');
  const { items } = must(
    yield* api.list(nodes, undefined, { labelSelector: CONTROL_PLANE_ROLE }),
    "couldn't list control-planes in cluster",
  );
  const notReady = items.filter(
    ({ status }) => status?.conditions?.some((each) => each.type === 'Ready' && each.status !== 'True') === true,
  );
  const names = notReady.map(({ metadata }) => metadata.name).join(' ');
  const findings: readonly Finding[] = [
    { check: 'ControlPlaneNodesReady', text: `there are NotReady control-planes in the cluster: [${names}]` },
  ];
  yield* report(call, notReady.length === 0 ? [] : findings);
}

/** For `kubeadm init`. */
export function skewFindings({ release, sim }: Call, { kubernetesVersion }: ClusterConfiguration): readonly Finding[] {
  const [version, kubelet] = [kubernetesVersion.slice(1), programRelease(sim.machine, 'kubelet').version.slice(1)];
  const findings: Finding[] = [];
  if (minorOf(version) > minorOf(release.version))
    findings.push({
      check: 'KubernetesVersion',
      text: `Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. Kubernetes version: ${version}. Kubeadm version: ${release.minor}.x`,
      isWarning: true,
    });
  if (minorOf(kubelet) > minorOf(version))
    findings.push({
      check: 'KubeletVersion',
      text: `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet}" Control plane version: "${version}"`,
    });
  return findings;
}

export function* checkTarget(call: Call, api: Api, target: string, current: string): Task<void> {
  const running = minorOf(target) === minorOf(current) ? [] : yield* runningVersions(api);
  const kubelets = running.flatMap(({ component, version }) => (component === 'kubelet' ? [version] : []));
  const { mandatory, skippable } = skewProblems({ target, current, kubeadm: call.release.version, kubelets });
  const listed = (problems: readonly string[]): string => problems.map((problem) => `\t- ${problem}\n`).join('');
  const invalid = 'the version argument is invalid due to these';
  if (mandatory.length > 0)
    fail(
      `${invalid} fatal errors:\n\n${listed(mandatory)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  checkSimulated(target);
  if (skippable.length === 0) return;
  if (!call.isOn('force'))
    fail(`${invalid} errors:\n\n${listed(skippable)}\nCan be bypassed if you pass the --force flag`);
  yield* call.say(
    `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set:`,
    '',
    listed(skippable),
  );
}

type Versions = Readonly<Record<'target' | 'current' | 'kubeadm', string>> & { readonly kubelets: readonly string[] };

/** The version skew policy. `--force` skips the second list. */
export function skewProblems({
  target,
  current,
  kubeadm,
  kubelets,
}: Versions): Readonly<Record<'mandatory' | 'skippable', readonly string[]>> {
  const specified = `Specified version to upgrade to "${target}" is`;
  const [steps, ahead] = [minorOf(target) - minorOf(current), minorOf(target) - minorOf(kubeadm)];
  const old = [...new Set(kubelets)].filter((version) => minorOf(target) - minorOf(version) > MAX_KUBELET_SKEW);
  const mandatory = [
    ahead < -1 &&
      `${specified} equal to or lower than the minimum supported version "${current}". Please specify a higher version to upgrade to`,
    steps > 1 && `${specified} too high; kubeadm can upgrade only 1 minor version at a time`,
    steps < -1 &&
      `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    ahead > 0 &&
      `${specified} at least one minor release higher than the kubeadm minor release (${minorOf(target)} > ${minorOf(kubeadm)}). Such an upgrade is not supported`,
  ];
  const skippable = [
    ahead === 0 &&
      isNewer(target, kubeadm) &&
      `${specified} higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    ahead < 0 && `Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${minorOf(kubeadm)}`,
    old.length > 0 && `There are kubelets in this cluster that are too old that have these versions [${old.join(' ')}]`,
  ];
  return {
    mandatory: mandatory.filter((each) => each !== false),
    skippable: skippable.filter((each) => each !== false),
  };
}
