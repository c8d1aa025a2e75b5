// The API server stores any annotation, so a mistyped one silently has no effect. The ingress controllers have rules of
// their own.
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { invalidAnnotation } from '../../../unix/servers/traefik/rules/annotations.ts';
import { defineWording } from '../finding.ts';
import type { Finding } from '../model-types.ts';
import { NameIndex } from '../near-miss.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { traefikOf } from '../traefik.ts';

/** Names that differ by a letter, such as `port` and `ports`, must both be here if both exist. */
const NAMES: Readonly<Record<string, string>> = {
  'cert-manager.io': 'cluster-issuer issuer issuer-kind issuer-group inject-ca-from',
  'traefik.ingress.kubernetes.io':
    'router.entrypoints router.middlewares router.priority router.tls router.tls.certresolver router.tls.options',
  'external-dns.alpha.kubernetes.io': 'hostname target cloudflare-proxied',
  'argocd.argoproj.io': 'sync-wave sync-options hook hook-delete-policy compare-options',
  'helm.sh': 'hook hook-weight hook-delete-policy resource-policy',
  'prometheus.io': 'scrape port ports path scheme',
  'reloader.stakater.com': 'auto search match',
  'metallb.universe.tf': 'address-pool allow-shared-ip loadBalancerIPs',
  'metallb.io': 'address-pool allow-shared-ip loadBalancerIPs',
  'alb.ingress.kubernetes.io':
    'scheme target-type listen-ports certificate-arn healthcheck-path ssl-redirect group.name',
  'eks.amazonaws.com': 'role-arn',
  'kubernetes.io': 'ingress.class tls-acme',
  'storageclass.kubernetes.io': 'is-default-class',
  'ingressclass.kubernetes.io': 'is-default-class',
};

const KEYS = new Set(
  Object.entries(NAMES).flatMap(([prefix, names]) => names.split(' ').map((name) => `${prefix}/${name}`)),
);

const causes = defineWording({
  annotationTypo: ({ key, meant, path }: { key: string; meant: string; path: readonly string[] }) => ({
    state: 'has an annotation that has no effect',
    because: `${key} looks like a typo of ${meant}`,
    repair: { ...safe(`Rename it to ${meant}`), edits: [{ op: 'rename', path, key: meant }] },
  }),
});

export const mistypedAnnotation = defineRule<Finding>({
  *find(object, around) {
    const { annotations = {} } = object.metadata;
    for (const key of Object.keys(annotations)) {
      // Without a prefix, a key is the user's own.
      if (KEYS.has(key) || !key.includes('/')) continue;
      if (
        object.kind === 'Ingress' &&
        key === invalidAnnotation('router', annotations) &&
        traefikOf(object as Ingress, around)
      )
        continue;
      const meant = annotationMeantBy(key, around);
      if (meant === undefined || Object.hasOwn(annotations, meant)) continue;
      const path = ['metadata', 'annotations', key];
      yield {
        name: 'mistyped-annotation',
        outcome: 'may-fail',
        object,
        path,
        ...causes.annotationTypo({ key, meant, path }),
      };
    }
  },
});

export function annotationMeantBy(key: string, around: Surroundings): string | undefined {
  const near = KEYS.has(key) ? [] : around.index(knownKeys).near(key);
  return near.find(({ likeness }) => likeness === 'typo')?.name;
}

function knownKeys(): NameIndex {
  return new NameIndex(KEYS);
}
