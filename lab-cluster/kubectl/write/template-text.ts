// Describes a pod template as `kubectl rollout history --revision` does, with tabs between names and values.
// Simplified: of a volume it shows the type and the object that it names, not its options.
import type { Container, EnvVar, Probe } from '../../api/core/pod/spec/container.ts';
import type { PodTemplateSpec, Toleration } from '../../api/core/pod/spec/pod-spec.ts';
import { stringAt } from '../values.ts';

export function templateText({ metadata = {}, spec }: PodTemplateSpec): string {
  const pairs = (map: object | undefined, separator: string): readonly string[] =>
    Object.entries(map ?? {})
      .map(([key, value]) => `${key}${separator}${String(value)}`)
      .sort();
  const field = (name: string, values: readonly string[]): string => `  ${name}:\t${values.join('\n\t') || '<none>'}`;
  const { initContainers = [], volumes = [] } = spec;
  const lines = [
    'Pod Template:',
    field('Labels', pairs(metadata.labels, '=')),
    ...(metadata.annotations === undefined ? [] : [field('Annotations', pairs(metadata.annotations, ': '))]),
    ...(spec.serviceAccountName ? [field('Service Account', [spec.serviceAccountName])] : []),
    ...(initContainers.length > 0 ? ['  Init Containers:', ...initContainers.flatMap(containerLines)] : []),
    '  Containers:',
    ...spec.containers.flatMap(containerLines),
    ...(volumes.length > 0 ? ['  Volumes:', ...volumes.flatMap(volumeLines)] : [field('Volumes', [])]),
    ...(spec.priorityClassName ? [field('Priority Class Name', [spec.priorityClassName])] : []),
    field('Node-Selectors', pairs(spec.nodeSelector, '=')),
    field('Tolerations', (spec.tolerations ?? []).map(tolerationText)),
  ];
  return `${lines.join('\n')}\n`;
}

function containerLines(container: Container): readonly string[] {
  const { ports = [], resources, env = [], envFrom = [], volumeMounts = [] } = container;
  const list = (name: string, items: readonly string[], empty: readonly string[] = []): readonly string[] =>
    items.length === 0 ? empty : [`    ${name}:`, ...items.flatMap((item) => item.split('\n')).map((line) => `      ${line}`)];
  const amounts = (map: object | undefined): readonly string[] =>
    Object.entries(map ?? {})
      .map(([key, value]) => `${key}:\t${String(value)}`)
      .sort();
  const portLine = (name: string, key: 'containerPort' | 'hostPort'): string => {
    const texts = ports.map((port) => `${port[key] ?? 0}/${port.protocol ?? 'TCP'}${port.name === undefined ? '' : ` (${port.name})`}`);
    return `    ${name}${ports.length > 1 ? 's' : ''}:\t${texts.join(', ') || '<none>'}`;
  };
  const probes = { Liveness: container.livenessProbe, Readiness: container.readinessProbe, Startup: container.startupProbe };
  const sources = envFrom.map(({ configMapRef, secretRef, prefix }) => {
    const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
    return `${name}\t${secretRef ? 'Secret' : 'ConfigMap'}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${optional}`;
  });
  const mounts = volumeMounts.map(
    ({ name, mountPath, readOnly, subPath }) =>
      `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path="${subPath}"` : ''})`,
  );
  return [
    `   ${container.name}:`,
    `    Image:\t${container.image}`,
    portLine('Port', 'containerPort'),
    portLine('Host Port', 'hostPort'),
    ...list('Command', container.command ?? []),
    ...list('Args', container.args ?? []),
    ...list('Limits', amounts(resources?.limits)),
    ...list('Requests', amounts(resources?.requests)),
    ...Object.entries(probes).flatMap(([name, probe]) => (probe === undefined ? [] : [`    ${name}:\t${probeText(probe)}`])),
    ...list('Environment Variables from', sources),
    ...list('Environment', env.map(variableText), ['    Environment:\t<none>']),
    ...list('Mounts', mounts.toSorted(), ['    Mounts:\t<none>']),
  ];
}

function probeText(probe: Probe): string {
  const { exec, httpGet: http, tcpSocket: tcp } = probe;
  const action =
    (exec && `exec [${exec.command?.join(' ') ?? ''}]`) ??
    (http && `http-get ${(http.scheme ?? 'HTTP').toLowerCase()}://${http.host ?? ''}:${http.port}${http.path ?? ''}`) ??
    (tcp && `tcp-socket ${tcp.host ?? ''}:${tcp.port}`) ??
    `grpc <pod>:${probe.grpc?.port} ${probe.grpc?.service ?? ''}`;
  const times = `delay=${probe.initialDelaySeconds ?? 0}s timeout=${probe.timeoutSeconds}s period=${probe.periodSeconds}s`;
  return `${action} ${times} #success=${probe.successThreshold} #failure=${probe.failureThreshold}`;
}

function variableText({ name, value = '', valueFrom = {} }: EnvVar): string {
  const { secretKeyRef, fieldRef, resourceFieldRef } = valueFrom;
  const selector = valueFrom.configMapKeyRef ?? secretKeyRef;
  if (fieldRef !== undefined) return `${name}:\t (${fieldRef.apiVersion}:${fieldRef.fieldPath})`;
  if (resourceFieldRef !== undefined) return `${name}:\t(${resourceFieldRef.resource})`;
  if (selector === undefined) return `${name}:\t${value}`;
  const source = `${secretKeyRef ? 'in secret' : 'of config map'} '${selector.name}'`;
  return `${name}:\t<set to the key '${selector.key}' ${source}>\tOptional: ${selector.optional ?? false}`;
}

function volumeLines({ name, ...sources }: { readonly name: string }): readonly string[] {
  return Object.entries(sources).flatMap(([type, source]) => {
    const named = ['name', 'secretName', 'claimName', 'path'].flatMap((key) => stringAt(source, key) ?? []);
    return [`   ${name}:`, `    Type:\t${type.charAt(0).toUpperCase()}${type.slice(1)}`, ...named.map((text) => `    Name:\t${text}`)];
  });
}

function tolerationText({ key = '', value, effect, operator, tolerationSeconds: seconds }: Toleration): string {
  const start = `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
  return `${operator === 'Exists' ? `${start} op=Exists`.trimStart() : start}${seconds === undefined ? '' : ` for ${seconds}s`}`;
}
