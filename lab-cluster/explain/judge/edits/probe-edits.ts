// The edits for a probe that fails, from what the kubelet has reported and from the ports that the container has open.
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import { PROBES } from '../../../manifests/application/hazards/reading/command-lines.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import { waitForStart } from '../../../manifests/application/shared-repairs.ts';
import type { PlacedContainer } from '../../../manifests/application/workload.ts';
import { portOf, probeFaultIn } from '../causes/probe-errors.ts';
import type { FailingPod } from './edit-types.ts';

const PATIENT_TIMEOUT_SECONDS = 10;

/** The container's other probes get the same edit if they ask in the same way. */
export function probeEdits(failing: FailingPod, { container, path }: PlacedContainer): readonly FieldEdit[] {
  const kind = PROBES.find((each) => each === failing.cause.field[0]);
  const probe = kind && container[kind];
  if (kind === undefined || probe === undefined) return [];
  const edits = actionEdits(failing, container, probe);
  const alike = PROBES.filter((each) => deepEqual(actionOf(container[each]), actionOf(probe)));
  if (edits.length > 0)
    return alike.flatMap((each) => edits.map((edit) => ({ ...edit, path: [...path, each, ...edit.path] })));
  const isTooEarly = kind !== 'readinessProbe' && probeFaultIn(failing.cause.evidence.join('\n')) === 'refused';
  if (!isTooEarly) return [];
  return waitForStart(probe, [...path, kind]).edits;
}

function actionOf(probe: Probe | undefined): unknown {
  return probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc ?? probe?.exec;
}

/** A container in its back-off has no open ports, and a script may serve on other ports than its image does. */
function openPorts({ pod, source }: FailingPod, container: Container): readonly number[] {
  const listening = source.listening(pod)?.open ?? [];
  if (listening.length > 0) return listening;
  const image =
    (container.command ?? container.args) === undefined
      ? definitionOf(container, source.application().around)
      : undefined;
  return image?.ports ?? container.ports?.map(({ containerPort }) => containerPort) ?? [];
}

function hasStartPage({ source }: FailingPod, container: Container): boolean {
  const image = definitionOf(container, source.application().around);
  return image?.protocol === 'http' && !image.hasAssumedPages && container.command === undefined;
}

/** Their paths begin at the probe. */
function actionEdits(failing: FailingPod, container: Container, probe: Probe): readonly FieldEdit[] {
  const { cause } = failing;
  const action = (['httpGet', 'tcpSocket', 'grpc'] as const).find((each) => probe[each] !== undefined) ?? 'exec';
  const open = openPorts(failing, container);
  const port = portOf(probe, container);
  const set = (path: Path, value: unknown): FieldEdit => ({ op: 'set', path, value });
  const connectTo = (to: number | undefined): readonly FieldEdit[] =>
    to === undefined ? [] : [set(['tcpSocket'], { port: to }), { op: 'remove', path: [action] }];
  switch (probeFaultIn(cause.evidence.join('\n'))) {
    case 'no-page':
      return hasStartPage(failing, container) && probe.httpGet?.path !== '/'
        ? [set(['httpGet', 'path'], '/')]
        : connectTo(port);
    case 'denied':
      return connectTo(port);
    case 'no-tls':
      return [{ op: 'remove', path: ['httpGet', 'scheme'] }];
    case 'slow-command':
      return (probe.timeoutSeconds ?? 1) < PATIENT_TIMEOUT_SECONDS
        ? [set(['timeoutSeconds'], PATIENT_TIMEOUT_SECONDS)]
        : [];
    case 'refused':
      return port === undefined || open.length === 0 || open.includes(port) ? [] : [set([action, 'port'], open[0])];
    case 'unavailable':
    case undefined:
      return action === 'exec' ? connectTo(open[0]) : [];
  }
}
