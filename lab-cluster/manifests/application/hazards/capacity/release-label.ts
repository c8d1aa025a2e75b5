// A label that changes with each release, in a field that can never change.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import { harmful } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { workloadOf } from '../../workload.ts';

const causes = defineWording({
  changingLabel: (evidence: {
    key: string;
    at: Path;
    object: KubeObject;
    labels: Readonly<Record<string, string>>;
  }) => {
    const { key, at, object, labels } = evidence;
    return {
      state: 'fails at each upgrade',
      because: `the label ${key} changes with each release, and spec.${at[1]} is immutable`,
      repair: {
        ...harmful('downtime', `Remove ${key} there; an existing ${object.kind} must then be created again`),
        // A selector must not be empty.
        ...((at[1] !== 'selector' || Object.keys(labels).length > 1) && {
          edits: [{ op: 'remove', path: [...at, key] } as const],
        }),
      },
    };
  },
});

/** A version label that follows no image is a constant, such as `1.0.0` in every manifest. */
function changesWithRelease(key: string, value: string, object: KubeObject): boolean {
  if (!/\d\.\d/.test(value)) return false;
  if (key === 'helm.sh/chart' || key === 'chart') return true;
  const tags = workloadOf(object)?.containers.map(({ container }) => container.image?.split(':').at(-1) ?? '') ?? [];
  return key === 'app.kubernetes.io/version' && tags.some((tag) => tag.includes(value.replace(/^v/, '')));
}

export const releaseLabel = defineRule<Finding>({
  kinds: ['Deployment', 'StatefulSet', 'DaemonSet'],
  *find(object) {
    const templates = (valueAt(object, ['spec', 'volumeClaimTemplates']) ?? []) as readonly unknown[];
    const paths = [
      ['spec', 'selector', 'matchLabels'],
      ...templates.map((_, index) => ['spec', 'volumeClaimTemplates', index, 'metadata', 'labels']),
    ];
    for (const at of paths) {
      const labels = (valueAt(object, at) ?? {}) as Labels;
      for (const [key, value] of Object.entries(labels)) {
        if (!changesWithRelease(key, value, object)) continue;
        // A workload with the version in its name is replaced instead of changed.
        if (object.metadata.name.replace(/\D/g, '').includes(value.replace(/\D/g, ''))) continue;
        yield {
          name: 'release-label-is-immutable',
          outcome: 'can-hang',
          object,
          path: [...at, key],
          ...causes.changingLabel({ key, at, object, labels }),
        };
      }
    }
  },
});
