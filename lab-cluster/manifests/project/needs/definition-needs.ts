// Finds the custom kinds that the files use and do not define.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import { definitionOfKind, isClusterScoped } from '../../../api/known/projects.ts';
import { isServedGroup, kindOf } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { likenessOf } from '../../application/near-miss.ts';
import { grouped, type Surroundings } from '../../application/surroundings.ts';
import { usualApiVersion } from '../../../clients/kubectl/resources.ts';
import type { Need } from './need-types.ts';
import { type Survey, textsAt } from './survey.ts';

const DEFINITION = 'CustomResourceDefinition';
const OPERATOR_SETTINGS = ['Issuer.cert-manager.io', 'SecretStore.external-secrets.io'].flatMap((type) => [
  type,
  `Cluster${type}`,
]);
const SIMULATED_GATEWAY_KINDS = ['GatewayClass', 'Gateway', 'HTTPRoute', 'ReferenceGrant'];

export function definitionNeeds({ around }: Survey): readonly Need[] {
  const custom = around.objects.filter(({ apiVersion }) => !isServedGroup(groupOf(apiVersion)));
  return [...grouped(custom, (object) => [typeOf(object)]).values()].flatMap((objects): readonly Need[] => {
    const first = objects[0] as KubeObject;
    if (around.index(ownDefinitions).has(typeOf(first)) || isMistyped(first, around)) return [];
    const [group, { kind }] = [groupOf(first.apiVersion), first];
    const versions = new Set(objects.map(({ apiVersion }) => apiVersion.slice(group.length + 1)));
    // The checks of the files know the schemas. The real operator may be newer, so the cluster must not reject a field.
    const { apiVersion, metadata, spec } = definitionOfKind(group, kind, [...versions]);
    const { name } = metadata;
    const need = { kind: DEFINITION, name, neededBy: objects.map((object) => ({ object, path: ['kind'] })) };
    if (group === GATEWAY_GROUP && SIMULATED_GATEWAY_KINDS.includes(kind))
      return [{ ...need, standIn: { addOn: 'gatewayKinds' } }];
    const manifests = [{ apiVersion, kind: DEFINITION, metadata, spec }];
    return [{ ...need, standIn: { behaviour: 'that accepts any field', manifests } }];
  });
}

/** No simulated operator reads them, so nothing has to stand in. */
export function operatorSettingNeeds(survey: Survey): readonly Need[] {
  return OPERATOR_SETTINGS.flatMap((type) =>
    survey.absent(type).map((absent) => ({ ...absent, kind: type.replace(/\..*/, ''), standIn: {} })),
  );
}

/** Simplified: without a definition, the name of a custom kind decides. */
export function isClusterWide(object: KubeObject, around: Surroundings): boolean {
  const builtIn = kindOf(object.apiVersion, object.kind);
  if (builtIn !== undefined) return !builtIn.namespaced;
  const [scope] = textsAt(around.index(ownDefinitions).get(typeOf(object)), '*.spec.scope');
  return scope === undefined ? isClusterScoped(groupOf(object.apiVersion), object.kind) : scope === 'Cluster';
}

function typeOf({ apiVersion, kind }: KubeObject): string {
  return `${kind}.${groupOf(apiVersion)}`;
}

function ownDefinitions(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(around.ofKind(DEFINITION), (each) => [
    `${textsAt(each, 'spec.names.kind')[0]}.${textsAt(each, 'spec.group')[0]}`,
  ]);
}

function isMistyped(object: KubeObject, around: Surroundings): boolean {
  const builtIn = typeOf({ ...object, apiVersion: usualApiVersion(object.kind) ?? object.apiVersion });
  return [builtIn, ...around.index(ownDefinitions).keys()].some((type) => likenessOf(typeOf(object), type) === 'typo');
}
