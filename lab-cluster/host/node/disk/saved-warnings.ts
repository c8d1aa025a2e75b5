// Says what differs when `kubelab serve` continues a saved cluster, and keeps a copy of a file with a damaged end.
import { existsSync } from 'node:fs';
import { savedMemberCount } from '../../../index.ts';
import { copyPrivate } from './data-directory.ts';
import type { SavedCluster } from './state-lines.ts';

/** `etcdMembers`: the value of the flag. */
export function warningsAbout(
  file: string,
  saved: SavedCluster | undefined,
  etcdMembers: number | undefined,
): readonly string[] {
  if (saved === undefined) return existsSync(file) ? [`${file} is empty: a new cluster starts`] : [];
  const warnings = saved.ignored === undefined ? [] : [damageWarning(file, saved.ignored, saved.state.etcd.revision)];
  const own = savedMemberCount(saved.state.files);
  // Without machines of its own, etcd has one member, unless the preset has several control-plane nodes.
  const before = own ?? (saved.preset === 'stacked' ? undefined : 1);
  if (etcdMembers === undefined || etcdMembers === before) return warnings;
  const had =
    before === undefined ? 'etcd on its control-plane nodes' : `${before} etcd ${before === 1 ? 'member' : 'members'}`;
  return [
    ...warnings,
    `the saved cluster had ${had}. With --etcd-members ${etcdMembers}, a new etcd cluster starts with the saved data`,
  ];
}

function damageWarning(
  file: string,
  { number, offset, isUnfinished }: NonNullable<SavedCluster['ignored']>,
  revision: number,
): string {
  const place = `line ${number} (byte ${offset})`;
  const outcome = `The cluster continues at revision ${revision}`;
  if (isUnfinished) return `${file} ends in the unfinished ${place}, as a crash or a cut leaves it. ${outcome}`;
  return `${file} is damaged at ${place}, so its last changes are lost. ${outcome}. ${keepCopy(file)}`;
}

function keepCopy(file: string): string {
  const copy = damagedName(file);
  try {
    copyPrivate(file, copy);
    return `The file is kept as ${copy}`;
  } catch (error) {
    return `No copy of the file could be kept: ${error instanceof Error ? error.message : String(error)}`;
  }
}

/**
 * The first free one of `state.damaged-1.jsonl`, `state.damaged-2.jsonl` and so on. It also takes the name of a folder.
 */
export function damagedName(file: string): string {
  for (let number = 1; ; number++) {
    const name = file.replace(/(?:\.jsonl)?$/, (ending) => `.damaged-${number}${ending}`);
    if (!existsSync(name)) return name;
  }
}
