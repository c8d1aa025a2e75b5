// Opens recorded work whose history does not replay, and lists what was lost.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { disksOf } from '../../components/cloud/disks.ts';
import { diskFiles, EmptyDir, hasHostFiles, hostFiles, podVolumes } from '../../components/node/pod-volumes.ts';
import { readLink } from '../../features/links/link-text.ts';
import type { Cluster } from '../../index.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Volume } from '../../unix/files/volume.ts';
import { type RecordedWork, USER_FILES } from './recorded-work.ts';
import { TypedLab } from './typed-lab.ts';

type Work = RecordedWork<readonly string[]>;

/** Components keep writing these, so only their existence counts. */
const RUNNING = ['Event', 'Lease', 'Endpoints', 'EndpointSlice'];

/** One line for each object, file of the scripts, fault and stopped kubelet. */
export function factsOf(cluster: Cluster): readonly string[] {
  const { machines, kernel } = cluster.parts;
  const file = (place: string, volume: Volume, path: string): string[] => {
    const read = filesOf(volume, { nowS: 0 }).readFile(path);
    return read.ok ? [`file ${place}:${path} ${read.value}`] : [];
  };
  return [
    ...(cluster.save()?.etcd.keys ?? []).map(
      ({ key, value }) => `object ${withoutEventTime(key)} ${contentOf(value as KubeObject)}`,
    ),
    ...[...disksOf(machines.cloud)].flatMap(([name, disk]) => file(name, diskFiles(disk), '/note')),
    ...machines.nodes.flatMap((node) => [
      ...(hasHostFiles(node) ? ['/tmp/note', '/srv/data/note'] : []).flatMap((path) =>
        file(node.name, hostFiles(node), path),
      ),
      ...[...podVolumes(node)].flatMap(([key, dir]) =>
        dir instanceof EmptyDir && dir.isUsed ? file(key, dir.volume, '/note') : [],
      ),
      ...(kernel.isRunning(`kubelet/${node.name}`) ? [] : [`stopped kubelet/${node.name}`]),
    ]),
    ...cluster.faults.active.map(
      ({ kind, plan, values }) => `fault ${kind.name}: ${plan.title} ${JSON.stringify(values)}`,
    ),
  ];
}

/** The name of an Event ends in its time, which may differ when another simulator repeats the history. */
function withoutEventTime(key: string): string {
  return key.startsWith('/registry/events/') ? key.replace(/\.[0-9a-f]+$/, '') : key;
}

function contentOf(object: KubeObject & { readonly status?: unknown }): string {
  if (object.metadata === undefined || RUNNING.includes(object.kind)) return '';
  const { metadata, status, ...content } = object;
  const { labels, annotations, ownerReferences, creationTimestamp } = metadata;
  const { phase } = (status ?? {}) as { phase?: string };
  // A restarted controller sets the taints of a failed node again.
  return JSON.stringify([labels, annotations, ownerReferences, creationTimestamp, content, phase]).replace(
    /,"timeAdded":"[^"]*"/g,
    '',
  );
}

export async function lostFromLink({ link, facts }: Work): Promise<readonly string[]> {
  const lab = await TypedLab.start({ workers: 1 });
  const outcome = await lab.call('openLink', { address: link });
  const isWhole = outcome.type === 'stored' ? outcome.missing.length === 0 : outcome.type === 'repeated';
  if (!isWhole) return [`it opens as ${JSON.stringify(outcome)}`];
  const hasFiles = JSON.stringify(readLink(link).files) === JSON.stringify(USER_FILES);
  return [
    ...(hasFiles ? [] : ["the user's files"]),
    ...lostIn(lab, facts.at(-1)),
    ...lostAfterRepair(lab, facts.at(-1)),
  ];
}

/** It visits the bookmarks after another save. */
export async function lostFromSession({ session, facts }: Work): Promise<readonly string[]> {
  const [first, second] = [await TypedLab.start({ workers: 1 }), await TypedLab.start({ workers: 1 })];
  const opened = await first.call('openSessionFile', { text: session });
  if (opened.outcome === 'replayed' || opened.missing.length > 0) return [opened.text];
  const again = await second.call('openSessionFile', { text: (await first.call('saveSessionFile', null)).text });
  if (again.outcome !== 'replayed') return [`after another save: ${again.text}`];
  const lost = [...lostIn(first, facts.at(-1)), ...lostAfterRepair(first, facts.at(-1))];
  for (const [at, expected] of facts.slice(0, -1).entries()) {
    await second.call('goToBookmark', { id: second.bookmarks.find(({ name }) => name === `step ${at + 1}`)?.id ?? 0 });
    lost.push(...lostIn(second, expected).map((fact) => `bookmark ${at + 1}: ${fact}`));
  }
  return lost;
}

/** A bookmark with later objects or faults is wrong too. */
function lostIn({ cluster }: TypedLab, expected: readonly string[] = []): readonly string[] {
  const found = factsOf(cluster);
  const added = found.filter(
    (fact) => /^fault (?!kill)|^object \/registry\/(?!events)\w+\/default\//.test(fact) && !expected.includes(fact),
  );
  return [...expected.filter((fact) => !found.includes(fact)), ...added.map((fact) => `added ${fact}`)];
}

/** Throws an error unless the repaired cluster runs a new pod. */
function lostAfterRepair(lab: TypedLab, expected: readonly string[] = []): readonly string[] {
  for (const { id } of lab.cluster.faults.active.toReversed()) lab.type(`kubelab fault repair ${id}`);
  lab.type(`until kubectl wait --for=condition=Ready nodes --all; do sleep 5; done
    kubectl run new --image=nginx:1.26; kubectl wait --for=condition=Ready pod/new --timeout=90s`);
  if (!expected.some((fact) => fact.startsWith('object /registry/pods/default/db '))) return [];
  const note = lab.type(
    'until kubectl exec db -- true 2>/dev/null; do sleep 2; done; kubectl exec db -- cat /data/note',
  );
  return expected.some((fact) => fact.endsWith(`/note ${note}\n`)) ? [] : [`the pod reads ${note}`];
}
