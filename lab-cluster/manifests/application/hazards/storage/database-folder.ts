// A database keeps its data in one folder. That folder must be on the volume, and only one server can use it at a time.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { harmful, safe } from '../../../../base/text/repair-harm.ts';
import { isWithin } from '../../../../components/node/images/configured-by.ts';
import { DATABASES } from '../../../../components/node/images/databases.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import { replacement } from '../../named-link.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { imageOf } from '../reading/image-facts.ts';
import { isPersistent, type Mount, mountAt, mountsOf, sourceName } from '../reading/mounts.ts';
import type { Hazard } from '../reading/pod-rule.ts';
import { isTopLevel, needsExtraPod, RECREATE, replicasOf } from '../reading/replicas.ts';

/**
 * These do not exit at once beside another server. So without a readiness probe, the new pod counts as ready and the
 * old one stops.
 */
const KEEPS_RUNNING = /mysql|mariadb|percona|postg|pgvector|timescale/;

const causes = defineWording({
  wrongFolder: ({ name, usual, disk, path }: { name: string; usual: string; disk: Mount; path: Path }) => ({
    state: 'loses its data with its pod',
    because: `${name} keeps its data in ${usual}, and ${sourceName(disk)} is mounted at ${disk.at}`,
    repair: replacement({ path }, usual, harmful('deletes-data', `Mount it at ${usual}`)),
  }),
  sharedFolder: ({ replicas, name, claim }: { replicas: number; name: string; claim: string }) => ({
    state: 'cannot run more than one pod',
    because: `${replicas} replicas of ${name} use the data folder on claim ${claim}, and only one server can use it at a time`,
    repair: replacement({ path: ['spec', 'replicas'] }, 1, safe('Run one replica')),
  }),
  lockedInUpdate: ({ name, claim }: { name: string; claim: string }) => ({
    state: 'can hang during an update',
    because: `only one server of ${name} can use the data on claim ${claim}; in a rolling update the old pod holds the disk until the new pod is ready`,
    repair: RECREATE,
  }),
});

export function* databaseHazards(placed: PlacedContainer, workload: Workload, around: Surroundings): Iterable<Hazard> {
  const mounts = mountsOf(placed, workload);
  const disk = mounts.find(isPersistent);
  if (disk === undefined || placed.role !== 'main' || placed.container.command !== undefined) return;
  const { name, definition, traits } = imageOf(placed.container, around);
  const [, usual, use] = DATABASES.find(([pattern]) => pattern.test(name)) ?? [];
  if (usual === undefined) return;
  const { object } = workload;
  const { variables, words, files, hasAllVariables } = settingsOf(workload, placed, around);
  const settings = [...variables.values(), ...words, ...files.values()];
  const isNamed = (folder: string): boolean => settings.some(({ text }) => text.includes(folder));
  const held =
    mountAt(usual, mounts) ??
    mounts.find(({ at }) => isWithin(at, usual)) ??
    mounts.find((one) => isPersistent(one) && isNamed(one.at));
  if (held === undefined) {
    const mayBeMoved = !hasAllVariables || words.some(({ text }) => !text.startsWith('-')) || variables.has('PGDATA');
    // The rule for image files knows the data folders that they describe.
    if (
      definition?.data !== undefined ||
      mayBeMoved ||
      /backup|dump|init|log|conf|plugin|dashboard/i.test(disk.at + disk.mount.name)
    )
      return;
    const path = [...disk.path, 'mountPath'];
    yield {
      name: 'data-outside-volume',
      outcome: 'may-fail',
      path,
      ...causes.wrongFolder({ name, usual, disk, path }),
    };
    return;
  }
  const claim = held.volume?.persistentVolumeClaim?.claimName;
  if (claim === undefined || use !== 'locks' || held.mount.subPathExpr || !isTopLevel(object)) return;
  if (
    [...(placed.container.env ?? []).map(({ value }) => value), ...(placed.container.args ?? [])].some((text) =>
      text?.includes('/$('),
    )
  )
    return;
  const replicas = replicasOf(object, around) ?? 0;
  if (replicas > 1) {
    if (traits?.conditions?.some(({ when }) => when.data === 'locked')) return;
    yield {
      name: 'data-folder-shared',
      outcome: /postg|pgvector|timescale/.test(name) ? 'may-fail' : 'fails',
      path: ['spec', 'replicas'],
      ...causes.sharedFolder({ replicas, name, claim }),
    };
  } else if (
    needsExtraPod(object, around) &&
    (placed.container.readinessProbe !== undefined || !KEEPS_RUNNING.test(name))
  ) {
    yield {
      name: 'disk-blocks-update',
      outcome: 'can-hang',
      path: ['spec', 'strategy'],
      ...causes.lockedInUpdate({ name, claim }),
    };
  }
}
