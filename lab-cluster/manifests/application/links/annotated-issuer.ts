// Finds a mistyped ClusterIssuer in the annotation that asks cert-manager for a certificate. A right name makes no
// link.
import { defineWording } from '../finding.ts';
import { lookUp } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { namedLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';

const KEY = 'cert-manager.io/cluster-issuer';

const causes = defineWording({
  getsNoCertificate: () => ({ state: 'gets no certificate' }),
});

export const annotatedIssuer = defineRule<Link>({
  kinds: ['Ingress', 'Gateway'],
  find(from, around) {
    const wants = { kind: 'ClusterIssuer.cert-manager.io', name: from.metadata.annotations?.[KEY] ?? '' };
    const found = lookUp(wants, around);
    if (found.is !== 'missing' || found.near?.likeness !== 'typo') return [];
    const need = { from, path: ['metadata', 'annotations', KEY], role: 'needs', wants } as const;
    return [namedLink(need, { name: 'missing-object', outcome: 'may-fail', ...causes.getsNoCertificate() }, around)];
  },
});
