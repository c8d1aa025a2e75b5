// `kubeadm config`: prints and checks configuration files, and lists and pulls the images. Models
// cmd/kubeadm/app/cmd/config.go.
import { EXAMPLE_TOKEN } from '../../../api/core/secret/bootstrap-token.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { kubeletConfiguration } from '../../node/kubelet/startup/installed-configuration.ts';
import { runtimeOf } from '../../node/runtime/products/registry.ts';
import { type Documents, parseDocuments, readDocuments } from '../configuration/documents.ts';
import { CONFIG_FLAG, DEFAULT_TOKEN, defaultNode } from '../configuration/node-configuration.ts';
import { initSettings, joinSettings } from '../configuration/read-configuration.ts';
import { checkSimulated } from '../configuration/validate.ts';
import { API_PORT, DEFAULT_CONFIGURATION, PKI } from '../installed/cluster-configuration.ts';
import { proxyObjects } from '../steps/addons.ts';
import { clusterImages, pullImage, runtimeProblem } from '../steps/preflight.ts';
import { type Call, fail, type Subcommand } from '../subcommand.ts';
import { IMAGE_FLAGS } from './init.ts';

const images: Subcommand = {
  name: 'images',
  summary: 'Lists or pulls the images of the control plane',
  flags: { ...CONFIG_FLAG, ...IMAGE_FLAGS },
  subcommands: [
    {
      name: 'list',
      summary: 'Lists them',
      flags: { output: { type: 'string', short: 'o' } },
      *run(call) {
        yield* call.say(...clusterImages(initSettings(call, yield* readDocuments(call)).cluster, call.release));
      },
    },
    {
      name: 'pull',
      summary: 'Pulls them',
      flags: { 'cri-socket': { type: 'string', help: 'The socket of the container runtime.' } },
      run: pull,
    },
  ],
};

const print: Subcommand = {
  name: 'print',
  summary: 'Prints a configuration with the default values',
  subcommands: [
    {
      name: 'init-defaults',
      summary: 'That of kubeadm init',
      flags: { 'component-configs': { type: 'strings', help: 'Also KubeletConfiguration or KubeProxyConfiguration.' } },
      run: (call) =>
        call.say(
          [
            ...initDefaults(call).map(yamlText),
            ...call.list('component-configs').map((kind) => componentDefaults(call, kind)),
          ]
            .join('---\n')
            .trimEnd(),
        ),
    },
    {
      name: 'join-defaults',
      summary: 'That of kubeadm join',
      run(call) {
        const bootstrapToken = {
          apiServerEndpoint: `kube-apiserver:${API_PORT}`,
          token: EXAMPLE_TOKEN,
          unsafeSkipCAVerification: true,
        };
        const discovery = { bootstrapToken, tlsBootstrapToken: EXAMPLE_TOKEN };
        return call.say(
          yamlText({
            ...nodeDefaults(call, 'JoinConfiguration', call.sim.machine.name),
            caCertPath: `${PKI}/ca.crt`,
            discovery,
          }).trimEnd(),
        );
      },
    },
  ],
};

export const config: Subcommand = {
  name: 'config',
  summary: 'Prints and checks configuration files, and handles the images',
  subcommands: [
    images,
    {
      name: 'migrate',
      summary: 'Rewrites a file of v1beta3 for v1beta4',
      flags: {
        'old-config': { type: 'string', help: 'The file to read.' },
        'new-config': { type: 'string', help: 'The file to write.' },
      },
      *run(call) {
        const path = call.flag('old-config') || fail('the --old-config flag is mandatory');
        const documents = yield* parseDocuments(
          call,
          call.readFile(path) ?? fail(`open ${path}: no such file or directory`),
          {
            isStrict: true,
          },
        );
        const text = settingsIn(call, documents).map(yamlText).join('---\n');
        if (call.isGiven('new-config')) call.writeFile(call.flag('new-config'), text, 0o644);
        else yield* call.say(text.trimEnd());
      },
    },
    print,
    {
      name: 'validate',
      summary: 'Checks a file',
      flags: {
        ...CONFIG_FLAG,
        'allow-deprecated-api': {
          type: 'boolean',
          help: 'Does not warn about a deprecated API.',
          isIn: (kubeadm) => kubeadm.has('KubeadmValidateWarns'),
        },
      },
      *run(call) {
        if (call.flag('config') === '') fail('the --config flag is mandatory');
        settingsIn(call, yield* readDocuments(call, { isStrict: true }));
        yield* call.say('ok');
      },
    },
  ],
};

/** They are checked, and have their defaults. */
function settingsIn(call: Call, documents: Documents): readonly object[] {
  const hasInit = documents.has('InitConfiguration') || documents.has('ClusterConfiguration');
  return [
    ...(hasInit ? Object.values(initSettings(call, documents)) : []),
    ...(documents.has('JoinConfiguration') ? [joinSettings(call, documents)] : []),
  ];
}

function* pull(call: Call): Task<void> {
  const { init, cluster } = initSettings(call, yield* readDocuments(call));
  checkSimulated(cluster.kubernetesVersion);
  const problem = yield* runtimeProblem(call, init.nodeRegistration.criSocket);
  if (problem !== undefined) fail(problem);
  for (const image of clusterImages(cluster, call.release)) {
    const failure = yield* pullImage(call, image);
    if (failure !== undefined) fail(failure);
    yield* call.say(`[config/images] Pulled ${image}`);
  }
}

function nodeDefaults(call: Call, kind: string, name: string): object {
  const node = defaultNode(call, kind);
  return {
    ...node,
    nodeRegistration: {
      ...node.nodeRegistration,
      name,
      imagePullPolicy: 'IfNotPresent',
      imagePullSerial: true,
      taints: null,
    },
  };
}

function initDefaults(call: Call): readonly object[] {
  const own = {
    bootstrapTokens: [{ ...DEFAULT_TOKEN, token: EXAMPLE_TOKEN }],
    localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: API_PORT },
  };
  return [
    { ...nodeDefaults(call, 'InitConfiguration', 'node'), ...own },
    { ...DEFAULT_CONFIGURATION, kubernetesVersion: `${call.release.minor}.0` },
  ];
}

function componentDefaults({ sim, release }: Call, kind: string): string {
  if (kind === 'KubeletConfiguration') return kubeletConfiguration({ socket: runtimeOf(sim.machine).socket });
  if (kind !== 'KubeProxyConfiguration')
    fail(`--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]`);
  const map = proxyObjects(DEFAULT_CONFIGURATION, release, '', undefined).find((object) => object.kind === 'ConfigMap');
  return (map?.['data'] as Readonly<Record<string, string>> | undefined)?.['config.conf'] ?? '';
}
