// `kubeadm join`: makes a machine a worker, or a further control plane. Models cmd/kubeadm/app/cmd/join.go and
// phases/join.
import { nodes } from '../../../api/core/node/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { ADMIN_CONF, Api, DONE, KUBELET_CONF, must, notYet, openApi, waitFor } from '../api.ts';
import { readDocuments } from '../configuration/documents.ts';
import { type JoinConfiguration, millisOf, NODE_FLAGS } from '../configuration/node-configuration.ts';
import { joinSettings, storedConfiguration } from '../configuration/read-configuration.ts';
import { type ClusterConfiguration, PKI } from '../installed/cluster-configuration.ts';
import { changeMember, type MemberChange } from '../installed/etcd-members.ts';
import { surroundingsOf } from '../installed/surroundings.ts';
import { type Phase, workflowCommand } from '../phases.ts';
import { CERTIFICATE_PHASES, writeCertificate, writeKubeconfig } from '../pki-phases.ts';
import { kubeconfigText } from '../pki/kubeconfig-text.ts';
import { discover } from '../steps/discovery.ts';
import { withDryRun } from '../steps/dry-run.ts';
import * as files from '../steps/node-files.ts';
import {
  controlPlaneFindings,
  fileFindings,
  machineFindings,
  MANIFESTS,
  pullImages,
  report,
} from '../steps/preflight.ts';
import { downloadCertificates, sharedFiles } from '../steps/shared-certificates.ts';
import { type Call, fail } from '../subcommand.ts';

interface Join {
  readonly call: Call;
  readonly join: JoinConfiguration;
  /** What the first phase that needed it has found. */
  found?: Found;
}

interface Found {
  /** With the bootstrap token. */
  readonly api: Api;
  readonly cluster: ClusterConfiguration;
}

type JoiningControlPlane = Join & Found & files.ControlPlaneMachine;

const BOOTSTRAP_CONF = '/etc/kubernetes/bootstrap-kubelet.conf';
const FETCHING = 'unable to fetch the kubeadm-config ConfigMap: ';

function* findCluster(data: Join): Task<Found> {
  if (data.found !== undefined) return data.found;
  const api = new Api(data.call, yield* discover(data.call, data.join));
  return (data.found = { api, cluster: yield* storedConfiguration(data.call, api, 'preflight', FETCHING) });
}

/** A phase that does nothing on a worker. */
function controlPlanePhase(name: string, summary: string, run: (data: JoiningControlPlane) => Task<void>): Phase<Join> {
  return {
    name,
    summary,
    *run(data) {
      const local = data.join.controlPlane?.localAPIEndpoint;
      if (local !== undefined) yield* run({ ...data, ...(yield* findCluster(data)), local });
    },
  };
}

const hasOwnPhases = (kubeadm: Release): boolean => kubeadm.has('KubeadmEtcdJoinPhase');

