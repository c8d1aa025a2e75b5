// The permissions that a write of a ResourceClaim needs beyond the request's own. Models
// pkg/registry/resource/utils.go.
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { resourceClaimTemplates } from '../../../api/resource/resource-claim-template/kind.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import {
  ADMIN_ACCESS_LABEL,
  allocatedDevices,
  type ResourceClaim,
  type ResourceClaimSpec,
} from '../../../api/resource/types.ts';
import { type FieldError, forbidden } from '../../../api/shared/errors/field-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type AdmissionEnv, type AdmissionRequest, isAbout } from '../admission/plugin.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Access } from './access.ts';
import { forbiddenFor } from './authorize.ts';

export function deviceAccessErrors(request: AdmissionRequest, env: AdmissionEnv, verb: string): readonly FieldError[] {
  const admin = (list: string, index: number): readonly FieldError[] => {
    if (
      index < 0 ||
      env.cache.get(namespaces, registryKey(namespaces, undefined, request.namespace ?? ''))?.metadata.labels?.[
        ADMIN_ACCESS_LABEL
      ] === 'true'
    )
      return [];
    return [
      forbidden(
        `${list}[${index}].adminAccess`,
        `admin access to devices requires the \`${ADMIN_ACCESS_LABEL}: true\` label on the containing namespace`,
      ),
    ];
  };
  const ofSpec = ({ devices }: ResourceClaimSpec): readonly FieldError[] =>
    admin(
      'spec.devices.requests',
      (devices.requests ?? []).findIndex(({ exactly }) => exactly?.adminAccess),
    );
  if (request.operation === 'CREATE' && isAbout(request, resourceClaimTemplates))
    return ofSpec(request.object.spec.spec);
  if (!isAbout(request, resourceClaims)) return [];
  const { object, oldObject } = request;
  if (oldObject === undefined) return ofSpec(object.spec);
  const firstAdmin = (claim: ResourceClaim): number =>
    allocatedDevices(claim).findIndex(({ adminAccess }) => adminAccess);
  return [
    ...(firstAdmin(oldObject) < 0 ? admin('status.allocation.devices.results', firstAdmin(object)) : []),
    ...(env.release.has('DRAResourceClaimGranularStatusAuthorization')
      ? statusAccessErrors(request, oldObject, env, verb)
      : []),
  ];
}

function* statusAccessErrors(
  { user, namespace = '', object: { status } }: AdmissionRequest<ResourceClaim>,
  { status: old }: ResourceClaim,
  env: AdmissionEnv,
  verb: string,
): Iterable<FieldError> {
  const refusal = (part: Pick<Access, 'verb' | 'subresource' | 'namespace' | 'name'>): string | undefined => {
    const access = {
      user,
      isResource: true,
      group: resourceClaims.group,
      resource: 'resourceclaims',
      path: '',
      fieldSelector: '',
      ...part,
    };
    return env.authorizers.authorize(access).decision === 'allow' ? undefined : forbiddenFor(access, '').message;
  };
  const isRebound = !deepEqual([status.allocation, status.reservedFor], [old.allocation, old.reservedFor]);
  const why = isRebound ? refusal({ verb, subresource: 'binding', namespace: '', name: '' }) : undefined;
  if (why !== undefined)
    yield forbidden(
      'status.allocation',
      `changing status.allocation or status.reservedFor requires resource="resourceclaims/binding", verb="${verb}" permission: ${why}`,
    );
  if (status.allocation === undefined) return;
  const ownNode = {
    key: 'metadata.name',
    operator: 'In',
    values: user.extra?.['authentication.kubernetes.io/node-name'],
  };
  const isOnNode = deepEqual(status.allocation.nodeSelector?.nodeSelectorTerms, [{ matchFields: [ownNode] }]);
  const verbs = [...(isOnNode ? [`associated-node:${verb}`] : []), `arbitrary-node:${verb}`];
  const both = [...(status.devices ?? []), ...(old.devices ?? [])];
  const changed = both.filter(
    (device) => ![status, old].every(({ devices }) => devices?.some((other) => deepEqual(device, other))),
  );
  for (const name of new Set(changed.map(({ driver }) => driver).sort())) {
    const refusals = verbs.map((each) => refusal({ verb: each, subresource: 'driver', namespace, name }));
    if (!refusals.includes(undefined))
      yield forbidden(
        'status.devices',
        `changing status.devices requires resource="resourceclaims/driver", verb="[${verbs.join(' ')}]" permission: ${refusals[0]}`,
      );
  }
}
