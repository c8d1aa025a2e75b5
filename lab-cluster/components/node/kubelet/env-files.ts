// Reads a variable from a file in an emptyDir volume, for `fileKeyRef`. Models pkg/kubelet/util/env/env_util.go.
import type { FileKeySelector } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { posix } from '../../../base/text/slash-paths.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { podVolumes } from '../pod-volumes.ts';
import { containerTable } from '../runtime/container-table.ts';

export const MADE_UP_VALUE = 'kubelab-placeholder';

type Found = { readonly ok: true; readonly value: string } | { readonly ok: false; readonly message: string };

/** An empty value counts as missing. Even an optional variable needs a readable file. */
export function variableFromFile(
  machine: Machine,
  { metadata: { uid } }: Pod,
  { volumeName, path, key, optional }: FileKeySelector,
): Found {
  const volume = podVolumes(machine).get(`${uid}/${volumeName}`)?.volume;
  if (volume === undefined)
    return { ok: false, message: `cannot find the volume "${volumeName}" referenced by FileKeyRef` };
  const file = posix.join('/', path);
  const content = filesOf(volume, { nowS: 0 }).readFile(toBytes(file));
  const value = content.ok ? valueInEnvFile(toText(content.value), key) : undefined;
  if (value || (value === '' && optional === true)) return { ok: true, value };
  if (hasUnknownWriter(machine, uid, volumeName)) return { ok: true, value: MADE_UP_VALUE };
  const onNode = `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~empty-dir/${volumeName}${file}`;
  return {
    ok: false,
    message:
      value === undefined
        ? "couldn't parse env file"
        : `environment variable key "${key}" not found in file "${onNode}"`,
  };
}

/** Simplified: a placeholder writes no file, so the program that it stands for is assumed to write the variable. */
function hasUnknownWriter(machine: Machine, uid: string, volumeName: string): boolean {
  const { containers, logs } = containerTable(machine);
  return [...containers.values()].some(
    ({ id, podUid, config, program }) =>
      podUid === uid &&
      config.mounts.some(({ volume, isReadOnly }) => volume === volumeName && isReadOnly !== true) &&
      (program.isPlaceholder === true || logs.get(id)?.unsimulated.some(({ type }) => type === 'placeholder')),
  );
}

/**
 * Each line is `KEY='value'`, a comment or blank. A value may span lines, and a space after `=` makes it empty.
 * Returns an empty text if the key is missing, and undefined if a line up to the key is malformed.
 */
export function valueInEnvFile(content: string, key: string): string | undefined {
  const text = `${content}\n`.replaceAll('\r\n', '\n');
  const entry = /[ \t]*(?:#[^\n]*|([^\s=][^\n=]*)(?<![ \t])=(?:[ \t][^\n]*|'([^']*)'[ \t]*(?:#[^\n]*)?))?\n/y;
  while (entry.lastIndex < text.length) {
    const found = entry.exec(text);
    if (found === null) return undefined;
    if (found[1] === key) return found[2] ?? '';
  }
  return '';
}
