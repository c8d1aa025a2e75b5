// Prints the manifest of a control-plane component in the layout of kubeadm, because people edit it with sed and vi.
import type { ExtraVolume } from './cluster-configuration.ts';

interface NamedValue {
  readonly name: string;
  readonly value: string;
}

export interface StaticPod {
  readonly name: string;
  readonly image: string;
  readonly annotation?: NamedValue;
  /** Without dashes. */
  readonly flags: readonly NamedValue[];
  readonly cpu: string;
  readonly memory?: string;
  readonly mounts: readonly ExtraVolume[];
  readonly probes: Probes;
}

interface Probes {
  readonly host: string;
  readonly port: number;
  readonly scheme: 'HTTP' | 'HTTPS';
  readonly liveness: string;
  readonly readiness?: string;
  readonly startup: string;
}

const TIMEOUT = 'timeoutSeconds: 15';
const SLOW = ['initialDelaySeconds: 10', 'periodSeconds: 10', TIMEOUT];

export function manifestText(pod: StaticPod): string {
  const { name, annotation, mounts } = pod;
  const volumes = mounts
    .toSorted(byName)
    .flatMap(({ name, hostPath, pathType }) => [
      '- hostPath:',
      `    path: ${scalar(hostPath)}`,
      `    type: ${scalar(pathType ?? '')}`,
      `  name: ${scalar(name)}`,
    ]);
  return [
    'apiVersion: v1',
    'kind: Pod',
    'metadata:',
    ...(annotation === undefined ? [] : ['  annotations:', `    ${annotation.name}: ${scalar(annotation.value)}`]),
    `  labels:\n    component: ${name}\n    tier: control-plane`,
    `  name: ${name}`,
    '  namespace: kube-system',
    'spec:',
    '  containers:',
    '  - command:',
    ...containerLines(pod).map((line) => `    ${line}`),
    '  hostNetwork: true',
    '  priority: 2000001000',
    '  priorityClassName: system-node-critical',
    '  securityContext:\n    seccompProfile:\n      type: RuntimeDefault',
    '  volumes:',
    ...volumes.map((line) => `  ${line}`),
    'status: {}\n',
  ].join('\n');
}

export function commandOf({ name, flags }: StaticPod): readonly string[] {
  return [name, ...flags.map((flag) => `--${flag.name}=${flag.value}`)];
}

export function byName(one: { readonly name: string }, other: { readonly name: string }): number {
  return one.name < other.name ? -1 : Number(one.name > other.name);
}

function containerLines(pod: StaticPod): readonly string[] {
  const { name, image, cpu, memory, mounts, probes } = pod;
  const probe = (kind: string, path: string, failures: number, timing: readonly string[]): readonly string[] => [
    `${kind}Probe:`,
    `  failureThreshold: ${failures}`,
    '  httpGet:',
    ...[`host: ${scalar(probes.host)}`, `path: ${path}`, 'port: probe-port', `scheme: ${probes.scheme}`].map(
      (line) => `    ${line}`,
    ),
    ...timing.map((line) => `  ${line}`),
  ];
  return [
    ...commandOf(pod).map((word) => `- ${scalar(word)}`),
    `image: ${scalar(image)}`,
    'imagePullPolicy: IfNotPresent',
    ...probe('liveness', probes.liveness, 8, SLOW),
    `name: ${name}`,
    ...['ports:', `- containerPort: ${probes.port}`, '  name: probe-port', '  protocol: TCP'],
    ...(probes.readiness === undefined ? [] : probe('readiness', probes.readiness, 3, ['periodSeconds: 1', TIMEOUT])),
    ...['resources:', '  requests:', `    cpu: ${cpu}`, ...(memory === undefined ? [] : [`    memory: ${memory}`])],
    ...probe('startup', probes.startup, 24, SLOW),
    'volumeMounts:',
    ...mounts.flatMap((mount) => [
      `- mountPath: ${scalar(mount.mountPath)}`,
      `  name: ${scalar(mount.name)}`,
      ...(mount.readOnly === true ? ['  readOnly: true'] : []),
    ]),
  ];
}

/** Quotes a text that YAML would read as something else. */
function scalar(text: string): string {
  const isPlain =
    /^(?:--)?[\w/][\w/.,:=*@+-]*(?<!:)$/.test(text) &&
    !/^(?:true|false|null|yes|no|on|off|y|n|\d[\da-fox_+-]*(?:\.\d*)?)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}
