// An Ingress with basic authentication needs the Secret that has its users.
import type { Secret } from '../../../api/core/secret/kind.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { annotationOf } from '../../../unix/servers/ingress/rules/annotations.ts';
import { authSecretOf, hashKindOf, usersOf } from '../../../unix/servers/ingress/rules/passwords.ts';
import { defineWording } from '../finding.ts';
import { annotationPath, nginxControllerOf } from '../ingress-nginx.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, type Fault, namedLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { hasUnknownValues } from '../sops.ts';

const causes = defineWording({
  answers503: () => ({ state: 'answers 503' }),
  noSecretNamed: () => ({
    because: 'auth-type is set, but auth-secret is not',
    repair: safe('Name the Secret with the users in the annotation auth-secret'),
  }),
  secretElsewhere: ({ own }: { own: string }) => ({
    because:
      'ingress-nginx reads a Secret of another namespace only if its ConfigMap sets allow-cross-namespace-resources',
    repair: safe(`Create the Secret in the namespace ${own}`),
  }),
  secretMissing: ({ name }: { name: string }) => ({
    advice: safe(`Create it: kubectl create secret generic ${name} --from-file=auth`),
  }),
  keyMissing: ({ name, keys }: { name: string; keys: readonly string[] }) => ({
    because: `Secret ${name} has no key auth${keys.length === 0 ? '' : `; it has ${listed(keys)}`}`,
    repair: safe('Store the htpasswd file under the key auth'),
  }),
  noHashedPassword: ({ name }: { name: string }) => ({
    state: 'rejects every user',
    because: `Secret ${name} has no user with a hashed password, so no password works`,
    repair: safe('Create its content with htpasswd'),
  }),
});

const EFFECT = { name: 'ingress-auth-secret', outcome: 'fails', ...causes.answers503() } as const;

export const ingressAuth = defineRule<Link, Ingress>({
  kinds: ['Ingress'],
  find(from, around) {
    const { annotations, namespace: own } = from.metadata;
    const wanted = authSecretOf(annotations);
    const controller = nginxControllerOf(from, around);
    if (wanted === undefined || controller === undefined) return [];
    const { name, namespace = own } = wanted;
    const need = {
      from,
      path: annotationPath('auth-secret'),
      role: 'needs',
      wants: { kind: 'Secret', namespace, name },
    } as const;
    // An invalid name has a warning of its own.
    if (name === '' && Object.hasOwn(annotations ?? {}, String(need.path.at(-1)))) return [];
    if (name === '') {
      return [brokenLink(need, { ...EFFECT, path: annotationPath('auth-type'), ...causes.noSecretNamed() })];
    }
    if (own !== undefined && namespace !== own && !controller.settings.allowsOtherNamespaces) {
      return [
        brokenLink(need, {
          ...EFFECT,
          outcome: controller.isPresent ? 'fails' : 'may-fail',
          ...causes.secretElsewhere({ own }),
        }),
      ];
    }
    const link = namedLink(need, { ...EFFECT, ...causes.secretMissing({ name }) }, around);
    const [fault, ...others] = link.targets.map((secret) => faultIn(secret as Secret, from));
    return [fault === undefined || others.includes(undefined) ? link : brokenLink(need, fault, link.targets)];
  },
});

function faultIn(secret: Secret, { metadata: { annotations } }: Ingress): Fault | undefined {
  const [{ name }, { data }] = [secret.metadata, secret];
  const users = usersOf(annotations, data);
  if (users === undefined) {
    const keys = Object.keys(data ?? {});
    return { ...EFFECT, ...causes.keyMissing({ name, keys }) };
  }
  if (hasUnknownValues(secret)) return undefined;
  if (
    annotationOf(annotations, 'auth-type') !== 'basic' ||
    [...users.values()].some((hash) => hashKindOf(hash) !== 'invalid')
  )
    return undefined;
  return { ...EFFECT, ...causes.noHashedPassword({ name }) };
}
