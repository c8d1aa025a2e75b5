// Describes the containers of a pod or of a pod template.
import type { Release } from '../../../api/shared/releases/release.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Lines } from './describer.ts';
import type { Fields } from './fields.ts';
import { dateText, entryLines, indented, optional, section } from './lines.ts';

/** `pod` is undefined in a template, where kubectl indents the names by one more space. */
export function containerLines(
  title: string,
  containers: readonly Fields[],
  statuses: readonly Fields[],
  pod: Fields | undefined,
  release: Release,
): Lines {
  if (containers.length === 0) return [];
  return [
    `${pod === undefined ? '  ' : ''}${title}:`,
    ...containers.flatMap((container) => {
      const status = statuses.find((one) => one.text('name') === container.text('name'));
      return [
        `${pod === undefined ? '   ' : '  '}${container.text('name')}:`,
        ...indented(oneContainer(container, status, pod, release), '    '),
      ];
    }),
  ];
}

export function resourceLines(resources: Fields): Lines {
  return [
    ...section('Limits', entryLines(resources, 'limits')),
    ...section('Requests', entryLines(resources, 'requests')),
  ];
}

function oneContainer(container: Fields, status: Fields | undefined, pod: Fields | undefined, release: Release): Lines {
  const words = (path: string): Lines => container.texts(path).flatMap((word) => word.split('\n'));
  const seccomp = container.at('securityContext.seccompProfile');
  return [
    ...(status === undefined ? [] : [`Container ID:\t${status.text('containerID')}`]),
    `Image:\t${container.text('image')}`,
    ...(status === undefined ? [] : [`Image ID:\t${status.text('imageID')}`]),
    portLine('Port', container, 'containerPort'),
    portLine('Host Port', container, 'hostPort'),
    ...optional('SeccompProfile', seccomp.text('type')),
    ...indented(optional('LocalhostProfile', seccomp.text('localhostProfile'))),
    ...section('Command', words('command')),
    ...section('Args', words('args')),
    ...(status === undefined ? [] : statusLines(status)),
    ...resourceLines(container.at('resources')),
    ...['Liveness', 'Readiness', 'Startup'].flatMap((title) =>
      optional(title, probeText(container.at(`${title.toLowerCase()}Probe`), release)),
    ),
    ...section('Environment Variables from', container.list('envFrom').map(environmentSource)),
    container.list('env').length === 0 ? 'Environment:\t<none>' : 'Environment:',
    ...indented(container.list('env').flatMap((variable) => variableLines(variable, container, pod))),
    ...sectionOrNone('Mounts', container.list('volumeMounts').map(mountLine).sort()),
    ...section(
      'Devices',
      container
        .list('volumeDevices')
        .map((device) => `${device.text('devicePath')} from ${device.text('name')}`)
        .sort(),
    ),
  ];
}

function sectionOrNone(title: string, lines: Lines): Lines {
  return lines.length === 0 ? [`${title}:\t<none>`] : section(title, lines);
}

function portLine(title: string, container: Fields, field: string): string {
  const ports = container
    .list('ports')
    .map(
      (port) => `${port.number(field)}/${port.text('protocol')}${port.has('name') ? ` (${port.text('name')})` : ''}`,
    );
  return `${title}${ports.length > 1 ? 's' : ''}:\t${ports.join(', ') || '<none>'}`;
}

function statusLines(status: Fields): Lines {
  return [
    ...stateLines('State', status.at('state')),
    ...(status.has('lastState.terminated') ? stateLines('Last State', status.at('lastState')) : []),
    `Ready:\t${status.flag('ready') ? 'True' : 'False'}`,
    `Restart Count:\t${status.number('restartCount')}`,
  ];
}

function stateLines(title: string, state: Fields): Lines {
  if (state.has('running')) return [`${title}:\tRunning`, `  Started:\t${dateText(state.text('running.startedAt'))}`];
  if (!state.has('terminated'))
    return [`${title}:\tWaiting`, ...indented(optional('Reason', state.text('waiting.reason')))];
  const end = state.at('terminated');
  return [
    `${title}:\tTerminated`,
    ...indented([
      ...optional('Reason', end.text('reason')),
      ...optional('Message', end.text('message')),
      `Exit Code:\t${end.number('exitCode')}`,
      ...optional('Signal', end.text('signal')),
      `Started:\t${dateText(end.text('startedAt'))}`,
      `Finished:\t${dateText(end.text('finishedAt'))}`,
    ]),
  ];
}

