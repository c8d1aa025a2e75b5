// Links an Ingress to the Secrets with its certificates.
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink, unknownLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { mayHaveCertificate, withKey } from './needed-key.ts';

const CLIENT_ISSUERS = 'nginx.ingress.kubernetes.io/auth-tls-secret';
/** With these annotations, cert-manager creates the Secrets of an Ingress or Gateway. */
export const ASKS_CERT_MANAGER = /^(?:cert-?manager\.(?:k8s\.)?io\/|kubernetes\.io\/tls-acme$)/;

const causes = defineWording({
  lacksCertificate: () => ({ state: 'has no certificate for HTTPS' }),
  refusesAllRequests: () => ({ state: 'refuses all requests' }),
});

export const ingressSecrets = defineRule<Link, Ingress>({
  kinds: ['Ingress'],
  *find(from, around) {
    const { namespace, annotations = {} } = from.metadata;
    const isIssued = Object.keys(annotations).some((key) => ASKS_CERT_MANAGER.test(key));
    for (const [index, { secretName: name }] of (from.spec.tls ?? []).entries()) {
      if (!name) continue;
      const need = {
        from,
        path: ['spec', 'tls', index, 'secretName'],
        role: 'needs',
        wants: { kind: 'Secret', namespace, name },
      } as const;
      const effect = { outcome: 'fails', ...causes.lacksCertificate() } as const;
      const link = namedLink(need, { name: 'missing-secret', ...effect, fits: mayHaveCertificate }, around);
      if (isIssued && link.state !== 'whole') yield unknownLink(need, `cert-manager creates Secret ${name}`);
      else yield withKey(withKey(link, { key: 'tls.key' }, effect, around), { key: 'tls.crt' }, effect, around);
    }
    const [name, space] = annotations[CLIENT_ISSUERS]?.split('/').reverse() ?? [];
    if (!name || !space) return;
    const wants = { kind: 'Secret', namespace: space, name };
    const need = { from, path: ['metadata', 'annotations', CLIENT_ISSUERS], role: 'needs', wants } as const;
    const effect = { outcome: 'fails', ...causes.refusesAllRequests() } as const;
    yield withKey(
      namedLink(need, { name: 'missing-secret', ...effect, prefix: `${space}/` }, around),
      { key: 'ca.crt' },
      effect,
      around,
    );
  },
});
