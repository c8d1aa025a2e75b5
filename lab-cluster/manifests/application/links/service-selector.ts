// Links a Service to the workloads whose pods it selects.
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { type Labels, selectorText } from '../../../api/shared/selectors/selector.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namespaceChecked, type Need, unknownLink, wholeLink } from '../named-link.ts';
import { rows } from '../note-rows.ts';
import { defineRule } from '../rule.ts';
import { candidatesFor, selectionOf } from '../selection.ts';
import { grouped, type Surroundings } from '../surroundings.ts';
import type { Workload } from '../workload.ts';
import { unmatchedLink } from './unmatched-selector.ts';

const STATE = 'has no endpoints';

const causes = defineWording({
  hasNoEndpoints: () => ({ state: STATE }),
  noSelector: ({
    kind,
    metadata,
    need,
    meant,
  }: {
    kind: string;
    metadata: ObjectMeta;
    need: Need;
    meant: Workload;
  }) => {
    const edits = [{ op: 'set', path: need.path, value: meant.labels }] as const;
    return {
      state: STATE,
      because: `it has no selector, so it does not reach the pods of ${kind} ${metadata.name}`,
      repair: { ...safe('Add spec.selector with the labels of the pods'), edits },
      note: rows(['Selector', 'none'], ['Pods', [selectorText({ matchLabels: meant.labels })]]),
    };
  },
});

export const serviceSelector = defineRule<Link, Service>({
  kinds: ['Service'],
  find(service, around) {
    const { selector: matchLabels = {}, type } = service.spec;
    if (type === 'ExternalName') return [];
    const need = selectorNeed(service);
    if (Object.keys(matchLabels).length === 0) return withoutSelector(need, around);
    const { owners } = selectionOf(service.metadata.namespace, { matchLabels }, around);
    if (owners.length > 0) return [namespaceChecked(wholeLink(need, owners), around)];
    return [unmatchedLink(need, matchLabels, { ...causes.hasNoEndpoints(), outcome: 'fails' }, around)];
  },
});

export function selectorNeed(service: Service): Need {
  const matchLabels: Labels = service.spec.selector ?? {};
  const wants = { kind: 'Pod', namespace: service.metadata.namespace, name: selectorText({ matchLabels }) };
  return { from: service, path: ['spec', 'selector'], role: 'selects', wants };
}

/**
 * Such a Service gets its endpoints from the user or from a program. A workload with its name shows that the selector
 * was forgotten.
 */
function withoutSelector(need: Need, around: Surroundings): readonly Link[] {
  const { namespace, name } = need.from.metadata;
  const wants = { kind: 'EndpointSlice', namespace, name };
  const slices = [
    ...(around.index(slicesByService).get(`${namespace}/${name}`) ?? []),
    ...around.named({ ...wants, kind: 'Endpoints' }),
  ];
  if (slices.length > 0) return [wholeLink({ ...need, wants }, slices)];
  const meant = candidatesFor(need.from, {}, around).find(({ labels }) => Object.keys(labels).length > 0);
  if (meant === undefined || isUnreadable({ kind: 'Endpoints', name }, around))
    return [unknownLink({ ...need, wants }, 'it has no selector, so the user or a program must write its endpoints')];
  const { kind, metadata } = meant.object;
  return [
    brokenLink(
      { ...need, wants },
      {
        name: 'service-without-selector',
        outcome: 'may-fail',
        other: meant.object,
        ...causes.noSelector({ kind, metadata, need, meant }),
      },
    ),
  ];
}

function slicesByService(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(around.ofKind('EndpointSlice'), ({ metadata }) => [
    `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
  ]);
}
