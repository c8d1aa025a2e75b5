// An object that no simulated operator or controller acts on is only stored, so the simulation cannot say whether it
// works.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { kindOf } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ComponentName, ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { mentions } from '../../../components/node/images/mentions.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { installedPrograms, placeholderFor, asPlaceholder } from './installed-programs.ts';
import { clusterAssumptions, ONLY_STORED } from './wording/cluster.ts';

/** The custom kinds that a component of the simulation reads. */
const OF_COMPONENTS: Readonly<Record<string, ComponentName>> = { 'metallb.io': 'metallb-controller' };
/** `why` itself says when these lack their controller. */
const GATEWAY_KINDS = /^(?:GatewayClass|Gateway|HTTPRoute|ReferenceGrant)$/;

export const unsimulatedOperator = defineRule<Assumption>({
  find(object, around) {
    const { apiVersion, kind, metadata } = object;
    const base = { name: 'only-stored', about: 'operator', object, path: ['kind'] } as const;
    if (kindOf(apiVersion, kind) !== undefined) {
      const isOfSystem = metadata.annotations?.['apf.kubernetes.io/autoupdate-spec'] !== undefined;
      return isOfSystem || ONLY_STORED[kind] === undefined
        ? []
        : [{ ...base, ...clusterAssumptions.storedKind({ kind }) }];
    }
    if (isActedOn(object, around)) return [];
    const placeholder = placeholderFor(groupOf(apiVersion), around);
    return [
      { ...base, ...clusterAssumptions.noOperator({ kind, placeholder: placeholder && asPlaceholder(placeholder) }) },
    ];
  },
});

function isActedOn({ apiVersion, kind, metadata }: KubeObject, around: Surroundings): boolean {
  const group = groupOf(apiVersion);
  if (group === 'gateway.networking.k8s.io') return GATEWAY_KINDS.test(kind);
  // The user's own controller may run in a shell script, or outside the cluster.
  if (metadata.managedFields?.some(({ subresource }) => subresource === 'status') === true) return true;
  const knows = (image: ImageDefinition): boolean =>
    (image.component !== undefined && image.component === OF_COMPONENTS[group]) ||
    (image.operator !== undefined && mentions(image, group) && mentions(image, kind));
  return around.index(installedPrograms).some(({ image }) => knows(image)) || around.index(ownerUids).has(metadata.uid);
}

function ownerUids({ objects }: Surroundings): ReadonlySet<string> {
  return new Set(objects.flatMap(({ metadata }) => (metadata.ownerReferences ?? []).map(({ uid }) => uid)));
}
