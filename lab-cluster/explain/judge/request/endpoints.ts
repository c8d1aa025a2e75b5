// Why has a Service no endpoint for a request? Its selector, its workload, the readiness of its pods, or the name of a
// port.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { podHealth } from '../../view-model/pod-health.ts';
import { mistakeBehind } from '../named-mistake.ts';
import { whyOf } from '../why.ts';
import {
  adviceOf,
  cite,
  citeMistake,
  citePod,
  citePort,
  declaredPorts,
  fromMistake,
  kindAndName,
  observed,
} from './citations.ts';
import { type FailedCall, selectedPods, selectorLink } from './failed-call.ts';
import type { Reason } from './reason.ts';

type Absence = Omit<Reason, 'station' | 'blames'> & Partial<Pick<Reason, 'blames'>>;

const SELECTOR = ['spec', 'selector'];

/** Undefined if the objects give it one. Without `port`, any of its ports may be meant. */
export function withoutEndpoint(call: FailedCall, service: Service, port?: ServicePort): Reason | undefined {
  const absence = absenceOf(call, service, port);
  return absence && { station: 'service', blames: 'application', object: service, ...absence };
}

function absenceOf(call: FailedCall, service: Service, port: ServicePort | undefined): Absence | undefined {
  const { selector = {}, ports = [], publishNotReadyAddresses } = service.spec;
  if (Object.keys(selector).length === 0) return withoutSelector(call, service);
  const pods = selectedPods(service, call.source);
  const pod = pods.find(({ metadata }) => metadata.deletionTimestamp === undefined);
  if (pod === undefined) return withoutMatch(call, service);
  if (!pods.some(isPodReady) && !(publishNotReadyAddresses && pod.status.podIP)) return notReady(call, service, pod);
  const names = new Set(pods.flatMap(declaredPorts).map(({ name }) => name));
  const unnamed = (port ? [port] : ports).find(
    ({ targetPort }) => typeof targetPort === 'string' && !names.has(targetPort),
  );
  return unnamed && missingPortName(call, service, unnamed, pod);
}

function withoutSelector({ source }: FailedCall, service: Service): Absence {
  const link = selectorLink(service, source);
  const hasEndpoints = link?.state === 'whole';
  return {
    type: 'no-selector',
    label: 'no endpoints',
    detail: hasEndpoints ? 'no selector, and no manual endpoint for this port' : 'the Service has no selector',
    because: say`${kindAndName(service)} has ${strong('no selector')}, and its rules have no endpoint for this port`,
    fields: [cite(service, SELECTOR, 'not set'), undefined],
    advice: safe(
      hasEndpoints
        ? 'Check that its endpoints have a ready address, and a port of the same name'
        : 'Add a selector with the labels of the pods',
    ),
  };
}

/** The model knows which workload the selector means, or was meant for. */
function withoutMatch(call: FailedCall, service: Service): Absence | undefined {
  const link = selectorLink(service, call.source);
  if (link === undefined || link.state === 'whole')
    return link?.targets[0] && withoutPods(call, service, link.targets[0]);
  const common = { type: 'selector-mismatch', label: 'no pod matches' } as const;
  const written = link.wants.name;
  if (link.state === 'unknown')
    return {
      ...common,
      blames: 'unknown',
      detail: `no simulated pod has ${written}`,
      because: say`no pod has ${strong(written)}, but ${link.why}`,
    };
  const { mistake } = link;
  const toFix = cite(service, mistake.note?.field?.path ?? SELECTOR, written, 'selector');
  const found = { ...common, ...fromMistake(mistake, call.source), toFix };
  const meant = mistake.other && workloadOf(mistake.other);
  return {
    ...found,
    ...(meant === undefined ? { detail: `no pod has ${written}` } : differenceFrom(meant, service, mistake)),
  };
}

