// Finds the values of charts that differ in each rendering. The tool renders once more, so `lookup` works only where it
// really does.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import type { BlockingReleaseApi } from '../../../clients/helm/release/release-requests.ts';
import { flattenLists } from '../../../clients/kubectl/apply.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import { randomStreamOf } from '../../../manifests/project/delivery/render-batch.ts';
import { rulesOf } from '../../../manifests/project/delivery/tool-rules.ts';
import { type ChartPart, isChart } from '../../../manifests/project/installer.ts';
import { isNamed } from '../../../manifests/project/release.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { manifestOf } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { fieldsText, toolOf } from '../watch/words.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';

/** A rendering this much later has another date in each of its parts. */
const LATER_MS = 400 * 86_400_000 + 3_661_001;

export function randomValues({ cluster, changes, next: { release } }: Observed): readonly Finding[] {
  // The reader of the files has rendered each chart too. Where the tool got the same, nothing is random.
  const suspects = [...changes.values()].flatMap(({ step, next }) => {
    const fields =
      step !== undefined && step.type !== 'unchanged' && 'after' in step ? differingValues(next, step.manifest) : [];
    return step === undefined || fields.length === 0 ? [] : [{ step, read: next, fields }];
  });
  const findings: Finding[] = [];
  for (const { source, manifests } of release.parts) {
    const own = suspects.filter(({ read }) => manifests.includes(read));
    if (!isChart(source) || own.length === 0) continue;
    const { hasReleases } = rulesOf(deliveryOf(source));
    const again = renderedAgain(cluster, source, hasReleases);
    for (const { step, read, fields: differing } of own) {
      const object = manifestOf(step);
      const other =
        object && again.find((each) => each.kind === object.kind && each.metadata.name === object.metadata.name);
      const fields = differing.filter(
        (field) => ![undefined, valueAt(read, field), valueAt(object, field)].includes(valueAt(other, field)),
      );
      if (object === undefined || fields.length === 0) continue;
      const text = `${titleOf(object)} gets another value for ${fieldsText(object, fields)} each time the chart is rendered.`;
      const advice = safe(
        `Set a fixed value${hasReleases ? ', or keep the existing one with lookup' : `: lookup finds nothing under ${toolOf(step)}`}`,
      );
      findings.push({
        kind: 'random-value',
        reason: 'rendered-anew',
        object,
        fields,
        text,
        advice: object.kind === 'Secret' ? advice : NO_ADVICE,
      });
    }
  }
  return findings;
}

function renderedAgain(cluster: Cluster, { files, rendered }: ChartPart, hasLookup: boolean): readonly KubeObject[] {
  const api: BlockingReleaseApi = {
    request: (request) => cluster.read(request),
    dateMs: () => cluster.dateMs + LATER_MS,
    pause: () => undefined,
  };
  const { text } = loadHelm().renderRevision(api, files, rendered.request, {
    history: hasLookup ? [] : undefined,
    oldValues: undefined,
    // That of the previous version, whose RSA keys helm remembers. New ones take seconds.
    stream: randomStreamOf(rendered.request, 1),
  });
  return flattenLists(readObjects(text).objects).filter(isNamed);
}

function differingValues(left: unknown, right: unknown): readonly Path[] {
  return changedFields(left, right).filter(
    (field) => valueAt(left, field) !== undefined && ['string', 'number'].includes(typeof valueAt(right, field)),
  );
}
