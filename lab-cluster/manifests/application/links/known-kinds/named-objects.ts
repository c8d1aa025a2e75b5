// Links the objects of common custom kinds to what they name. Issuers, stores and sources usually belong to the
// cluster, and operators do not run here. So an absent object is a mistake only if another one was clearly meant, also
// in a cluster.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import type { MistakeName } from '../../../../base/causes/catalogue.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { stringAt } from '../../../../clients/kubectl/values.ts';
import { defineWording } from '../../finding.ts';
import { isUnreadable, lookUp } from '../../look-up.ts';
import type { Link } from '../../model-types.ts';
import { brokenLink, namedLink, type Need, replacement, unknownLink } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { withServicePort } from '../service-port-fault.ts';
import { kindsNamedAt, kindsWithNameFields, namePathsOf, plainKind } from './name-fields.ts';

const causes = defineWording({
  doesNotWork: () => ({ state: 'does not work' }),
  otherKind: ({ need, kind }: { need: Need; kind: string }) => ({
    because: `${plainKind(need.wants.kind)} ${need.wants.name} does not exist; ${kind} ${need.wants.name} exists`,
    repair: replacement({ path: [...need.path.slice(0, -1), 'kind'] }, kind, safe(`Set kind to ${kind}`)),
  }),
});

const EFFECT = { outcome: 'fails', ...causes.doesNotWork() } as const;
const MISTAKES: Readonly<Record<string, MistakeName>> = {
  Service: 'missing-service',
  Secret: 'missing-secret',
  ConfigMap: 'missing-config-map',
};
/**
 * Istio also takes `namespace/name` and the full name of a Service. Variables and Traefik's `name@provider` name no
 * object.
 */
const NAME = /^(?<prefix>(?<before>[\w-]+)\/)?(?<name>[\w.-]+?)(?<suffix>\.(?<after>[\w-]+)\.svc\.cluster\.local)?$/;
/** These exist without a manifest, or are hosts outside the cluster. */
const NO_OBJECT = /^(?:AppProject default|Gateway mesh|Service .*\..*)$/;
/** Names such as `apps` and `apps-config` differ on purpose. */
const MAX_LENGTH_DIFFERENCE = 2;

export const namedObjects = defineRule<Link>({
  kinds: kindsWithNameFields,
  find: (from, around) => namePathsOf(from).flatMap((path) => linkAt(from, path, around) ?? []),
});

function linkAt(from: KubeObject, path: Path, around: Surroundings): Link | undefined {
  const [kind, ...others] = kindsNamedAt(from, path);
  const { prefix = '', before, name, suffix = '', after } = NAME.exec(valueAt(from, path) as string)?.groups ?? {};
  const holder = valueAt(from, path.slice(0, -1));
  if (kind === undefined || name === undefined || valueAt(holder, ['optional']) === true) return undefined;
  const title = `${plainKind(kind)} ${name}`;
  if (NO_OBJECT.test(title)) return undefined;
  const written = before ?? after ?? (stringAt(holder, 'namespace') || from.metadata.namespace);
  const wants = { kind, namespace: /^(?:Cluster|AppProject)/.test(kind) ? undefined : written, name };
  const isRoute = kind === 'Service' && /Route|VirtualService/.test(from.kind);
  const port = isRoute ? portBeside(from, path) : undefined;
  const need: Need = {
    from,
    path,
    role: isRoute ? 'routes' : 'needs',
    wants,
    ...(port && { part: String(port.value) }),
  };
  const found = lookUp(wants, around);
  if (found.is !== 'present' && isUnreadable(wants, around))
    return unknownLink(need, `the manifest of ${title} cannot be read`);
  const other =
    found.is === 'present'
      ? undefined
      : others.find((each) => around.named({ kind: each, namespace: written, name }).length > 0);
  // A Secret from elsewhere often has the name of a ConfigMap.
  if (other !== undefined && MISTAKES[kind] === undefined) return wrongKindLink(need, plainKind(other));
  if (found.is === 'missing') {
    const { near } = found;
    const isTypo = near?.likeness === 'typo' && Math.abs(near.name.length - name.length) <= MAX_LENGTH_DIFFERENCE;
    const isMeant = isTypo || near?.likeness === 'hash' || (isRoute && around.scope === 'files');
    if (!isMeant) return unknownLink(need, `${title} may be made elsewhere`);
  }
  const link = namedLink(need, { name: MISTAKES[kind] ?? 'missing-object', ...EFFECT, prefix, suffix }, around);
  return port === undefined ? link : withServicePort(link, port.value, { ...EFFECT, path: port.path }, around);
}

function wrongKindLink(need: Need, kind: string): Link {
  return brokenLink(need, {
    name: 'missing-object',
    ...EFFECT,
    outcome: 'may-fail',
    ...causes.otherKind({ need, kind }),
  });
}

function portBeside(
  from: KubeObject,
  name: Path,
): { readonly value: string | number; readonly path: Path } | undefined {
  const path = [...name.slice(0, -1), 'port', ...(from.kind === 'VirtualService' ? ['number'] : [])];
  const value = valueAt(from, path);
  return typeof value === 'number' || (typeof value === 'string' && /^[a-z][a-z\d-]*$/.test(value))
    ? { value, path }
    : undefined;
}
