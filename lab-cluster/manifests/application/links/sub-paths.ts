// Links a mount with subPath to the key that becomes its file. For an unknown path, the kubelet mounts an empty folder.
import { safe } from '../../../base/text/repair-harm.ts';
import { fileSourcesOf, placeOf } from '../container-settings.ts';
import { defineWording } from '../finding.ts';
import { alternativesOf, isUnreadable } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, type Need, replacement, unknownLink, whileActive, wholeLink } from '../named-link.ts';
import { nearestOrAll, rows } from '../note-rows.ts';
import { dataOf } from '../object-data.ts';
import { bestName } from '../repairs/best-repair.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';

const causes = defineWording({
  fileMissing: (evidence: {
    mountPath: string;
    subPath: string;
    kind: 'ConfigMap' | 'Secret';
    name: string;
    files: readonly string[];
    near: string | undefined;
    meant: string | undefined;
    need: Need;
  }) => {
    const { mountPath, subPath, kind, name, files, near, meant, need } = evidence;
    return {
      state: `gets an empty folder at ${mountPath}`,
      because: `its subPath is ${subPath}, and the volume of ${kind} ${name} has no such file${alternativesOf(subPath, files, near)}`,
      repair:
        meant === undefined
          ? safe('Set subPath to a file of the volume')
          : replacement(need, meant, safe(`Set subPath to ${meant}`)),
      note: rows(['subPath', subPath], ['Has', near === undefined ? nearestOrAll(subPath, files) : [near]]),
    };
  },
});

export const subPaths = defineRule<Link>({
  kinds: kindsWithPods,
  *find(from, around) {
    const workload = workloadOf(from);
    const { namespace } = from.metadata;
    for (const { container, path } of workload?.containers ?? []) {
      for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
        const { subPath, mountPath } = mount;
        const volume = subPath ? workload?.spec.volumes?.find(({ name }) => name === mount.name) : undefined;
        const sources = (volume === undefined ? [] : fileSourcesOf(volume)).map((source) => {
          const objects = around.named({ ...source, namespace });
          const files =
            source.items.length > 0
              ? source.items.map((item) => item.path)
              : objects.flatMap((each) => [...dataOf(each).keys()]);
          return { ...source, objects, files };
        });
        const fitting = sources.find(({ files }) => files.some((file) => placeOf(mount, file) !== undefined));
        const source = fitting ?? sources[0];
        // The link of the volume reports an absent object. Other sources of a projected volume have files, too.
        if (!subPath || source === undefined || sources.some(({ objects }) => objects.length === 0)) continue;
        if (fitting === undefined && (volume?.projected?.sources?.length ?? 0) > sources.length) continue;
        const { kind, name, objects } = source;
        const need = {
          from,
          path: [...path, 'volumeMounts', index, 'subPath'],
          role: 'needs',
          wants: { kind, namespace, name },
          part: subPath,
        } as const;
        const files = [...new Set(sources.flatMap((each) => each.files))];
        const mayChange = around.scope === 'files' && (files.length === 0 || isUnreadable(source, around));
        if (fitting !== undefined) yield wholeLink(need, objects);
        else if (source.isOptional || mayChange)
          yield unknownLink(need, `${kind} ${name} has no file ${subPath}`, objects);
        else {
          const near = bestName(need, subPath, files, around);
          const meant = near ?? (files.length === 1 ? files[0] : undefined);
          const fault = {
            name: 'sub-path-not-a-key',
            outcome: meant === undefined ? 'may-fail' : 'fails',
            ...causes.fileMissing({ mountPath, subPath, kind, name, files, near, meant, need }),
          } as const;
          yield whileActive(brokenLink(need, fault, objects));
        }
      }
    }
  },
});
