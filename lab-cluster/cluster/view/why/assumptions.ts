// Collects what an object's result rests on: the assumptions of the model, and what the containers behind it have run instead.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { releaseOfVersion } from '../../../api/shared/releases/release.ts';
import { DESCRIBE_IMAGE } from '../../../clients/application/assumptions/known-image.ts';
import { servicesBehind } from '../../../clients/application/assumptions/assumed-backends.ts';
import { unknownProgramText } from '../../../clients/application/assumptions/unknown-program.ts';
import type { Assumption } from '../../../clients/application/model-types.ts';
import { workloadOf } from '../../../clients/application/workload.ts';
import { containerOf } from './mistakes.ts';
import { podsBehind } from './owned-pods.ts';
import type { WhySource } from './question.ts';
import { quoted } from './words.ts';

export type Assumed = Pick<Assumption, 'about' | 'text' | 'next' | 'isOfStandIn'>;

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
  ];
  return [...new Map(all.map((assumption) => [assumption.text, assumption])).values()];
}

/** Nothing in Kubernetes stops such a kubelet, so its Node looks healthy. */
function ofSkew(object: KubeObject, { serverRelease: server }: WhySource): readonly Assumed[] {
  const kubelet = object.kind === 'Node' ? releaseOfVersion((object as KubeNode).status.nodeInfo?.kubeletVersion ?? '') : undefined;
  if (kubelet === undefined || server === undefined || server.tables.includes(kubelet.table)) return [];
  const text = `a kubelet of ${kubelet.minor} works with an API server of ${server.minor}, although the version skew policy forbids that`;
  return [{ about: 'setting', text, next: 'Upgrade the control plane first' }];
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
    return [{ about: 'setting', text: `${program} has settings that kubelab does not simulate: ${names.join(', ')}`, next: '' }];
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
    if (isPlaceholder && container !== undefined) return [{ about: 'image', text: unknownProgramText(container), next: DESCRIBE_IMAGE }];
    return line === undefined
      ? []
      : [{ about: 'setting', text: `container ${name} hit a limit of the simulation: ${quoted(line)}`, next: '' }];
  });
}
