// Says once that a pod has met a gap of the simulation. It sends no request, so the history stays the same.
import { printable } from '../../base/text/printable.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { listed } from '../../base/text/phrases.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { type ContainerGap, gapsOf } from '../../cluster/observe/observe-gaps.ts';

const DESCRIBE = 'To simulate an image, describe it in .kubelab/images/ (see docs/reference/image-files.md).';

const MAX_NAMED_IMAGES = 10;

const noted = new WeakMap<Cluster, Set<string>>();

/** The notes that this cluster has not had yet. A chart can bring many images, so they share a note. */
export function* newPodNotes(cluster: Cluster): Generator<string> {
  const { store, kernel } = cluster.parts;
  const known = noted.get(cluster) ?? new Set();
  noted.set(cluster, known);
  const groups = new Map<string, { readonly gap: ContainerGap; readonly pod: Pod; readonly images: string[] }>();
  for (const pod of store.listAt<Pod>('pods')) {
    for (const gap of gapsOf(kernel, pod)) {
      const topic = topicOf(gap);
      if (known.has(`${gap.image} ${topic}`)) continue;
      known.add(`${gap.image} ${topic}`);
      const group = groups.get(topic) ?? { gap, pod, images: [] };
      group.images.push(gap.image);
      groups.set(topic, group);
    }
  }
  for (const { gap, pod, images } of groups.values())
    yield noteOn(gap, pod.metadata.name, listed(images, MAX_NAMED_IMAGES));
}

/** Images share a note if their gaps have the same topic. */
function topicOf(gap: ContainerGap): string {
  if (gap.type === 'feature') return gap.text;
  return gap.type === 'unread-files' ? gap.paths.join() : gap.type;
}

function noteOn(gap: ContainerGap, pod: string, images: string): string {
  switch (gap.type) {
    case 'placeholder':
      return `a placeholder runs for ${images}. It's assumed to work, even where the real program would fail. ${DESCRIBE}`;
    case 'undescribed-tag':
      return `no image file describes the tag of ${images}. It's assumed to work like the other tags, even if the real one fails. ${DESCRIBE}`;
    case 'assumed-user':
      return `runAsNonRoot is only assumed to pass for ${images}. A real kubelet rejects an image whose user is root or a name. To be sure, set runAsUser.`;
    case 'read-only-root':
      return `a read-only root file system is only assumed to work for ${images}. A placeholder runs here, and the real program may need to write files.`;
    case 'idle-scheduler':
      return `a second scheduler is not simulated. Pod ${pod} runs a placeholder, so pods with its schedulerName stay Pending.`;
    case 'unread-files':
      return `the configuration in ${printable(listed(gap.paths))} has no effect, because kubelab doesn't run the real program of ${images}.`;
    case 'feature':
      return `pod ${pod} hit a limit of the simulation, so it may behave differently on a real cluster: ${printable(gap.text)}`;
  }
}
