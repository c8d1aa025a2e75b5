// Finds a manifest whose namespace is a mistyped form of one that the files create or use. A right namespace makes no
// link.
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { meantNamespace } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, type Need, replacement } from '../named-link.ts';
import { defineRule } from '../rule.ts';

const causes = defineWording({
  cannotBeCreated: () => ({ state: 'cannot be created' }),
  namespaceTypo: ({ wants, meant, need }: { wants: { kind: string; name: string }; meant: string; need: Need }) => ({
    because: `its namespace ${wants.name} looks like a typo of ${meant}`,
    repair: replacement(need, meant, safe(`Correct the name to ${meant}`)),
  }),
});

export const ownNamespace = defineRule<Link>({
  find(from, around) {
    const meant = meantNamespace(from, around);
    if (meant === undefined) return [];
    const wants = { kind: 'Namespace', name: from.metadata.namespace ?? '' };
    const need: Need = { from, path: ['metadata', 'namespace'], role: 'needs', wants };
    const effect = { name: 'missing-namespace', outcome: 'fails', ...causes.cannotBeCreated() } as const;
    if (around.named({ ...wants, name: meant }).length > 0) return [namedLink(need, effect, around)];
    return [brokenLink(need, { ...effect, outcome: 'may-fail', ...causes.namespaceTypo({ wants, meant, need }) })];
  },
});
