// Several rules can find the same thing. This keeps the finding that says most.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { causesIn } from '../../../base/causes/catalogue.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import type { Reason } from '../change-types.ts';
import type { Finding } from './observed.ts';
import { idOf } from './snapshot.ts';

const OF_EACH_CONTAINER: readonly Reason[] = ['starts-empty', 'user-changed'];
const ALTERS_SETTINGS = ['read-at-start', 'reloader', 'files-updated'];

/** A reason → the reasons and kinds that say the same about the object, and more. */
const INCLUDED_IN: Partial<Record<Reason, readonly string[]>> = {
  updated: ALTERS_SETTINGS,
  recreated: [...ALTERS_SETTINGS, 'data-deleted'],
  removed: ['data-deleted', 'volume-retained'],
  'claim-unused': ['starts-empty'],
  'backends-mixed': ['selector-too-broad'],
  'reference-lost': [
    'missing-config-map',
    'missing-secret',
    'missing-claim',
    'missing-service',
    'missing-service-account',
  ],
};

export function withoutRepeats(findings: readonly Finding[]): readonly Finding[] {
  const byObject = grouped(findings, idsOf);
  return findings.filter((finding) => {
    const id = finding.object && idOf(finding.object);
    const alike = byObject.get(id ?? '') ?? [];
    const names = alike.flatMap(({ object, kind, reason }) => (object && idOf(object) === id ? [kind, reason] : []));
    if (names.some((name) => INCLUDED_IN[finding.reason]?.includes(name))) return false;
    return !alike.slice(0, alike.indexOf(finding)).some((first) => repeats(finding, first));
  });
}

function idsOf({ object, subjects = [], at }: Finding): readonly string[] {
  return [...(object ? [idOf(object)] : []), ...subjects.map(nameKey), ...(at ? [nameKey(at.object)] : [])];
}

function repeats(finding: Finding, first: Finding): boolean {
  const { kind, reason, fields = [], fails = false } = finding;
  // A failure without a name adds nothing to one that has a name.
  if (reason === 'broken' && fails && first.fails === true && kind === first.kind) return true;
  if (reason !== first.reason || (fails && first.fails !== true)) return false;
  // The run may also see the database ignore its new setting.
  if (reason === 'set-at-first-start') return deepEqual(finding.subjects?.[0], first.subjects?.[0]);
  // The run and the files can both show a mistake, and two containers can share a claim.
  if (causesIn('change').has(reason) && !OF_EACH_CONTAINER.includes(reason)) return false;
  return fields.length === 0 || !first.fields?.length || deepEqual(first.fields, fields);
}
