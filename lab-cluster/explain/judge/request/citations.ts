// Cites the fields of manifests for the card of a failed request, without the values of Secrets.
import type { ContainerPort } from '../../../api/core/pod/spec/container.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Advice } from '../../../base/text/repair-harm.ts';
import { type Setting, settingsOf } from '../../../manifests/application/container-settings.ts';
import { allAddressesOf } from '../../../manifests/application/links/address-link.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { brief, say } from '../../request-flow/wording.ts';
import { hasPart, HIDDEN, secretsNear, withoutSecretValues, withoutValuesOf } from '../hidden-secrets.ts';
import type { WhySource } from '../question.ts';
import { mistakeRemedy } from '../remedies.ts';
import type { FailedCall } from './failed-call.ts';
import type { Citation, Reason } from './reason.ts';

export interface Variable extends Setting {
  readonly name: string;
  readonly pod: Pod;
}

export function kindAndName({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

export function cite(object: KubeObject, path: Path, value: string | number, name = fieldName(path)): Citation {
  return { title: kindAndName(object), name, value: String(value), place: { object, path } };
}

/** `path` is that in the pod. The user has written the field in its workload. */
export function citePod({ around }: FailedCall, pod: Pod, path: Path, value: string | number, name?: string): Citation {
  const owner = around.topOwner(pod);
  return cite(owner, [...(workloadOf(owner)?.path ?? []), ...path], value, name);
}

/** For what no manifest says. */
export function observed(title: string, name: string, value: string | number): Citation {
  return { title, name, value: String(value) };
}

/** For a fact that explains the suspect, but is no value that it should equal. */
export function context(title: string, name: string, value: string): Citation {
  return { title, name, value, isContext: true };
}

/** A part of the address that was called, at the setting that has this address, if any. */
export function citeAddress(call: FailedCall, name: string, value: string | number): Citation {
  const { sender, request, around, author } = call;
  const workload = author === 'application' && sender ? workloadOf(sender) : undefined;
  const hosts = [request.asked, request.address, request.via, call.service?.metadata.name];
  const setting = workload && allAddressesOf(workload, around).find(({ host }) => hosts.includes(host))?.setting;
  const shown = name === 'protocol' ? String(value) : shownAddress(call, value);
  const isImplied = name === 'port' && !setting?.text.includes(String(value));
  return sender && setting && !isImplied
    ? citeSetting(call, { ...setting, name, pod: sender }, shown)
    : observed('The request has', name, shown);
}

export function citeSetting(call: FailedCall, { source, pod, path, name }: Variable, value: string): Citation {
  return source === undefined
    ? citePod(call, pod, path, value, name)
    : cite(source.object, ['data', source.key], value, name);
}

export function variablesOf({ around }: Pick<FailedCall, 'around'>, pod: Pod | undefined): readonly Variable[] {
  const workload = pod && workloadOf(pod);
  if (pod === undefined || workload === undefined) return [];
  return workload.containers
    .filter(({ role }) => role !== 'init')
    .flatMap((placed) => [...settingsOf(workload, placed, around).variables])
    .map(([name, setting]) => ({ ...setting, name, pod }));
}

/** For a path, a user or a database. Hides it if a Secret of either end has it, also as a part of a URL. */
export function unlessSecret(call: FailedCall, name: string): string {
  const pods = [...sendersOf(call), call.receiver].filter((pod) => pod !== undefined);
  const variables = pods.flatMap((pod) => variablesOf(call, pod));
  const secrets = variables.filter((variable) => variable.isSecret && !spellsOut(variable, name));
  if (name !== '' && secrets.some(({ text }) => text === name || text.split(/[^\w.-]+/).includes(name))) return HIDDEN;
  return brief(pods.reduce((rest, pod) => withoutSecretValues(rest, pod, call.source), name));
}

/** Whether the manifest has this user or database as plain text, in a URL that takes another part from a Secret. */
function spellsOut({ pod, name }: Variable, part: string): boolean {
  const entries = allContainers(pod.spec).flatMap(({ env = [] }) => env.filter((entry) => entry.name === name));
  const hasPlainPart = (url = ''): boolean =>
    /^[\w+]+:\/\/([^:@/]*)[^/]*(?:\/([^?]*))?/.exec(url)?.slice(1).includes(part) === true;
  return entries.length > 0 && entries.every(({ value }) => hasPlainPart(value));
}

/**
 * For the host or port that a pod has called. One that its manifest spells out is public, even if a Secret has the same
 * word.
 */
export function shownAddress(call: FailedCall, part: string | number): string {
  const text = String(part);
  const workload = call.sender && workloadOf(call.sender);
  const addresses = workload === undefined ? [] : allAddressesOf(workload, call.around);
  const written = addresses.filter(({ host, port }) => host === part || port === part);
  if (written.length > 0 && written.every(({ setting }) => !setting.isSecret)) return brief(text);
  const secrets = sendersOf(call).flatMap((pod) => (pod === undefined ? [] : secretsNear(pod, call.source)));
  return text !== '' && hasPart(secrets, text) ? HIDDEN : brief(withoutValuesOf(secrets, text));
}

/** A proxy passes on the path that it got. */
function sendersOf({ sender, parent }: FailedCall): readonly (Pod | undefined)[] {
  return [sender, ...(parent ? sendersOf(parent) : [])];
}

function fieldName(path: Path): string {
  // The port of an Ingress is in the field port.number.
  const name = String(path.findLast((step) => typeof step === 'string' && step !== 'number'));
  return path.includes('annotations') ? name.replace('nginx.ingress.kubernetes.io/', '') : name;
}

export function citePort(service: Service, port: ServicePort, field: 'port' | 'targetPort' | 'protocol'): Citation {
  return cite(service, ['spec', 'ports', (service.spec.ports ?? []).indexOf(port), field], port[field] ?? '');
}

type DeclaredPort = ContainerPort & { readonly path: Path };

/** The container ports of a pod, each with its path. */
export function declaredPorts({ spec }: Pod): readonly DeclaredPort[] {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).flatMap(({ ports = [] }, container) =>
      ports.map((port, index) => ({ ...port, path: ['spec', list, container, 'ports', index] })),
    ),
  );
}

/** The two rows of its note. */
export function citeMistake({ object, path, note }: Mistake): Reason['fields'] {
  const { wrong, near, field = { object, path } } = note ?? {};
  return [
    wrong && cite(field.object, field.path, wrong.value),
    near && observed('In the cluster', near.label, near.value),
  ];
}

/**
 * The parts of a reason that the model has found already. A request and "why?" then give the same words and the same
 * repair.
 */
export function fromMistake(mistake: Mistake, source: WhySource): Omit<Reason, 'type' | 'station' | 'label'> {
  const { object, state, because } = mistake;
  return {
    blames: 'application',
    object,
    detail: because,
    because: say`${kindAndName(object)} ${state}: ${because}`,
    fields: citeMistake(mistake),
    advice: adviceOf(mistake, source),
  };
}

/** The repair of a mistake, without its edits, which can have the value of a Secret. */
export function adviceOf(mistake: Mistake, source: WhySource): Advice {
  const { edits: _edits, ...advice } = mistake.repair;
  return { ...advice, remedy: advice.remedy ?? mistakeRemedy(mistake, source) };
}

export function mistakeIn(object: KubeObject, name: Mistake['name'], source: WhySource): Mistake | undefined {
  const mistakes = source.application().mistakesOf(object);
  return mistakes.find((each) => each.name === name);
}
