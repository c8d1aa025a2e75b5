// Collects what an object's result rests on: the assumptions of the model, and what the containers behind it have run instead.
import type { Job } from '../../../api/batch/job/types.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { releaseOfVersion } from '../../../api/shared/releases/release.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { servicesBehind } from '../../../clients/application/assumptions/assumed-backends.ts';
import { DESCRIBE_IMAGE } from '../../../clients/application/assumptions/known-image.ts';
import { unknownProgramText } from '../../../clients/application/assumptions/unknown-program.ts';
import type { Assumption } from '../../../clients/application/model-types.ts';
import { workloadOf } from '../../../clients/application/workload.ts';
import { wordsOf } from './diagnosis.ts';
import { containerOf } from './mistakes.ts';
import { ownedBy, podsBehind } from './owned-pods.ts';
import type { Finding, Remark, WhySource } from './question.ts';
import type { WhyAssumption } from './why-types.ts';
import { inNamespace, quoted, sentence } from './words.ts';

export type Assumed = Pick<Assumption, 'name' | 'text' | 'summary' | 'next'>;

export function assumptionsOf(object: KubeObject, source: WhySource): readonly Assumed[] {
  const application = source.application();
  const parents = workloadOf(object) === undefined ? servicesBehind(object, application.around) : [object];
  // The replicas of a workload run the same programs.
  const pods = parents.flatMap((parent) => podsBehind(parent, source).slice(0, 1));
  const all = [
    ...application.assumptionsOf(object),
    ...pods.flatMap((pod) => ofContainers(pod, source)),
    ...ofSettings(object, source),
    ...ofSkew(object, source),
    ...ofSchedule(object, source),
  ];
  return [...new Map(all.map((assumption) => [assumption.text, assumption])).values()];
}

/** Adds what the finding and the risks assume. */
export function assumptionsOfAnswer(
  general: readonly Assumed[],
  finding: Finding | undefined,
  remarks: readonly Remark[],
): readonly WhyAssumption[] {
  const entry = ({ name, text, summary = text, next }: Assumed, isStated: boolean): WhyAssumption => ({
    name,
    text: sentence(text),
    summary: sentence(summary),
    next,
    ...(isStated && { isStated }),
  });
  if (finding?.isAssumed === true) {
    const { assumption: name = 'limit' } = finding;
    const { brief, because } = wordsOf(finding);
    const others = general.filter((each) => each.name !== finding.assumption);
    return [entry({ name, text: brief?.limit ?? because, next: '' }, true), ...others.map((each) => entry(each, false))];
  }
  const [stated] = finding === undefined ? [...remarks, ...general] : [];
  const risks = finding === undefined || finding.isHarmless === true ? remarks.filter(({ outcome }) => outcome === 'may-fail') : [];
  return [
    ...general.map((each) => entry(each, each === stated)),
    ...risks.map((risk) =>
      entry({ name: 'despite-risk', text: `kubelab assumes that it works, although ${wordsOf(risk).because}`, next: '' }, risk === stated),
    ),
  ];
}

function ofSchedule(object: KubeObject, source: WhySource): readonly Assumed[] {
  if (object.kind !== 'CronJob' || valueAt(object, ['status', 'lastSuccessfulTime']) !== undefined) return [];
  if (ownedBy<Job>(source, 'jobs', object).some(({ status }) => status.succeeded || status.failed)) return [];
  const { name } = object.metadata;
  const next = `Run it now: kubectl create job ${name}-test --from=cronjob/${name}${inNamespace(object.metadata)}`;
  return [{ name: 'not-run', text: 'no run of it has finished yet', summary: 'A CronJob was not run', next }];
}

/** Nothing in Kubernetes stops such a kubelet, so its Node looks healthy. */
function ofSkew(object: KubeObject, { serverRelease: server }: WhySource): readonly Assumed[] {
  const kubelet = object.kind === 'Node' ? releaseOfVersion((object as KubeNode).status.nodeInfo?.kubeletVersion ?? '') : undefined;
  if (kubelet === undefined || server === undefined || server.tables.includes(kubelet.table)) return [];
  const text = `a kubelet of ${kubelet.minor} works with an API server of ${server.minor}, although the version skew policy forbids that`;
  return [{ name: 'ignored-setting', text, next: 'Upgrade the control plane first' }];
}

/** A Node has those of all its programs, and a pod those of its own. */
function ofSettings(object: KubeObject, source: WhySource): readonly Assumed[] {
  const { name, namespace } = object.metadata;
  const node =
    object.kind === 'Node' ? name : object.kind === 'Pod' && namespace === 'kube-system' ? (object as Pod).spec.nodeName : undefined;
  const all = node === undefined ? [] : [...(source.notSimulated?.(node) ?? [])];
  return all.flatMap(([process, names]) => {
    const program = process.replace(/\/.*|-\d+$/, '');
    if (object.kind === 'Pod' && !name.startsWith(`${program}-`)) return [];
    return [{ name: 'ignored-setting', text: `${program} has settings that kubelab does not simulate: ${names.join(', ')}`, next: '' }];
  });
}

function ofContainers(pod: Pod, source: WhySource): readonly Assumed[] {
  const unknown = source
    .application()
    .assumptionsOf(pod)
    .filter(({ about }) => about === 'image');
  return source.containers(pod).flatMap(({ name, isPlaceholder, limits: [line] }): readonly Assumed[] => {
    if (unknown.some((assumption) => containerOf(assumption) === name)) return [];
    const container = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name);
    if (isPlaceholder && container !== undefined)
      return [{ name: 'unknown-program', text: unknownProgramText(container), next: DESCRIBE_IMAGE }];
    return line === undefined
      ? []
      : [{ name: 'limit', text: `container ${name} hit a limit of the simulation: ${quoted(line)}`, next: '' }];
  });
}
