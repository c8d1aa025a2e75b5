// `kubeadm init`: makes a machine the first control plane of a new cluster. Models cmd/kubeadm/app/cmd/init.go and
// phases/init.
import { machineRelease } from '../../../api/shared/releases/process-release.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { kubeletConfiguration } from '../../node/kubelet/startup/installed-configuration.ts';
import { runtimeOf } from '../../node/runtime/products/registry.ts';
import { ADMIN_CONF, type Api, KUBELET_CONF, openApi } from '../api.ts';
import { type Documents, overlaid, readDocuments } from '../configuration/documents.ts';
import { NODE_FLAGS, type TokenOrder } from '../configuration/node-configuration.ts';
import { initSettings, type InitSettings } from '../configuration/read-configuration.ts';
import { checkSimulated } from '../configuration/validate.ts';
import {
  clusterInfoObjects,
  configurationObjects,
  joiningRights,
  kubeletObjects,
} from '../installed/cluster-objects.ts';
import { surroundingsOf } from '../installed/surroundings.ts';
import { type Phase, workflowCommand } from '../phases.ts';
import { CERTIFICATE_PHASES, KUBECONFIG_PHASES, writeCertificate, writeKubeconfig } from '../pki-phases.ts';
import { kubeconfigText } from '../pki/kubeconfig-text.ts';
import { dnsAddress, dnsObjects, proxyObjects, warnAboutMode } from '../steps/addons.ts';
import { withDryRun } from '../steps/dry-run.ts';
import * as files from '../steps/node-files.ts';
import { controlPlaneFindings, machineFindings, MANIFESTS, pullImages, report } from '../steps/preflight.ts';
import { uploadCertificates } from '../steps/shared-certificates.ts';
import { joinCommand, newCertificateKey, newToken, storeToken } from '../steps/tokens.ts';
import { skewFindings } from '../steps/versions.ts';
import { type Call, fail, type Flags } from '../subcommand.ts';

interface Init extends InitSettings, files.ControlPlaneMachine {
  readonly documents: Documents;
  readonly tokens: readonly TokenOrder[];
  readonly certificateKey: string;
}

export const IMAGE_FLAGS: Flags = {
  'feature-gates': { type: 'string' },
  'image-repository': { type: 'string', default: 'registry.k8s.io', help: 'The registry of the images.' },
  'kubernetes-version': { type: 'string', default: 'stable-1', help: 'The version of the control plane.' },
};

/** Simplified: every phase accepts all of these. Upstream gives each phase its own few. */
const FLAGS: Flags = {
  ...NODE_FLAGS,
  ...IMAGE_FLAGS,
  'apiserver-cert-extra-sans': { type: 'strings', help: "More names and addresses for the API server's certificate." },
  'cert-dir': { type: 'string', default: '/etc/kubernetes/pki', help: 'The folder for the certificates.' },
  'control-plane-endpoint': { type: 'string', help: 'The address that all control-plane nodes share.' },
  kubeconfig: { type: 'string', default: ADMIN_CONF, help: 'The kubeconfig for a single phase.' },
  'pod-network-cidr': { type: 'string', help: 'The addresses of pods. Each node gets a part.' },
  'service-cidr': { type: 'string', default: '10.96.0.0/12', help: 'The addresses of Services.' },
  'service-dns-domain': { type: 'string', default: 'cluster.local', help: 'The domain of Services.' },
  'skip-certificate-key-print': { type: 'boolean', help: 'Does not print the key for the Secret kubeadm-certs.' },
  'skip-token-print': { type: 'boolean', help: 'Does not print the token.' },
  'token-ttl': { type: 'duration', default: 24 * 3_600_000, help: 'How long the token is valid. 0: for ever.' },
  'upload-certs': {
    type: 'boolean',
    help: 'Stores the authorities in the Secret kubeadm-certs, for more control-plane nodes.',
  },
};

const apiOf = ({ call }: Init): Api => openApi(call, call.flag('kubeconfig'));

