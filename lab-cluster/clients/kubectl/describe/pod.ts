// Describes a pod, and the pod template of a workload.
import type { Release } from '../../../api/shared/releases/release.ts';
import { containerLines, resourceLines } from './containers.ts';
import type { Describer, Lines } from './describer.ts';
import type { Fields } from './fields.ts';
import {
  annotations,
  column,
  controlledBy,
  dateText,
  indented,
  labelsAndAnnotations,
  names,
  optional,
  pairs,
  section,
  selectorOf,
  statusLine,
} from './lines.ts';
import { volumeLines } from './volumes.ts';

export const podDescriber: Describer = {
  kind: 'Pod',
  lines(pod, nowMs, release) {
    const [spec, status] = [pod.at('spec'), pod.at('status')];
    const isTerminating = pod.has('metadata.deletionTimestamp') && !isFinished(pod);
    const addresses = status.list('podIPs').map((address) => `IP:\t${address.text('ip')}`);
    const conditions = new Map(status.list('conditions').map((one) => [one.text('type'), one.text('status')]));
    const states = (title: string, types: readonly string[]): Lines =>
      types.length === 0
        ? []
        : section(title, ['Type\tStatus', ...types.map((type) => `${type} \t${conditions.get(type) ?? '<none>'} `)]);
    return [
      ...names(pod),
      ...optional('Priority', spec.text('priority')),
      ...optional('Priority Class Name', spec.text('priorityClassName')),
      ...optional('Runtime Class Name', spec.text('runtimeClassName')),
      ...optional('Service Account', spec.text('serviceAccountName')),
      `Node:\t${spec.has('nodeName') ? `${spec.text('nodeName')}/${status.text('hostIP')}` : '<none>'}`,
      ...(status.has('startTime') ? [`Start Time:\t${dateText(status.text('startTime'))}`] : []),
      ...labelsAndAnnotations(pod),
      ...(isTerminating
        ? [statusLine(pod, nowMs), `Termination Grace Period:\t${pod.number('metadata.deletionGracePeriodSeconds')}s`]
        : [`Status:\t${status.text('phase')}`]),
      ...optional('Reason', status.text('reason')),
      ...optional('Message', status.text('message')),
      ...optional('SeccompProfile', spec.text('securityContext.seccompProfile.type')),
      ...optional('LocalhostProfile', spec.text('securityContext.seccompProfile.localhostProfile')),
      `IP:\t${status.text('podIP')}`,
      ...(addresses.length === 0 ? ['IPs:\t<none>'] : section('IPs', addresses)),
      ...controlledBy(pod),
      ...optional('NominatedNodeName', status.text('nominatedNodeName')),
      ...section('Resources', resourceLines(spec.at('resources'))),
      ...containerLines(
        'Init Containers',
        spec.list('initContainers'),
        status.list('initContainerStatuses'),
        pod,
        release,
      ),
      ...containerLines('Containers', spec.list('containers'), status.list('containerStatuses'), pod, release),
      ...containerLines(
        'Ephemeral Containers',
        spec.list('ephemeralContainers'),
        status.list('ephemeralContainerStatuses'),
        pod,
        release,
      ),
      ...states(
        'Readiness Gates',
        spec.list('readinessGates').map((gate) => gate.text('conditionType')),
      ),
      ...states('Conditions', [...conditions.keys()]),
      ...volumeLines(spec),
      `QoS Class:\t${status.text('qosClass')}`,
      ...placementLines(spec),
      ...spreadLines(spec),
    ];
  },
};

function isFinished(pod: Fields): boolean {
  return ['Succeeded', 'Failed'].includes(pod.text('status.phase'));
}

export function podTemplateLines(template: Fields, release: Release): Lines {
  const spec = template.at('spec');
  return [
    'Pod Template:',
    ...column('  Labels', pairs(template, 'metadata.labels')),
    ...(template.entries('metadata.annotations').length > 0 ? indented(annotations(template)) : []),
    ...optional('  Service Account', spec.text('serviceAccountName')),
    ...containerLines('Init Containers', spec.list('initContainers'), [], undefined, release),
    ...containerLines('Containers', spec.list('containers'), [], undefined, release),
    ...volumeLines(spec, '  '),
    ...indented([
      ...spreadLines(spec),
      ...optional('Priority Class Name', spec.text('priorityClassName')),
      ...placementLines(spec),
    ]),
  ];
}

function placementLines(spec: Fields): Lines {
  const tolerations = sortedByField(spec.list('tolerations'), 'key').map((one) => {
    const taint = `${one.text('key')}${one.has('value') ? `=${one.text('value')}` : ''}${one.has('effect') ? `:${one.text('effect')}` : ''}`;
    const operator = one.text('operator') === 'Exists' ? `${taint === '' ? '' : ' '}op=Exists` : '';
    return `${taint}${operator}${one.has('tolerationSeconds') ? ` for ${one.text('tolerationSeconds')}s` : ''}`;
  });
  return [...column('Node-Selectors', pairs(spec, 'nodeSelector')), ...column('Tolerations', tolerations)];
}

function spreadLines(spec: Fields): Lines {
  const constraints = sortedByField(spec.list('topologySpreadConstraints'), 'topologyKey').map(
    (one) =>
      `${one.text('topologyKey')}:${one.text('whenUnsatisfiable')} when max skew ${one.number('maxSkew')} is exceeded` +
      (one.has('labelSelector') ? ` for selector ${selectorOf(one, 'labelSelector')}` : ''),
  );
  return constraints.length === 0 ? [] : column('Topology Spread Constraints', constraints);
}

function sortedByField(items: readonly Fields[], field: string): readonly Fields[] {
  return items.toSorted(
    (left, right) => Number(left.text(field) > right.text(field)) - Number(left.text(field) < right.text(field)),
  );
}
