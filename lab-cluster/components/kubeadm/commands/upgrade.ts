// `kubeadm upgrade`: takes the control plane and the files of a node to another release. Models
// cmd/kubeadm/app/cmd/upgrade.
import type { Task } from '../../../base/sim/sim.ts';
import { findEdits } from '../../../base/text/line-edits.ts';
import { unifiedDiff } from '../../../unix/tools/text/diff/unified.ts';
import { ADMIN_CONF, type Api, KUBELET_CONF, openApi } from '../api.ts';
import { defaultNode, endpointOfFlags, type LocalEndpoint, RUN_FLAGS } from '../configuration/node-configuration.ts';
import { storedConfiguration } from '../configuration/read-configuration.ts';
import { checkSimulated, versionOf } from '../configuration/validate.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { type Phase, workflowCommand } from '../phases.ts';
import { withDryRun } from '../steps/dry-run.ts';
import * as files from '../steps/node-files.ts';
import { MANIFESTS, pullImages } from '../steps/preflight.ts';
import { upgradeAddon } from '../steps/upgrade-addons.ts';
import { stampOf, upgradePods } from '../steps/upgrade-pods.ts';
import { checkHealth, checkTarget } from '../steps/versions.ts';
import { type Call, fail, type Flags, type Subcommand } from '../subcommand.ts';
import { allowJoining, uploadConfiguration, uploadKubelet } from './init.ts';
import { confirm } from './reset.ts';
import { planUpgrade } from './upgrade-plan.ts';

/** `cluster` has the new version. */
interface Upgrade extends files.ControlPlaneMachine {
  readonly api: Api;
  readonly current: string;
  readonly isControlPlane: boolean;
}

const API_MANIFEST = `${MANIFESTS}/kube-apiserver.yaml`;

const ETCD_FLAG: Flags = { 'etcd-upgrade': { type: 'boolean', default: true, help: 'Includes etcd.' } };
const CHANGE_FLAGS: Flags = {
  ...RUN_FLAGS,
  'certificate-renewal': { type: 'boolean', default: true, help: 'Renews the certificates of the components.' },
  ...ETCD_FLAG,
  patches: { type: 'string' },
};
const VERSION_FLAGS: Flags = {
  'allow-experimental-upgrades': { type: 'boolean' },
  'allow-release-candidate-upgrades': { type: 'boolean' },
  'print-config': { type: 'boolean' },
};

const controlPlane: Phase<Upgrade> = {
  name: 'control-plane',
  summary: 'Replaces the static pods of this node',
  *run(data) {
    const { call, cluster, api, isControlPlane } = data;
    if (!isControlPlane) return yield* call.say('[upgrade/control-plane] Skipping phase. Not a control plane node.');
    yield* call.say(
      `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${cluster.kubernetesVersion}" (timeout: 5m0s)...`,
    );
    yield* upgradePods(data, api);
    yield* call.say('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!');
  },
};

const kubeconfig: Phase<Upgrade> = {
  name: 'kubeconfig',
  summary: "Points a control-plane node's kubelet at the API server of its own node",
  *run({ call, cluster: { controlPlaneEndpoint }, local, isControlPlane }) {
    if (!isControlPlane) return yield* call.say('[upgrade/kubeconfig] Skipping phase. Not a control plane node.');
    const text = call.readFile(KUBELET_CONF) ?? '';
    const server = /server: (\S+)/.exec(text)?.[1];
    const own = `https://${local.advertiseAddress}:${local.bindPort}`;
    const isBalanced =
      ['', `:${local.bindPort}`].some((port) => server === `https://${controlPlaneEndpoint}${port}`) && server !== own;
    if (isBalanced && call.isOn('dry-run'))
      yield* call.say(
        `[dryrun] Would change the Server URL from "${server}" to "${own}" in ${KUBELET_CONF} and try to restart kubelet`,
      );
    else if (isBalanced) {
      call.writeFile(KUBELET_CONF, text.replace(`server: ${server}`, `server: ${own}`));
      yield* files.restartKubelet(call);
    }
    yield* call.say('[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!');
  },
};

