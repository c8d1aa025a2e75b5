// Lists how much of Kubernetes the lab implements. The rows come from the registries, whose entries describe their own
// simplifications.
import { isServedBy } from '../../../api/catalog.ts';
import { kinds } from '../../../api/registry.ts';
import { BASE_RELEASE, type Release, RELEASES } from '../../../api/shared/releases/release.ts';
import { admissionPlugins } from '../admission/registry.ts';
import { NOT_SERVED } from './not-served.ts';
import { PROTOCOL_FEATURES } from './protocol-features.ts';
import { subresourceOf } from '../subresources/registry.ts';

export type CoverageState = 'faithful' | 'simplified' | 'absent';

export interface CoverageRow {
  readonly area: 'Kinds' | 'Subresources' | 'Admission' | 'Protocol';
  /** `apps/v1 Deployment`, `apps/v1 deployments/scale`, `LimitRanger`, `Server-side apply`. */
  readonly name: string;
  readonly state: CoverageState;
  /** What is left out, or why the feature is absent. Empty if it is faithful. */
  readonly how: string;
  /** The test that checks a protocol feature. */
  readonly test?: string;
  /** The first minor that has it by default. Absent if all do. */
  readonly since?: string;
}

const WEBHOOKS =
  'answers are limited to 8 MiB, and only the certificates of servers on your computer and of agnhost are verified';

/** Every row, area by area, in the order of the registries. */
export function coverage(): readonly CoverageRow[] {
  return [
    ...kinds.map(
      (kind): CoverageRow => ({
        ...row('Kinds', `${kind.apiVersion} ${kind.kind}`, kind.simplified),
        ...since((release) => isServedBy(kind, release)),
      }),
    ),
    ...kinds.flatMap((kind) =>
      kind.subresources.map((name) =>
        row('Subresources', `${kind.apiVersion} ${kind.plural}/${name}`, subresourceOf(name)?.simplified),
      ),
    ),
    ...admissionPlugins.map(({ name, simplified, needs }) => ({
      ...row('Admission', name, simplified),
      ...since((release) => needs === undefined || release.has(needs)),
    })),
    ...['MutatingAdmissionWebhook', 'ValidatingAdmissionWebhook'].map((name) => row('Admission', name, WEBHOOKS)),
    ...PROTOCOL_FEATURES.map(({ name, simplified, test }) => ({ ...row('Protocol', name, simplified), test })),
    ...NOT_SERVED.map(({ area, name, why }): CoverageRow => ({ area, name, state: 'absent', how: why })),
  ];
}

function since(hasIt: (release: Release) => boolean): Pick<CoverageRow, 'since'> {
  const first = RELEASES.find(hasIt);
  return first === undefined || first === BASE_RELEASE ? {} : { since: first.minor };
}

function row(area: CoverageRow['area'], name: string, simplified: string | undefined): CoverageRow {
  return { area, name, state: simplified === undefined ? 'faithful' : 'simplified', how: simplified ?? '' };
}
