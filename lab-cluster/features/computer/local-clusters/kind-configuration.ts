// Reads kind's configuration file (kind.x-k8s.io/v1alpha4), and lists the fields that have no effect here.
import { labelValue, qualifiedName } from '../../../api/shared/names/names.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { isGateSwitches, type ReleaseChoice } from '../../../api/shared/releases/choice.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import {
  type LocalCluster,
  type LocalNode,
  MAX_LOCAL_CONTROL_PLANES,
  MAX_LOCAL_NODES,
} from '../../../cluster/presets/local-cluster.ts';
import { isForbidden } from '../../../components/apiserver/admission/node-restriction/nodes.ts';
import { fail } from './context.ts';

export interface KindConfiguration
  extends Pick<LocalCluster, 'controlPlanes' | 'workers'>,
    Pick<ReleaseChoice, 'featureGates'> {
  readonly name?: string;
  readonly image?: string | undefined;
  /** The paths of the fields that have no effect. */
  readonly ignored: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;

const API_VERSION = 'kind.x-k8s.io/v1alpha4';
const PATCHES = 'kubeadmConfigPatches';
/** For each map: the fields that are read, and the other real ones. */
const FIELDS = {
  cluster: [
    'kind apiVersion name nodes networking featureGates',
    `runtimeConfig ${PATCHES} ${PATCHES}JSON6902 containerdConfigPatches containerdConfigPatchesJSON6902`,
  ],
  networking: [
    '',
    'ipFamily apiServerPort apiServerAddress podSubnet serviceSubnet disableDefaultCNI kubeProxyMode dnsSearch',
  ],
  node: [`role image labels extraPortMappings ${PATCHES}`, `extraMounts ${PATCHES}JSON6902`],
  port: ['containerPort hostPort protocol', 'listenAddress'],
} as const;
/** In both forms of kubeadm's extra arguments: a map, and a list of names and values. */
const NODE_LABELS = /(?:- name: *["']?node-labels["']?\s+value|node-labels): *["']?([^"'\s]*)["']?/;

export function readKindConfiguration(text: string): KindConfiguration {
  const read = readYaml(text);
  if (!read.ok) fail(`the configuration is not valid YAML: ${read.problem}`);
  const ignored: string[] = [];
  const { kind, apiVersion, name, nodes, networking, featureGates } = fieldsOf(read.value, '', 'cluster', ignored);
  if (kind !== 'Cluster') reject('kind', 'must be Cluster');
  if (apiVersion !== API_VERSION) reject('apiVersion', `must be ${API_VERSION}`);
  if (name !== undefined && typeof name !== 'string') reject('name', 'must be a text');
  if (featureGates !== undefined && !isGateSwitches(featureGates))
    reject('featureGates', 'must map names to true or false');
  fieldsOf(networking, 'networking.', 'networking', ignored);
  const given = listOf(nodes, 'nodes');
  if (given.length > MAX_LOCAL_NODES)
    reject('nodes', `has ${given.length} entries, and kubelab simulates at most ${MAX_LOCAL_NODES}`);
  const all = (given.length === 0 ? [{}] : given).map((node, at) => readNode(node, `nodes[${at}].`, ignored));
  const withRole = (wanted: string): readonly LocalNode[] =>
    all.flatMap(({ role, node }) => (role === wanted ? node : []));
  const controlPlanes = withRole('control-plane');
  if (controlPlanes.length === 0 || controlPlanes.length > MAX_LOCAL_CONTROL_PLANES)
    reject('nodes', `must have 1 to ${MAX_LOCAL_CONTROL_PLANES} entries with the role control-plane`);
  const ports = all.flatMap(({ node }) => node.ports ?? []).map(({ hostPort }) => hostPort);
  const twice = ports.find((port, at) => ports.indexOf(port) < at);
  if (twice !== undefined) reject('extraPortMappings', `has the hostPort ${twice} twice`);
  const image = all.find((each) => each.image !== undefined)?.image;
  for (const [at, each] of all.entries()) if ((each.image ?? image) !== image) ignored.push(`nodes[${at}].image`);
  return {
    ...(name && { name }),
    ...(featureGates && { featureGates }),
    image,
    controlPlanes,
    workers: withRole('worker'),
    ignored,
  };
}

function readNode(
  value: unknown,
  path: string,
  ignored: string[],
): { role: string; image: string | undefined; node: LocalNode } {
  const {
    role = 'control-plane',
    image,
    labels = {},
    extraPortMappings,
    [PATCHES]: patches,
  } = fieldsOf(value, path, 'node', ignored);
  if (role !== 'control-plane' && role !== 'worker') reject(`${path}role`, 'must be control-plane or worker');
  if (image !== undefined && typeof image !== 'string') reject(`${path}image`, 'must be a text');
  if (!isPlainObject(labels)) reject(`${path}labels`, 'must be a map');
  const patched = listOf(patches, path + PATCHES).flatMap((patch, at) => {
    const pairs = NODE_LABELS.exec(String(patch))?.[1];
    const rest = String(patch)
      .replace(NODE_LABELS, '')
      .replace(/^ *(?:kind|apiVersion):.*|nodeRegistration:|kubeletExtraArgs:/gm, '');
    if (rest.trim() !== '')
      ignored.push(`${path}${PATCHES}[${at}]${pairs === undefined ? '' : ' (except node-labels)'}`);
    return pairs?.split(',').map((pair) => pair.split('=')) ?? [];
  });
  const pairs = [...Object.entries(labels), ...patched].map(
    ([key = '', text]) => [key, String((text as string | null) ?? '')] as const,
  );
  for (const [key, text] of pairs) {
    const [problem] = [...qualifiedName(key), ...labelValue(text)];
    if (problem !== undefined) reject(`${path}labels`, `has the invalid label ${key}: ${problem}`);
    if (isForbidden(key))
      reject(`${path}labels`, `has ${key}, which a kubelet may not set. Add it later with "kubectl label node"`);
  }
  const ports = listOf(extraPortMappings, `${path}extraPortMappings`).flatMap((port, at) =>
    readPort(port, `${path}extraPortMappings[${at}]`, ignored),
  );
  return { role, image, node: { labels: Object.fromEntries(pairs), ports } };
}

function readPort(value: unknown, path: string, ignored: string[]): NonNullable<LocalNode['ports']> {
  const fields = fieldsOf(value, `${path}.`, 'port', ignored);
  const portIn = (name: string, least: number): number => {
    const port = fields[name] ?? 0;
    const isValid = typeof port === 'number' && Number.isInteger(port) && port >= least && port <= 65_535;
    return isValid ? port : reject(`${path}.${name}`, 'must be a number from 1 to 65535');
  };
  const [containerPort, hostPort, protocol = 'TCP'] = [
    portIn('containerPort', 1),
    portIn('hostPort', -1),
    fields['protocol'],
  ];
  if (typeof protocol !== 'string' || !/^(?:TCP|UDP|SCTP)$/i.test(protocol))
    reject(`${path}.protocol`, 'must be TCP, UDP or SCTP');
  if (hostPort > 0 && protocol.toUpperCase() === 'TCP') return [{ hostPort, containerPort }];
  ignored.push(`${path} (${hostPort > 0 ? protocol : 'a random hostPort'})`);
  return [];
}

/** Leaves out empty fields. `path` ends with a dot. */
function fieldsOf(value: unknown, path: string, type: keyof typeof FIELDS, ignored: string[]): Fields {
  const map = value ?? {};
  if (!isPlainObject(map)) reject(path.slice(0, -1) || 'the file', 'must be a map');
  const [read = [], others = []] = FIELDS[type].map((names) => names.split(' '));
  for (const name of Object.keys(map).filter((each) => !read.includes(each))) {
    const near = nearestName(name, [...read, ...others]);
    if (!others.includes(name)) reject(path + name, `is not a field of kind${near ? `. Did you mean ${near}?` : ''}`);
    ignored.push(path + name);
  }
  return Object.fromEntries(Object.entries(map).filter(([, field]) => field !== null));
}

function listOf(value: unknown, path: string): readonly unknown[] {
  return value === undefined ? [] : Array.isArray(value) ? value : reject(path, 'must be a list');
}

function reject(path: string, rule: string): never {
  return fail(`invalid configuration: ${path} ${rule}`);
}