const kubeletConfig: Phase<Upgrade> = {
  name: 'kubelet-config',
  summary: "Writes the kubelet's configuration from the ConfigMap kubelet-config",
  *run({ call, api }) {
    const suffix = call.release.has('KubeadmDatedKubeletBackup')
      ? `-${stampOf(call)}`
      : call.sim.rng.below(1_000_000_000);
    const backup = `/etc/kubernetes/tmp/kubeadm-kubelet-config${suffix}/config.yaml`;
    const text = yield* files.storedKubeletConfiguration(api, 'failed to get component configs');
    if (!call.isOn('dry-run')) call.writeFile(backup, call.readFile(`${files.KUBELET_FOLDER}/config.yaml`) ?? '');
    yield* call.say(`[upgrade] Backing up kubelet config file to ${backup}`);
    yield* files.writeKubeletConfiguration(call, text, defaultNode(call, '').nodeRegistration.criSocket);
    yield* call.say('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!');
  },
};

const addons = (['CoreDNS', 'kube-proxy'] as const).map(
  (name): Phase<Upgrade> => ({
    name: `addon/${name.toLowerCase()}`,
    summary: `Upgrades ${name}, once all control-plane nodes have the new version`,
    run: (data) =>
      data.isControlPlane
        ? upgradeAddon(data, data.api, name)
        : data.call.say(`[upgrade/addon] Skipping the addon/${name.toLowerCase()} phase. Not a control plane node.`),
  }),
);