const machinePhases: readonly Phase<Init>[] = [
  { name: 'preflight', summary: 'Checks the machine and pulls the images', run: preflight },
  ...CERTIFICATE_PHASES.map(
    (name): Phase<Init> => ({
      name: `certs/${name.replace('/', '-')}`,
      summary: `Writes the key and the ${name === 'sa' ? 'public key for tokens' : `certificate ${name}`}`,
      *run(data) {
        const { call, cluster } = data;
        if (name === 'ca') yield* call.say(`[certs] Using certificateDir folder "${cluster.certificatesDir}"`);
        if (cluster.etcd.external !== undefined && name.includes('etcd'))
          return yield* call.say(`[certs] External etcd mode: Skipping ${name} certificate generation`);
        yield* writeCertificate(call, name, files.placeOf(data));
      },
    }),
  ),
  ...KUBECONFIG_PHASES.map(
    (name): Phase<Init> => ({
      name: `kubeconfig/${name}`,
      summary: `Writes ${name}.conf`,
      *run(data) {
        if (name === 'admin') yield* data.call.say('[kubeconfig] Using kubeconfig folder "/etc/kubernetes"');
        yield* writeKubeconfig(data.call, name, files.placeOf(data));
      },
    }),
  ),
  ...['etcd', ...files.COMPONENTS].map(
    (name): Phase<Init> => ({
      name: name === 'etcd' ? 'etcd/local' : `control-plane/${name.replace('kube-', '')}`,
      summary: `Writes the static pod ${name}`,
      *run(data) {
        const { call } = data;
        const text = files.manifestFor(data, name);
        if (text === undefined) return;
        checkOneCluster(call);
        if (name === 'kube-apiserver') yield* call.say(`[control-plane] Using manifest folder "${MANIFESTS}"`);
        files.writeManifest(call, name, text);
        yield* call.say(
          name === 'etcd'
            ? `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS}"`
            : `[control-plane] Creating static Pod manifest for "${name}"`,
        );
      },
    }),
  ),
  {
    name: 'kubelet-start',
    summary: 'Writes the files of the kubelet and starts it',
    *run(data) {
      const { call, init } = data;
      yield* files.writeKubeletFlags(call, init.nodeRegistration);
      yield* files.writeKubeletConfiguration(call, kubeletText(data), init.nodeRegistration.criSocket);
      yield* files.startKubelet(call);
    },
  },
  {
    name: 'wait-control-plane',
    summary: 'Waits for the kubelet and the static pods',
    *run(data) {
      const { call, init } = data;
      yield* call.say(
        `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${MANIFESTS}"`,
      );
      yield* files.waitForKubelet(call, init);
      yield* files.waitForControlPlane(data, apiOf(data), init.timeouts.controlPlaneComponentHealthCheck);
    },
  },
];

const clusterPhases: readonly Phase<Init>[] = [
  {
    name: 'upload-config/kubeadm',
    summary: 'Writes the ConfigMap kubeadm-config',
    run: (data) => uploadConfiguration(data, apiOf(data)),
  },
  {
    name: 'upload-config/kubelet',
    summary: 'Writes the ConfigMap kubelet-config',
    run: (data) => uploadKubelet(data.call, apiOf(data), kubeletText(data)),
  },
  {
    name: 'upload-certs',
    summary: 'Writes the Secret kubeadm-certs',
    *run(data) {
      const { call, cluster, certificateKey } = data;
      if (!call.isOn('upload-certs'))
        return yield* call.say('[upload-certs] Skipping phase. Please see --upload-certs');
      yield* uploadCertificates(call, apiOf(data), cluster, certificateKey);
      if (!call.isOn('skip-certificate-key-print'))
        yield* call.say('[upload-certs] Using certificate key:', certificateKey);
    },
  },
  {
    name: 'mark-control-plane',
    summary: 'Gives the Node its labels and taint',
    run: (data) => files.markControlPlane(data.call, apiOf(data), data.init.nodeRegistration),
  },
  {
    name: 'bootstrap-token',
    summary: 'Creates a token, cluster-info, and the rights for joining',
    *run(data) {
      const { call, tokens } = data;
      const api = apiOf(data);
      if (!call.isOn('skip-token-print'))
        yield* call.say(`[bootstrap-token] Using token: ${tokens.map(({ token }) => token).join(' ')}`);
      yield* call.say('[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles');
      for (const token of tokens) yield* storeToken(call, api, token);
      yield* allowJoining(call, api);
      yield* call.say('[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace');
      yield* api.put(clusterInfoObjects(api.credentials.server, api.credentials.authority));
    },
  },
  {
    name: 'kubelet-finalize/enable-client-cert-rotation',
    summary: "Moves the kubelet's certificate to a file of its own",
    run: finalizeKubelet,
  },
  ...(['CoreDNS', 'kube-proxy'] as const).map(
    (name): Phase<Init> => ({
      name: `addon/${name.toLowerCase()}`,
      summary: `Installs ${name}`,
      *run(data) {
        const { call, cluster, documents } = data;
        if ((name === 'CoreDNS' ? cluster.dns : cluster.proxy).disabled === true) return;
        const api = apiOf(data);
        const release = call.release.withGates(machineRelease(call.sim.machine).switches);
        yield* api.put(
          name === 'CoreDNS'
            ? dnsObjects(cluster, release)
            : proxyObjects(cluster, release, api.credentials.server, documents.get('KubeProxyConfiguration')),
        );
        yield* call.say(`[addons] Applied essential addon: ${name}`);
      },
    }),
  ),
  { name: 'show-join-command', summary: 'Prints the next steps', run: (data) => data.call.say(closingText(data)) },
];