const phases: readonly Phase<Join>[] = [
  { name: 'preflight', summary: 'Checks the machine, the token and the cluster', run: preflight },
  controlPlanePhase(
    'control-plane-prepare/download-certs',
    'Gets the authorities from the Secret kubeadm-certs',
    function* ({ call, api, cluster, join }) {
      const key = join.controlPlane?.certificateKey;
      if (key !== undefined) yield* downloadCertificates(call, api, cluster, key);
    },
  ),
  controlPlanePhase('control-plane-prepare/certs', 'Writes the certificates of this machine', function* (data) {
    const { call, cluster } = data;
    yield* call.say(`[certs] Using certificateDir folder "${cluster.certificatesDir}"`);
    const own = CERTIFICATE_PHASES.filter(
      (name) => !name.endsWith('ca') && (cluster.etcd.external === undefined || !name.includes('etcd')),
    );
    for (const name of own) yield* writeCertificate(call, name, files.placeOf(data));
  }),
  controlPlanePhase('control-plane-prepare/kubeconfig', 'Writes the kubeconfigs', function* (data) {
    yield* data.call.say(
      '[kubeconfig] Generating kubeconfig files',
      '[kubeconfig] Using kubeconfig folder "/etc/kubernetes"',
    );
    for (const name of ['admin', 'controller-manager', 'scheduler'] as const)
      yield* writeKubeconfig(data.call, name, files.placeOf(data));
  }),
  controlPlanePhase('control-plane-prepare/control-plane', 'Writes the static pods', function* (data) {
    yield* data.call.say(`[control-plane] Using manifest folder "${MANIFESTS}"`);
    for (const name of files.COMPONENTS) {
      files.writeManifest(data.call, name, files.manifestFor(data, name) ?? '');
      yield* data.call.say(`[control-plane] Creating static Pod manifest for "${name}"`);
    }
  }),
  { name: 'kubelet-start', summary: 'Starts the kubelet, which asks for its certificate', run: startKubelet },
  { ...controlPlanePhase('etcd-join', 'Adds a member to etcd', joinEtcd), isIn: hasOwnPhases },
  {
    name: 'kubelet-wait-bootstrap',
    summary: 'Waits until the kubelet has its certificate',
    run: awaitKubelet,
    isIn: hasOwnPhases,
  },
  {
    ...controlPlanePhase(
      'control-plane-join/etcd',
      'Adds a member to etcd, unless the phase etcd-join exists',
      function* (data) {
        if (!hasOwnPhases(data.call.release)) yield* joinEtcd(data);
      },
    ),
    isIn: (kubeadm) => !kubeadm.has('KubeadmWithoutOldEtcdPhase'),
  },
  controlPlanePhase('control-plane-join/mark-control-plane', 'Gives the Node its labels and taint', ({ call, join }) =>
    files.markControlPlane(call, openApi(call, ADMIN_CONF), join.nodeRegistration),
  ),
  controlPlanePhase('wait-control-plane', 'Waits for the static pods', (data) =>
    files.waitForControlPlane(
      data,
      openApi(data.call, ADMIN_CONF),
      data.join.timeouts.controlPlaneComponentHealthCheck,
    ),
  ),
];

export const join = workflowCommand<Join>({
  name: 'join',
  summary: 'Makes this machine a node of a cluster',
  operands: '[api-server-endpoint]',
  flags: {
    ...NODE_FLAGS,
    'control-plane': { type: 'boolean', help: 'The machine becomes a further control plane.' },
    'discovery-file': { type: 'string', help: 'A kubeconfig with the address and the authority of the cluster.' },
    'discovery-token': { type: 'string', help: 'The token that has signed cluster-info.' },
    'discovery-token-ca-cert-hash': { type: 'strings', help: "The hash of the authority's public key: sha256:HEX." },
    'discovery-token-unsafe-skip-ca-verification': { type: 'boolean', help: 'Trusts the cluster without that hash.' },
    'tls-bootstrap-token': { type: 'string', help: 'The token with which the kubelet asks for its certificate.' },
  },
  phases,
  skipped: (data) => data.join.skipPhases ?? [],
  *prepare(call) {
    if (call.operands.length > 1) fail(`accepts at most 1 arg(s), received ${call.operands.length}`);
    const settings = joinSettings(call, yield* readDocuments(call));
    return { call: yield* withDryRun(call, 'join'), join: settings };
  },
  finish: ({ call, join: { controlPlane } }) =>
    call.isOn('dry-run')
      ? call.say('[dryrun] Finished dry-running successfully')
      : call.say(
          '',
          `This node has joined the cluster${controlPlane === undefined ? '' : ' and a new control plane instance was created'}:`,
          '* Certificate signing request was sent to apiserver and a response was received.',
          '* The Kubelet was informed of the new secure connection details.',
          '',
          "Run 'kubectl get nodes' on the control-plane to see this node join the cluster.",
          '',
        ),
});

