// Summarises nodes, namespaces, classes, devices and the extensions of the API server.
import type { Configuration } from '../../../api/admissionregistration/webhooks.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import { allocatedDevices, type ResourceClaim } from '../../../api/resource/types.ts';
import type { PriorityClass } from '../../../api/scheduling/priority-class/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { podsOnNode } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { named, type Summary, titles, usedBy } from './summary.ts';
import { ownersOf } from './users.ts';

const MAIN_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'Job',
  'Pod',
  'Service',
  'PersistentVolumeClaim',
  'Secret',
];

export const clusterSummaries = {
  RuntimeClass: classSummary(['handler'], 'Pod', 'runtimeClassName'),
  IngressClass: classSummary(['spec', 'controller'], 'Ingress', 'ingressClassName'),
  GatewayClass: classSummary(['spec', 'controllerName'], 'Gateway', 'gatewayClassName'),
  MutatingWebhookConfiguration: webhooksSummary,
  ValidatingWebhookConfiguration: webhooksSummary,
  MutatingAdmissionPolicy: admissionPolicySummary,
  ValidatingAdmissionPolicy: admissionPolicySummary,
  MutatingAdmissionPolicyBinding: admissionBindingSummary,
  ValidatingAdmissionPolicyBinding: admissionBindingSummary,
  Node({ metadata, spec }: KubeNode, source: WhySource): Summary {
    const binding = (spec.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule');
    const taints = binding.map(({ key, value, effect }) => `${value ? `${key}=${value}` : key}:${effect}`);
    const takers = taints.length === 0 ? '' : `, and takes new ones only if they tolerate ${listed(taints)}`;
    const active = podsOnNode(source, metadata.name).filter((pod) => !isPodTerminal(pod));
    return { state: `has ${counted(active.length, 'active pod')}${takers}` };
  },
  Namespace({ metadata: { name, labels } }: KubeObject, source: WhySource): Summary {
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
  },
  PriorityClass(own: PriorityClass, source: WhySource): Summary {
    return {
      state: `gives pods the priority ${own.value ?? 0}, and ${usedBy(naming(own, 'Pod', 'priorityClassName', source), 'pod')}`,
      facts: [
        own.globalDefault === true && 'New pods that name no class get it. Existing pods keep their priority',
        own.preemptionPolicy === 'Never'
          ? 'Its pods never preempt others'
          : 'If no node has room, its pods can preempt those of a lower priority',
      ],
    };
  },
  ResourceClaim(claim: ResourceClaim): Summary {
    const devices = allocatedDevices(claim).map(({ device }) => device);
    const pods = (claim.status.reservedFor ?? []).map(({ name }) => name);
    return { state: `has ${named('device', devices)}, and is reserved for ${named('pod', pods)}` };
  },
  ResourceSlice(slice: KubeObject): Summary {
    const devices = (valueAt(slice, ['spec', 'devices']) ?? []) as readonly unknown[];
    return { state: `lists ${counted(devices.length, 'device')} of the driver ${specText(slice, 'driver')}` };
  },
  CustomResourceDefinition(definition: KubeObject, source: WhySource): Summary {
    const { length } = source.list(definition.metadata.name);
    return {
      state: `adds the kind ${specText(definition, 'names', 'kind')}, of which the cluster has ${counted(length, 'object')}`,
    };
  },
  Lease(lease: KubeObject): Summary {
    const holder = specText(lease, 'holderIdentity');
    return { state: holder === '' ? 'has no holder' : `was last taken by ${holder}` };
  },
  CertificateSigningRequest(request: KubeObject): Summary {
    return { state: `has a certificate from ${specText(request, 'signerName') || 'its signer'} in status.certificate` };
  },
};

/** For a class whose `path` names a program, and which objects of `kind` choose in a `field` of their spec. */
function classSummary(
  path: readonly string[],
  kind: string,
  field: string,
): (own: KubeObject, source: WhySource) => Summary {
  return (own, source) => ({
    state: `stands for ${String(valueAt(own, path))}, and ${usedBy(naming(own, kind, field, source), kind)}`,
  });
}

function webhooksSummary({ webhooks: hooks = [] }: Configuration): Summary {
  const resources = new Set(hooks.flatMap(({ rules = [] }) => rules.flatMap((rule) => rule.resources ?? [])));
  return {
    state: `has ${counted(hooks.length, 'webhook')} for ${resources.has('*') ? 'all resources of its API groups' : named('resource', [...resources])}`,
    facts: hooks.map(
      ({ name, failurePolicy }) =>
        `If ${name} does not answer, a request ${failurePolicy === 'Ignore' ? 'passes' : 'is rejected'}`,
    ),
  };
}

function admissionPolicySummary(policy: KubeObject, source: WhySource): Summary {
  const bindings = source
    .list(`${policy.kind.toLowerCase()}bindings`)
    .filter((each) => specText(each, 'policyName') === policy.metadata.name);
  if (bindings.length === 0) return { state: 'has no effect, because no binding names it' };
  return {
    state: `is applied by ${titles(bindings)}`,
    facts: ['It sees only new requests. Existing objects stay as they are'],
  };
}

function admissionBindingSummary(binding: KubeObject): Summary {
  const actions = valueAt(binding, ['spec', 'validationActions']) as readonly string[] | undefined;
  return {
    state: `names the policy ${specText(binding, 'policyName')}${actions ? `, with ${named('action', actions)}` : ''}`,
    facts: [actions?.includes('Deny') === false && 'Without the action Deny, it rejects nothing'],
  };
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