export const init = workflowCommand<Init>({
  name: 'init',
  summary: 'Makes this machine the first control plane of a new cluster',
  flags: FLAGS,
  phases: [...machinePhases, ...clusterPhases],
  skipped: (data) => data.init.skipPhases ?? [],
  *prepare(given, { isWhole }) {
    const documents = yield* readDocuments(given);
    const settings = initSettings(given, documents);
    checkSimulated(settings.cluster.kubernetesVersion);
    yield* warnAboutMode(given, documents.get('KubeProxyConfiguration'));
    const call = yield* withDryRun(given, 'init');
    if (isWhole) yield* call.say(`[init] Using Kubernetes version: ${settings.cluster.kubernetesVersion}`);
    const { bootstrapTokens, localAPIEndpoint: local, certificateKey = newCertificateKey(call) } = settings.init;
    const description = "The default bootstrap token generated by 'kubeadm init'.";
    const tokens = bootstrapTokens.map((order) => ({ description, ...order, token: order.token || newToken(call) }));
    return { ...settings, call, documents, local, tokens, certificateKey };
  },
});

function* preflight({ call, cluster, local, init: { nodeRegistration } }: Init): Task<void> {
  yield* call.say('[preflight] Running pre-flight checks');
  yield* report(
    call,
    [
      ...skewFindings(call, cluster),
      ...controlPlaneFindings(call, cluster, local.bindPort),
      ...(yield* machineFindings(call, nodeRegistration)),
    ],
    nodeRegistration,
  );
  checkOneCluster(call);
  yield* pullImages(call, cluster, nodeRegistration);
}

function checkOneCluster(call: Call): void {
  const refusal = call.isOn('dry-run') ? undefined : surroundingsOf(call.sim.machine).whyNoControlPlane('first');
  if (refusal !== undefined) fail(refusal);
}

function kubeletText({ call, cluster, documents }: Init): string {
  const facts = {
    socket: runtimeOf(call.sim.machine).socket,
    clusterDns: dnsAddress(cluster),
    domain: cluster.networking.dnsDomain,
  };
  const read = readYaml(kubeletConfiguration({ ...facts, featureGates: machineRelease(call.sim.machine).switches }));
  return yamlText(overlaid(read.ok ? read.value : {}, documents.get('KubeletConfiguration')));
}

export function* uploadConfiguration({ call, cluster }: files.ControlPlaneMachine, api: Api): Task<void> {
  yield* call.say(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  );
  yield* api.put(configurationObjects(cluster));
}

export function* uploadKubelet(call: Call, api: Api, text: string): Task<void> {
  yield* call.say(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
  yield* api.put(kubeletObjects(text));
}

export function* allowJoining(call: Call, api: Api): Task<void> {
  yield* api.put(joiningRights(call.release));
  const rights = [
    'Node Bootstrap tokens to get nodes',
    'Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
    'the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
    'certificate rotation for all node client certificates in the cluster',
    ...(call.release.has('KubeadmKubeletClientRole')
      ? ['the API server kubelet client certificate to access the kubelet API']
      : []),
  ];
  yield* call.say(...rights.map((right) => `[bootstrap-token] Configured RBAC rules to allow ${right}`));
}

/** Simplified: a real kubelet has written that file itself by now, and is restarted. */
function* finalizeKubelet({ call, cluster }: Init): Task<void> {
  const { server, authority, certificate, key } = openApi(call, KUBELET_CONF).credentials;
  const path = `${files.KUBELET_FOLDER}/pki/kubelet-client-current.pem`;
  yield* call.say(
    `[kubelet-finalize] Updating "${KUBELET_CONF}" to point to a rotatable kubelet client certificate and key`,
  );
  call.writeFile(path, `${certificate}${key}`);
  const userName = `system:node:${call.sim.machine.name}`;
  call.writeFile(
    KUBELET_CONF,
    kubeconfigText({ server, authority, userName, user: { path }, clusterName: cluster.clusterName }),
  );
}

function closingText(data: Init): string {
  const { call, cluster, tokens, certificateKey } = data;
  const withheld = (flag: string, secret: string): string => (call.isOn(flag) ? '<value withheld>' : secret);
  const join = joinCommand(apiOf(data).credentials, withheld('skip-token-print', tokens[0]?.token ?? '')).join(
    ' \\\n\t',
  );
  const isUploaded = call.isOn('upload-certs');
  const more = `You can now join any number of control-plane nodes ${isUploaded ? 'running' : 'by copying certificate authorities\nand service account keys on each node and then running'} the following on each as root:

  ${join} \\\n\t--control-plane${isUploaded ? ` --certificate-key ${withheld('skip-certificate-key-print', certificateKey)}` : ''}

`;
  return `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${ADMIN_CONF} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${ADMIN_CONF}

kubelab: that is for kubectl on this machine. kubectl on your computer reaches the cluster without a copy.

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${cluster.controlPlaneEndpoint === undefined ? '' : more}Then you can join any number of worker nodes by running the following on each as root:

${join} `;
}