function* preflight(data: Join): Task<void> {
  const {
    call,
    join: { nodeRegistration, controlPlane },
  } = data;
  yield* call.say('[preflight] Running pre-flight checks');
  const findings = [
    ...fileFindings(call, [KUBELET_CONF, BOOTSTRAP_CONF, ...(controlPlane === undefined ? [`${PKI}/ca.crt`] : [])]),
    ...(yield* machineFindings(call, nodeRegistration)),
  ];
  yield* report(call, findings, nodeRegistration);
  const { cluster } = yield* findCluster(data);
  if (controlPlane === undefined) return;
  const missing =
    controlPlane.certificateKey === undefined
      ? sharedFiles(cluster).find(([, path]) => call.readFile(path) === undefined)
      : undefined;
  const problem =
    cluster.controlPlaneEndpoint === undefined
      ? "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"
      : missing && `failure loading a shared certificate or key: open ${missing[1]}: no such file or directory`;
  if (problem !== undefined)
    fail(`
One or more conditions for hosting a new control plane instance is not satisfied.

${problem}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`);
  const refusal = surroundingsOf(call.sim.machine).whyNoControlPlane('further');
  if (refusal !== undefined) fail(refusal);
  yield* call.say('[preflight] Running pre-flight checks before initializing the new control plane instance');
  yield* report(call, controlPlaneFindings(call, cluster, controlPlane.localAPIEndpoint.bindPort), nodeRegistration);
  yield* pullImages(call, cluster, nodeRegistration);
}

function* startKubelet(data: Join): Task<void> {
  const { call, join: settings } = data;
  const { nodeRegistration: registration, controlPlane } = settings;
  const { api } = yield* findCluster(data);
  const { server, authority, token } = api.credentials;
  const node = yield* api.get(nodes, undefined, registration.name);
  if (
    node.ok &&
    node.value.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true
  )
    fail(
      `a Node with name "${registration.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  const configuration = yield* files.storedKubeletConfiguration(api, `${FETCHING}failed to get component configs`);
  call.writeFile(
    BOOTSTRAP_CONF,
    kubeconfigText({ server, authority, userName: 'tls-bootstrap-token-user', user: { token } }),
  );
  if (call.readFile(`${PKI}/ca.crt`) === undefined) call.writeFile(`${PKI}/ca.crt`, authority, 0o644);
  yield* files.writeKubeletConfiguration(call, configuration, registration.criSocket);
  yield* files.writeKubeletFlags(call, registration, controlPlane === undefined ? registration.taints : []);
  yield* files.startKubelet(call);
  if (!hasOwnPhases(call.release)) yield* awaitKubelet(data);
}

function* awaitKubelet(data: Join): Task<void> {
  const { call, join: settings } = data;
  const { nodeRegistration: registration, timeouts } = settings;
  const { api } = yield* findCluster(data);
  yield* files.waitForKubelet(call, settings);
  if (call.isOn('dry-run')) return;
  yield* call.say('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap');
  const joined = yield* waitFor<unknown>(call, millisOf(timeouts.tlsBootstrap), function* () {
    if (call.readFile(KUBELET_CONF) === undefined)
      return notYet('the kubelet has no certificate. See: kubectl get csr');
    return yield* api.get(nodes, undefined, registration.name);
  });
  call.process.files.remove(BOOTSTRAP_CONF);
  must(joined, 'error waiting for the kubelet to perform the TLS Bootstrap');
}

function* joinEtcd(data: JoiningControlPlane): Task<void> {
  const { call } = data;
  const text = files.manifestFor(data, 'etcd', { joins: true });
  if (text === undefined)
    return yield* call.say('[control-plane-join] Using external etcd - no local stacked instance added');
  const failure = 'error creating local etcd static pod manifest file';
  must(yield* changeOwnMember(call, 'memberAdd'), failure);
  yield* call.say('[etcd] Announced new etcd member joining to the existing etcd cluster');
  files.writeManifest(call, 'etcd', text);
  yield* call.say(
    '[etcd] Creating static Pod manifest for "etcd"',
    '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s',
  );
  must(yield* changeOwnMember(call, 'memberPromote'), failure);
}

export function* changeOwnMember(call: Call, change: MemberChange): Task<typeof DONE> {
  if (call.isOn('dry-run')) return DONE;
  const { sim, ctx } = call;
  const surroundings = surroundingsOf(sim.machine);
  const order = {
    member: surroundings.member,
    others: () => surroundings.otherMembers(),
    endUs: sim.clock.nowUs + 120_000_000,
  };
  const outcome = yield* changeMember(sim, ctx, change, order);
  return outcome.ok ? DONE : notYet(outcome.problem);
}