const postUpgrade: Phase<Upgrade> = {
  name: 'post-upgrade',
  summary: 'Removes flags that the new kubelet no longer has',
  *run({ call }) {
    const stale = call.release.table.staleKubeletFlags;
    if (stale === undefined) return;
    if (call.isOn('dry-run'))
      return yield* call.say(
        `[dryrun] Would remove unwanted kubelet flags [${stale.join(' ')}] from kubeadm-flags.env`,
      );
    const backup = `/etc/kubernetes/tmp/kubeadm-kubelet-env${call.sim.rng.below(1_000_000_000)}/kubeadm-flags.env`;
    yield* call.say(`[upgrade] Backing up kubelet env file to ${backup}`);
    const path = files.FLAGS_FILE;
    const text =
      call.readFile(path) ?? fail(`error backing up the kubelet env file: open ${path}: no such file or directory`);
    call.writeFile(backup, text);
    const flags = /^KUBELET_KUBEADM_ARGS=(.*)/m.exec(text)?.[1]?.match(/[^\s"]+/g) ?? [];
    const kept = flags.filter((flag) => !stale.some((name) => flag.startsWith(`--${name}=`)));
    if (kept.length < flags.length) yield* files.writeFlagsFile(call, kept);
  },
};

const apply = workflowCommand<Upgrade>({
  name: 'apply',
  summary: 'Upgrades the first control-plane node and the configuration of the cluster',
  operands: '[version]',
  flags: {
    ...CHANGE_FLAGS,
    ...VERSION_FLAGS,
    force: { type: 'boolean', short: 'f', help: 'Does not ask, and accepts a version above that of kubeadm.' },
    yes: { type: 'boolean', short: 'y', help: 'Does not ask.' },
  },
  phases: [
    { name: 'preflight', summary: 'Checks the cluster and the version, and pulls the images', run: checkUpgrade },
    controlPlane,
    {
      name: 'upload-config/kubeadm',
      summary: 'Writes the ConfigMap kubeadm-config',
      run: (data) => uploadConfiguration(data, data.api),
    },
    {
      name: 'upload-config/kubelet',
      summary: 'Writes the ConfigMap kubelet-config',
      *run({ call, api }) {
        yield* uploadKubelet(
          call,
          api,
          yield* files.storedKubeletConfiguration(api, 'failed to get component configs'),
        );
      },
    },
    kubeconfig,
    kubeletConfig,
    {
      name: 'bootstrap-token',
      summary: 'Writes the rights for joining',
      run: ({ call, api }) => allowJoining(call, api),
    },
    ...addons,
    postUpgrade,
  ],
  *prepare(call, { isWhole }) {
    const [target] = call.operands;
    if (target === undefined && isWhole) fail('missing one or more required arguments. Required arguments: [version]');
    if (call.operands.length > 1) fail('too many arguments. Required arguments: [version]');
    const data = yield* readCluster(call, adminApi(call), 'upgrade', '[upgrade] FATAL: ');
    return { ...data, isControlPlane: true, cluster: withVersion(data, target) };
  },
  finish: ({ call, cluster }) =>
    call.isOn('dry-run')
      ? call.say('[upgrade/successful] Finished dryrunning successfully!')
      : call.say(
          '',
          `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${cluster.kubernetesVersion}".`,
          '',
          '[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.',
        ),
});

const node = workflowCommand<Upgrade>({
  name: 'node',
  summary: 'Upgrades a further node to the version of the cluster',
  flags: CHANGE_FLAGS,
  phases: [
    {
      name: 'preflight',
      summary: 'Pulls the images of a control-plane node',
      *run({ call, cluster, isControlPlane }) {
        yield* call.say('[upgrade/preflight] Running pre-flight checks');
        if (isControlPlane)
          yield* pullImages(call, cluster, defaultNode(call, '').nodeRegistration, 'upgrade/preflight');
        else yield* call.say('[upgrade/preflight] Skipping prepull. Not a control plane node.');
      },
    },
    controlPlane,
    kubeconfig,
    kubeletConfig,
    ...addons,
    postUpgrade,
  ],
  prepare(call) {
    const isWorker = call.readFile(API_MANIFEST) === undefined && !call.isGiven('kubeconfig');
    return readCluster(
      call,
      adminApi(call, isWorker ? KUBELET_CONF : undefined),
      'upgrade',
      'unable to fetch the kubeadm-config ConfigMap: ',
    );
  },
});

export const upgrade: Subcommand = {
  name: 'upgrade',
  summary: 'Upgrades the cluster to another release',
  flags: {
    config: { type: 'string' },
    kubeconfig: { type: 'string', default: ADMIN_CONF, help: 'The kubeconfig of an administrator.' },
  },
  subcommands: [
    apply,
    {
      name: 'diff',
      summary: 'Shows how the static pods of this node would change',
      operands: '[version]',
      flags: { 'context-lines': { type: 'int', short: 'c', default: 3, help: 'The lines around each change.' } },
      run: diff,
    },
    node,
    {
      name: 'plan',
      summary: 'Shows the versions that run, and the newest one',
      operands: '[version]',
      flags: { ...VERSION_FLAGS, ...RUN_FLAGS, ...ETCD_FLAG, output: { type: 'string', short: 'o' } },
      run: (call) => planUpgrade(call, adminApi(call)),
    },
  ],
};

function adminApi(call: Call, path = call.flag('kubeconfig')): Api {
  return openApi(call, path, `couldn't create a Kubernetes client from file "${path}": `);
}

function* readCluster(given: Call, api: Api, prefix: string, failure: string): Task<Upgrade> {
  const call = yield* withDryRun(given, 'upgrade');
  const cluster = yield* storedConfiguration(call, api, prefix, failure);
  const manifest = call.readFile(API_MANIFEST);
  const [, advertiseAddress, port] = /advertise-address\.endpoint: ([\d.]+):(\d+)/.exec(manifest ?? '') ?? [];
  const local: LocalEndpoint =
    advertiseAddress === undefined ? endpointOfFlags(call) : { advertiseAddress, bindPort: Number(port) };
  return { call, api, cluster, local, current: cluster.kubernetesVersion, isControlPlane: manifest !== undefined };
}

function withVersion({ call, cluster }: Upgrade, version: string | undefined): ClusterConfiguration {
  return version === undefined ? cluster : { ...cluster, kubernetesVersion: versionOf(version, call.release) };
}

function* checkUpgrade({ call, api, cluster, current }: Upgrade): Task<void> {
  yield* call.say('[upgrade/preflight] Running preflight checks');
  yield* checkHealth(call, api);
  yield* call.say(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${cluster.kubernetesVersion}"`,
    `[upgrade/versions] Cluster version: ${current}`,
    `[upgrade/versions] kubeadm version: ${call.release.version}`,
  );
  yield* checkTarget(call, api, cluster.kubernetesVersion, current);
  if (!['yes', 'force', 'dry-run'].some((flag) => call.isOn(flag))) yield* confirm(call, 'upgrade');
  yield* pullImages(call, cluster, defaultNode(call, '').nodeRegistration, 'upgrade/preflight');
}

function* diff(call: Call): Task<void> {
  const data = yield* readCluster(call, adminApi(call), 'upgrade/diff', '');
  const cluster = withVersion(data, call.operands[0]);
  checkSimulated(cluster.kubernetesVersion);
  const linesOf = (text = ''): readonly string[] => text.match(/.*\n/g) ?? [];
  for (const name of files.COMPONENTS) {
    const path = `${MANIFESTS}/${name}.yaml`;
    const oldLines = linesOf(call.readFile(path) ?? fail(`the manifest file "${path}" does not exist`));
    const newLines = linesOf(files.manifestFor({ ...data, cluster }, name));
    const hunks = unifiedDiff(
      { oldLines, newLines, edits: findEdits(oldLines, newLines) },
      Math.max(0, Number(call.flag('context-lines'))),
    );
    if (hunks !== '') yield* call.say(`--- ${path}`, '+++ new manifest', hunks.trimEnd());
  }
}
