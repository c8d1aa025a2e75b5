// Finds the classes, controllers and Gateways that the routes of an application need.
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { ingressNeeds } from './ingress-needs.ts';
import type { Need, StandIn, StandInManifest } from './need-types.ts';
import { type Absent, replacedField, type Survey, textsAt } from './survey.ts';

const OWN_CONTROLLER = 'kubelab.example/gateway-controller';
const GATEWAY_VERSION = `${GATEWAY_GROUP}/v1`;
const BY_OWN: StandIn = { behaviour: "that kubelab's own controller serves", addOn: 'gatewayController' };

export function routeNeeds(survey: Survey): readonly Need[] {
  const balanced = survey.around
    .ofKind('Service')
    .filter((service) => textsAt(service, 'spec.loadBalancerClass').length > 0);
  const fixed = survey.around
    .ofKind('Service')
    .filter((service) => /^(?!10\.96\.)\d/.test(textsAt(service, 'spec.clusterIP')[0] ?? ''));
  return [
    ...fixed.map((service) =>
      withRemoved(replacedField('cluster IP', service, ['spec', 'clusterIP'], undefined), 'clusterIPs'),
    ),
    ...ingressNeeds(survey),
    ...gatewayNeeds(survey),
    ...balanced.map((service) =>
      replacedField('load balancer class', service, ['spec', 'loadBalancerClass'], undefined),
    ),
  ];
}

/** Also removes a field of the spec that fits only the original. */
function withRemoved(need: Need, field: string): Need {
  return {
    ...need,
    neededBy: need.neededBy.map((use) => ({
      ...use,
      edits: [...(use.edits ?? []), { op: 'remove', path: ['spec', field] }],
    })),
  };
}

/** The settings of a Gateway that only its real controller understands. */
function settingNeeds(gateway: KubeObject): readonly Need[] {
  const need = (kind: string, names: string, path: readonly string[]): readonly Need[] =>
    textsAt(gateway, names).map((name) => ({ ...replacedField(kind, gateway, ['spec', ...path], undefined), name }));
  return [
    ...need('gateway parameters', 'spec.infrastructure.parametersRef.name', ['infrastructure', 'parametersRef']),
    ...need('gateway address', 'spec.addresses.*.value', ['addresses']),
  ];
}

function runs({ workloads }: Survey, image: string): boolean {
  return workloads.some(({ spec }) => spec.containers.some((container) => container.image?.includes(image)));
}

function gatewayNeeds(survey: Survey): readonly Need[] {
  const unserved = runs(survey, 'kubelab/gateway-controller') ? [] : survey.around.ofKind('GatewayClass');
  return [
    ...unserved.map((object) =>
      withRemoved(
        replacedField('gateway controller', object, ['spec', 'controllerName'], OWN_CONTROLLER, BY_OWN),
        'parametersRef',
      ),
    ),
    ...survey.around.ofKind('Gateway').flatMap(settingNeeds),
    ...survey
      .absent('GatewayClass')
      .map((each) => ({ ...each, standIn: { ...BY_OWN, manifests: [gatewayClass(each.name)] } })),
    ...survey.absent('Gateway').map((each) => ({ ...each, standIn: { ...BY_OWN, manifests: [gatewayFor(each)] } })),
  ];
}

function gatewayClass(name: string): StandInManifest {
  return {
    apiVersion: GATEWAY_VERSION,
    kind: 'GatewayClass',
    metadata: { name },
    spec: { controllerName: OWN_CONTROLLER },
  };
}

/** It has each listener that a route names. Simplified: all speak plain HTTP. */
function gatewayFor({ kind, namespace, name, neededBy }: Absent): StandInManifest {
  const ports = new Map<string, number>();
  for (const { object, path } of neededBy) {
    const { sectionName, port } = valueAt(object, path.slice(0, -1)) as {
      readonly sectionName?: string;
      readonly port?: number;
    };
    const taken = [...ports.values()];
    if (sectionName === undefined && taken.includes(port ?? 80)) continue;
    const listener = sectionName ?? `port-${port ?? 80}`;
    ports.set(listener, port ?? ports.get(listener) ?? (taken.includes(80) ? 8080 + ports.size : 80));
  }
  const allowedRoutes = { namespaces: { from: 'All' } };
  const listeners = [...ports].map(([listener, port]) => ({ name: listener, port, protocol: 'HTTP', allowedRoutes }));
  return {
    apiVersion: GATEWAY_VERSION,
    kind,
    metadata: { name, namespace },
    spec: { gatewayClassName: 'kubelab', listeners },
  };
}
