// Words the versions of components for the diagram. The picture has them only while they differ.
import type { Version } from '../../../pictures/architecture/architecture-types.ts';
import type { ComponentRow } from '../picture-types.ts';
import { compareNames } from '../row-order.ts';
import { apiServer } from '../process-names.ts';

/** By process. etcd has its own numbers, so its members are compared only with each other. */
export function versionsOf(rows: readonly ComponentRow[]): ReadonlyMap<string, Version> {
  const shown = new Map<string, Version>();
  for (const isEtcd of [false, true]) {
    const own = rows.filter(({ name, version }) => version !== undefined && name.startsWith('etcd') === isEtcd);
    const all = [...new Set(own.map(({ version = '' }) => version))].sort(compareNames);
    const isMinorEnough = new Set(all.map(minorOf)).size === all.length;
    for (const { name, host, version = '' } of own) {
      const names = [
        version.replace('v', ''),
        isMinorEnough ? minorOf(version) : version.slice(version.lastIndexOf('.')),
      ];
      // kubeadm upgrades a node's etcd before its API server.
      const isBesideNewest = (row: ComponentRow): boolean =>
        row.host === host && row.name.startsWith(apiServer) && shown.get(row.name)?.isNewest === true;
      shown.set(name, {
        names,
        isNewest: all.length > 1 ? version === all.at(-1) : isEtcd && rows.some(isBesideNewest),
      });
    }
  }
  return shown;
}

/** For one box that stands for several instances. */
export function jointVersion(versions: readonly Version[]): Version | undefined {
  const distinct = [...new Set(versions.map(({ names }) => names.at(-1) ?? ''))].sort(compareNames);
  return distinct.length < 2 ? versions[0] : { names: [distinct.join(' + '), 'mixed'], isNewest: false };
}

function minorOf(version: string): string {
  return version.replace(/^v|\.\d+$/g, '');
}