function probeText(probe: Fields, release: Release): string {
  if (probe.value === undefined) return '';
  const [success, failure] = release.has('DescribeProbeThresholds')
    ? ['successThreshold', 'failureThreshold']
    : ['#success', '#failure'];
  const timing =
    `delay=${probe.number('initialDelaySeconds')}s timeout=${probe.number('timeoutSeconds')}s period=${probe.number('periodSeconds')}s ` +
    `${success}=${probe.number('successThreshold')} ${failure}=${probe.number('failureThreshold')}`;
  if (probe.has('exec')) return `exec ${probe.text('exec.command', '[]')} ${timing}`;
  if (probe.has('tcpSocket'))
    return `tcp-socket ${probe.text('tcpSocket.host')}:${probe.text('tcpSocket.port')} ${timing}`;
  if (probe.has('grpc')) return `grpc <pod>:${probe.text('grpc.port')} ${probe.text('grpc.service')} ${timing}`;
  if (!probe.has('httpGet')) return `unknown ${timing}`;
  const get = probe.at('httpGet');
  const path = encodeURI(get.text('path').replace(/\p{Surrogate}/gu, '\ufffd'))
    .replaceAll('?', '%3F')
    .replace(/^(?=[^/])/, '/');
  return `http-get ${get.text('scheme').toLowerCase()}://${get.text('host')}:${get.text('port')}${path} ${timing}`;
}

function environmentSource(source: Fields): string {
  const [type, from] = source.has('configMapRef')
    ? ['ConfigMap', source.at('configMapRef')]
    : ['Secret', source.at('secretRef')];
  const prefix = source.has('prefix') ? ` with prefix '${source.text('prefix')}'` : '';
  return `${from.text('name')}\t${type}${prefix}\tOptional: ${from.flag('optional')}`;
}

function variableLines(variable: Fields, container: Fields, pod: Fields | undefined): Lines {
  const title = `${variable.text('name')}:`;
  const from = variable.at('valueFrom');
  if (from.has('fieldRef')) {
    const path = from.text('fieldRef.fieldPath');
    return [
      `${title}\t${pod === undefined ? '' : metadataValue(pod, path)} (${from.text('fieldRef.apiVersion')}:${path})`,
    ];
  }
  if (from.has('resourceFieldRef')) {
    const resource = from.text('resourceFieldRef.resource');
    const divisor = milliValue(from.text('resourceFieldRef.divisor', '0')) || 1000;
    const value = Math.ceil(milliValue(container.text(`resources.${resource}`, '0')) / divisor);
    return [
      `${title}\t${value === 0 && /^limits\.(cpu|memory)$/.test(resource) ? 'node allocatable' : value} (${resource})`,
    ];
  }
  for (const [field, where] of Object.entries({ secretKeyRef: 'in secret', configMapKeyRef: 'of config map' })) {
    const key = from.at(field);
    if (from.has(field))
      return [
        `${title}\t<set to the key '${key.text('key')}' ${where} '${key.text('name')}'>\tOptional: ${key.flag('optional')}`,
      ];
  }
  // kubectl omits a variable from a file.
  if (from.has('fileKeyRef')) return [];
  return variable
    .text('value')
    .split('\n')
    .map((line, at) => `${at === 0 ? title : ''}\t${line}`);
}

/** kubectl resolves only plain fields of the metadata, and no label or annotation. */
function metadataValue(pod: Fields, path: string): string {
  return /^metadata\.\w+$/.test(path) ? pod.text(path) : '';
}

function mountLine(mount: Fields): string {
  const subPath = mount.has('subPath') ? `,path=${JSON.stringify(mount.text('subPath'))}` : '';
  return `${mount.text('mountPath')} from ${mount.text('name')} (${mount.flag('readOnly') ? 'ro' : 'rw'}${subPath})`;
}
