// Checks that a ReferenceGrant allows a reference of the Gateway API into another namespace.
import { GATEWAY_GROUP, type ReferenceGrant } from '../../../api/gateway/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import type { Finding, Link } from '../model-types.ts';
import { brokenLink, unknownLink, wholeLink } from '../named-link.ts';
import { grouped, type Surroundings } from '../surroundings.ts';

export const routeKinds = ['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'];

const causes = defineWording({
  grantMissing: (evidence: { namespace: string; from: KubeObject; own: string; kind: string; name: string }) => {
    const { namespace, from, own, kind, name } = evidence;
    return {
      because: `no ReferenceGrant in the namespace ${namespace} lets ${from.kind}s of ${own} use the ${kind} ${name}`,
      repair: safe(`Create a ReferenceGrant in the namespace of the ${kind}`),
    };
  },
});

/** The link to the grant that `link` needs. None within a namespace. */
export function grantLinks(
  { from, path, wants, targets }: Link,
  state: Finding['state'],
  around: Surroundings,
): readonly Link[] {
  const own = from.metadata.namespace;
  const { kind, namespace, name } = wants;
  if (namespace === undefined || own === undefined || namespace === own) return [];
  const need = {
    from,
    path: [...path.slice(0, -1), 'namespace'],
    role: 'needs',
    wants: { kind: 'ReferenceGrant', namespace, name: '' },
  } as const;
  const index = around.index(grantsByUse);
  const grants = [namespace, undefined].flatMap((space) =>
    [name, ''].flatMap((allowed) => index.get([space, from.kind, own, kind, allowed].join('/')) ?? []),
  );
  if (grants.length > 0) return [wholeLink(need, grants)];
  const isFiles = around.scope === 'files';
  // The grant belongs to the other namespace, so the files lack it only if they describe that namespace.
  if (isFiles && targets.length === 0)
    return [unknownLink(need, `the ReferenceGrants of the namespace ${namespace} are not in these files`)];
  return [
    brokenLink(need, {
      name: 'missing-reference-grant',
      outcome: isFiles ? 'may-fail' : 'fails',
      state,
      ...causes.grantMissing({ namespace, from, own, kind, name }),
    }),
  ];
}

function grantsByUse(around: Surroundings): ReadonlyMap<string, readonly ReferenceGrant[]> {
  return grouped(around.ofKind<ReferenceGrant>('ReferenceGrant'), ({ metadata, spec }) => {
    const users = (spec?.from ?? []).filter(({ group }) => group === GATEWAY_GROUP);
    const used = (spec?.to ?? []).filter(({ group }) => !group);
    return users.flatMap((from) =>
      used.map((to) => [metadata.namespace, from.kind, from.namespace, to.kind, to.name].join('/')),
    );
  });
}