/** Compares the Service with the workload that it was meant for. */
function differenceFrom({ object, path, labels }: Workload, service: Service, mistake: Mistake): Partial<Absence> {
  const [key, value] =
    Object.entries(service.spec.selector ?? {}).find(([name, wanted]) => labels[name] !== wanted) ?? [];
  if (key === undefined) {
    const [own, other] = [service, object].map((each) =>
      cite(each, ['metadata', 'namespace'], each.metadata.namespace ?? ''),
    );
    return {
      detail: `the pods are in namespace ${other?.value}, not ${own?.value}`,
      fields: [own, other],
      toFix: undefined,
    };
  }
  const actual = mistake.note?.near?.value ?? 'no labels';
  const ownerHas =
    object.kind === 'Pod' ? `pod ${object.metadata.name} has` : `the pods of ${object.metadata.name} have`;
  return {
    detail: `selects ${key}=${value}, pods have ${actual}`,
    because: say`${kindAndName(service)} selects ${strong(`${key}=${value}`)}, but ${ownerHas} ${strong(actual)}`,
    fields: [
      cite(service, [...SELECTOR, key], value ?? ''),
      cite(object, [...path, 'metadata', 'labels', key], labels[key] ?? 'not set'),
    ],
  };
}

function withoutPods({ source }: FailedCall, service: Service, workload: KubeObject): Absence {
  const title = kindAndName(workload);
  const common = { type: 'no-pods', label: 'no pods', object: workload } as const;
  if (valueAt(workload, ['spec', 'replicas']) === 0)
    return {
      ...common,
      detail: `${title} has replicas: 0`,
      because: say`${kindAndName(service)} has no endpoints, because ${title} is ${strong('scaled to 0')}`,
      fields: [
        cite(workload, ['spec', 'replicas'], 0),
        observed(`${kindAndName(service)} needs`, 'ready pods', '1 or more'),
      ],
      advice: safe('Raise replicas'),
    };
  const { short, repair } = whyOf(source, workload);
  return {
    ...common,
    detail: short?.headline ?? `${title} does not run`,
    because: say`${kindAndName(service)} has ${strong('no running pod')}${short ? `: ${short.headline}` : ''}`,
    advice: repair,
  };
}

function notReady(call: FailedCall, service: Service, pod: Pod): Absence {
  const why = whyOf(call.source, pod);
  const { short, repair, cause } = why;
  const mistake = mistakeBehind(why, call.source.application());
  const index = pod.spec.containers.findIndex(({ name }) => name === cause?.container);
  const { httpGet, tcpSocket } = pod.spec.containers[index]?.readinessProbe ?? {};
  const target = httpGet ?? tcpSocket;
  const isOfProbe = target !== undefined && cause?.field[0] === 'readinessProbe' && cause.name !== 'not-ready';
  const field = ['spec', 'containers', index, 'readinessProbe'];
  const probed = `:${target?.port}${httpGet?.path ?? ''}`;
  const ofProbe = isOfProbe
    ? ([citePod(call, pod, field, probed), observed('The pod has', 'Ready', 'False')] as const)
    : undefined;
  const state = short?.headline ?? podHealth(pod).healthReason;
  return {
    type: 'not-ready',
    object: pod,
    blames: why.verdict === 'broken' || isOfProbe ? 'application' : 'unknown',
    label: 'no ready pod',
    detail: isOfProbe ? `readiness probe fails at ${probed}` : state,
    because: say`${kindAndName(service)} has ${strong('no ready pod')}: ${state}`,
    fields: mistake?.note?.near ? citeMistake(mistake) : ofProbe,
    advice: repair,
  };
}

function missingPortName(call: FailedCall, service: Service, port: ServicePort, pod: Pod): Absence {
  const wanted = String(port.targetPort);
  const names = listed(declaredPorts(pod).flatMap(({ name }) => name ?? [])) || 'no names';
  const suspect = citePort(service, port, 'targetPort');
  const mistakes = call.source.application().mistakesOf(service);
  const mistake = mistakes.find(({ path }) => deepEqual(path, suspect.place?.path));
  return {
    type: 'missing-port-name',
    label: 'no such port name',
    detail: `targetPort is ${wanted}, the pod’s ports have ${names}`,
    because: say`${kindAndName(service)} sends to the port named ${strong(wanted)}, and no container port has that name`,
    fields: [
      suspect,
      citePod(call, pod, declaredPorts(pod)[0]?.path.slice(0, -1) ?? ['spec', 'containers', 0, 'ports'], names),
    ],
    advice: mistake ? adviceOf(mistake, call.source) : safe('Use the name or the number of the container’s port'),
  };
}
