// Links a Gateway to its class and to the Secrets with its certificates.
import type { Gateway, Listener } from '../../../api/gateway/types.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink, unknownLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { ASKS_CERT_MANAGER } from './ingress-secrets.ts';
import { mayHaveCertificate, withKey } from './needed-key.ts';
import { grantLinks } from './reference-grant.ts';

const causes = defineWording({
  classMissing: ({ gatewayClassName }: { gatewayClassName: string }) => ({
    state: 'is not programmed',
    because: `there is no GatewayClass ${gatewayClassName}`,
  }),
  listenerUnserved: ({ listener }: { listener: Listener }) => ({
    state: `does not serve the listener ${listener.name}`,
  }),
});

export const gatewayNeeds = defineRule<Link, Gateway>({
  kinds: ['Gateway'],
  *find(from, around) {
    const { gatewayClassName = '', listeners = [] } = from.spec ?? {};
    yield namedLink(
      {
        from,
        path: ['spec', 'gatewayClassName'],
        role: 'needs',
        wants: { kind: 'GatewayClass', name: gatewayClassName },
      },
      { name: 'missing-class', outcome: 'fails', ...causes.classMissing({ gatewayClassName }) },
      around,
    );
    const isIssued = Object.keys(from.metadata.annotations ?? {}).some((key) => ASKS_CERT_MANAGER.test(key));
    for (const [at, listener] of listeners.entries()) {
      const effect = { outcome: 'fails', ...causes.listenerUnserved({ listener }) } as const;
      for (const [index, reference] of (listener.tls?.certificateRefs ?? []).entries()) {
        const { group = '', kind = 'Secret', namespace = from.metadata.namespace, name } = reference;
        if (group !== '' || kind !== 'Secret') continue;
        const path = ['spec', 'listeners', at, 'tls', 'certificateRefs', index, 'name'];
        const need = { from, path, role: 'needs', wants: { kind, namespace, name } } as const;
        const link = namedLink(need, { name: 'missing-secret', ...effect, fits: mayHaveCertificate }, around);
        if (isIssued && link.state !== 'whole') yield unknownLink(need, `cert-manager creates Secret ${name}`);
        else yield withKey(link, { key: 'tls.crt' }, effect, around);
        yield* grantLinks(link, effect.state, around);
      }
    }
  },
});
