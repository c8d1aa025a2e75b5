// Summarises nodes, namespaces, classes, devices and the extensions of the API server.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { allocatedDevices, type ResourceClaim } from '../../../api/resource/types.ts';
import type { PriorityClass } from '../../../api/scheduling/priority-class/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { named, type Summary, titles, usedBy } from './summary.ts';
import { ownersOf } from './users.ts';
import { createListIndex } from '../list-index.ts';
import type { WhySource } from '../question.ts';

const onNode = createListIndex<Pod>((pod) => (isPodTerminal(pod) ? undefined : pod.spec.nodeName));
const MAIN_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'Pod', 'Service', 'PersistentVolumeClaim', 'Secret'];

interface Webhook {
  readonly name: string;
  readonly failurePolicy?: string;
  readonly rules?: readonly { readonly resources?: readonly string[] }[];
}

export function nodeSummary({ metadata, spec }: KubeNode, source: WhySource): Summary {
  const taints = (spec.taints ?? []).flatMap(({ key, value, effect }) =>
    effect === 'PreferNoSchedule' ? [] : `${key}${value ? `=${value}` : ''}:${effect}`,
  );
  const takers = taints.length === 0 ? '' : `, and takes new ones only if they tolerate ${listed(taints)}`;
  return { state: `has ${counted(onNode(source.list('pods'), metadata.name).length, 'active pod')}${takers}` };
}

export function namespaceSummary({ metadata: { name, labels } }: KubeObject, source: WhySource): Summary {
  const contents = MAIN_KINDS.flatMap((kind) => {
    const { length } = source.list(`${kind.toLowerCase()}s`, name);
    return length === 0 ? [] : counted(length, kind);
  });
  const rules = ['resourcequotas', 'limitranges', 'networkpolicies'].flatMap((plural) => source.list(plural, name));
  const level = labels?.['pod-security.kubernetes.io/enforce'];
  return {
    state: `has ${listed(contents, MAIN_KINDS.length) || 'no workloads or Services'}`,
    facts: [
      rules.length > 0 && `It is governed by ${titles(rules)}`,
      level && `New pods must meet the Pod Security Standard ${level}. Existing pods stay`,
    ],
  };
}

export function prioritySummary(own: PriorityClass, source: WhySource): Summary {
  return {
    state: `gives pods the priority ${own.value ?? 0}, and ${usedBy(naming(own, 'Pod', 'priorityClassName', source), 'pod')}`,
    facts: [
      own.globalDefault === true && 'New pods that name no class get it. Existing pods keep their priority',
      own.preemptionPolicy === 'Never'
        ? 'Its pods never preempt others'
        : 'If no node has room, its pods can preempt those of a lower priority',
    ],
  };
}

/** For a class whose `path` names a program, and which objects of `kind` choose in a `field` of their spec. */
export function classSummary(path: readonly string[], kind: string, field: string): (own: KubeObject, source: WhySource) => Summary {
  return (own, source) => ({ state: `stands for ${String(valueAt(own, path))}, and ${usedBy(naming(own, kind, field, source), kind)}` });
}

export function deviceClaimSummary(claim: ResourceClaim): Summary {
  const devices = allocatedDevices(claim).map(({ device }) => device);
  const pods = (claim.status.reservedFor ?? []).map(({ name }) => name);
  return { state: `has ${named('device', devices)}, and is reserved for ${named('pod', pods)}` };
}

export function deviceSliceSummary(slice: KubeObject): Summary {
  const devices = (valueAt(slice, ['spec', 'devices']) ?? []) as readonly unknown[];
  return { state: `lists ${counted(devices.length, 'device')} of the driver ${specText(slice, 'driver')}` };
}

export function definitionSummary(definition: KubeObject, source: WhySource): Summary {
  const { length } = source.list(definition.metadata.name);
  return { state: `adds the kind ${specText(definition, 'names', 'kind')}, of which the cluster has ${counted(length, 'object')}` };
}

export function webhooksSummary(configuration: KubeObject): Summary {
  const hooks = (valueAt(configuration, ['webhooks']) ?? []) as readonly Webhook[];
  const resources = new Set(hooks.flatMap(({ rules = [] }) => rules.flatMap((rule) => rule.resources ?? [])));
  return {
    state: `has ${counted(hooks.length, 'webhook')} for ${resources.has('*') ? 'all resources of its API groups' : named('resource', [...resources])}`,
    facts: hooks.map(
      ({ name, failurePolicy }) => `If ${name} does not answer, a request ${failurePolicy === 'Ignore' ? 'passes' : 'is rejected'}`,
    ),
  };
}

export function admissionPolicySummary(policy: KubeObject, source: WhySource): Summary {
  const bindings = source
    .list(`${policy.kind.toLowerCase()}bindings`)
    .filter((each) => specText(each, 'policyName') === policy.metadata.name);
  if (bindings.length === 0) return { state: 'has no effect, because no binding names it' };
  return { state: `is applied by ${titles(bindings)}`, facts: ['It sees only new requests. Existing objects stay as they are'] };
}

export function admissionBindingSummary(binding: KubeObject): Summary {
  const actions = valueAt(binding, ['spec', 'validationActions']) as readonly string[] | undefined;
  return {
    state: `names the policy ${specText(binding, 'policyName')}${actions ? `, with ${named('action', actions)}` : ''}`,
    facts: [actions?.includes('Deny') === false && 'Without the action Deny, it rejects nothing'],
  };
}

export function leaseSummary(lease: KubeObject): Summary {
  const holder = specText(lease, 'holderIdentity');
  return { state: holder === '' ? 'has no holder' : `was last taken by ${holder}` };
}

export function signingRequestSummary(request: KubeObject): Summary {
  return { state: `has a certificate from ${specText(request, 'signerName') || 'its signer'} in status.certificate` };
}

function naming({ metadata }: KubeObject, kind: string, field: string, source: WhySource): readonly KubeObject[] {
  const all = source.application().around.ofKind(kind);
  return ownersOf(
    all.filter((each) => specText(each, field) === metadata.name),
    source,
  );
}

function specText(object: KubeObject, ...path: readonly string[]): string {
  const value = valueAt(object, ['spec', ...path]);
  return typeof value === 'string' ? value : '';
}
