// Words the note of an observed cause in the Application picture: a short title, and the value to look at.
import { printedStatus } from '../../api/core/pod/printed-status.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import type { Failure } from '../../manifests/application/diagram/problems.ts';
import type { Cause } from '../judge/cause.ts';
import { crashLine } from '../judge/facts/pods/container-end.ts';
import type { WhySource } from '../judge/question.ts';
import { quoted } from '../judge/words.ts';

const TITLES: Readonly<Partial<Record<ObservedName, string>>> = {
  'container-not-started': 'The container cannot start.',
  'gateway-invalid': 'The Gateway is not programmed.',
  'image-not-pulled': 'The image cannot be pulled.',
  'init-container-waits': 'The pod is still waiting.',
  'login-refused': 'The database refuses its login.',
  'mount-hides-page': 'A mount hides the page.',
  'no-load-balancer': 'The load balancer has no address.',
  'no-node': 'No node fits the pod.',
  'out-of-memory': 'The container runs out of memory.',
  'pods-refused': 'The pods are rejected.',
  'probe-fails': 'The probe fails.',
  'probe-mismatch': 'The probe fails.',
  'route-rejected': 'The Gateway refuses this route.',
  'unknown-database': 'Its database does not exist.',
  unschedulable: 'No node fits the pod.',
};

/** `state` is the title of a cause without its own. */
export function failureNote(cause: Cause, state: string, source: WhySource): Failure['note'] {
  const title = TITLES[cause.name] ?? `It ${state}.`;
  const [pod] = cause.object.kind === 'Pod' ? source.application().around.named<Pod>(cause.object) : [];
  if (pod === undefined) return { title };
  const ended = cause.name in TITLES ? undefined : endNote(cause, pod, source);
  return ended ?? { title, wrong: wrongValue(cause, pod) ?? { label: 'Status', value: printedStatus(pod) } };
}

function wrongValue({ name, container, field: [field, index] }: Cause, { spec }: Pod): Failure['note']['wrong'] {
  const found = [...spec.containers, ...(spec.initContainers ?? [])].find((each) => each.name === container);
  const row = (label: string, value: string | number | undefined) =>
    value === undefined ? undefined : { label, value: String(value) };
  if (name === 'image-not-pulled') return row('Image', found?.image);
  if (name === 'out-of-memory') return row('Limit', found?.resources?.limits?.['memory']);
  if (name === 'mount-hides-page') return row('mountPath', found?.volumeMounts?.[Number(index)]?.mountPath);
  if (name === 'login-refused' || name === 'unknown-database')
    return row('Variable', found?.env?.[Number(index)]?.name);
  const probe =
    field === 'readinessProbe' || field === 'livenessProbe' || field === 'startupProbe' ? found?.[field] : undefined;
  return row('Path', probe?.httpGet?.path) ?? row('Port', probe?.tcpSocket?.port);
}

function endNote({ container }: Cause, pod: Pod, source: WhySource): Failure['note'] | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const status = [...initContainerStatuses, ...containerStatuses].find(({ name }) => name === container);
  const end = status?.state?.terminated ?? status?.lastState?.terminated;
  if (status === undefined || end === undefined || end.reason === 'StartError') return undefined;
  const wrong = { label: 'Exit code', value: String(end.exitCode) };
  const ends = status.restartCount + (status.state?.running === undefined ? 1 : 0);
  if (end.exitCode === 0)
    return { title: ends > 1 ? 'The container keeps exiting.' : 'The container exited once.', wrong };
  const said = crashLine(pod, status.name, end, source);
  return { title: 'The container crashes.', wrong, ...(said !== '' && { log: quoted(said) }) };
}
