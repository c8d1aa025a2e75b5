// Writes the volumes of a pod, with the claims, ConfigMaps and Secrets behind them.
import { nameOf } from '../../../sources/source-of.ts';
import { textAt } from '../entries.ts';
import type { Addresses } from './addresses.ts';
import { type Comment, commented } from './commented-yaml.ts';
import { ALREADY_PUBLIC } from './container.ts';
import { type Conversion, type PlannedService, manifest, SECRETS_FILE, validKey } from './conversion.ts';
import type { Mount, MountedFiles } from './mounts.ts';

export type AllMounts = ReadonlyMap<PlannedService, readonly Mount[]>;

export interface Volumes {
  readonly volumeMounts: readonly unknown[];
  readonly volumes: readonly unknown[];
  readonly objects: readonly unknown[];
  /** It moves a database's files into a folder that its user can own. */
  readonly dataVariable: unknown;
}

const POSTGRES_HOME = '/var/lib/postgresql';
/** These programs set up their data only in an empty folder, and the root of a new disk contains lost+found. */
const NEEDS_EMPTY_FOLDER = /^\/var\/lib\/(?:postgresql|mysql)|\/pgdata$/;

export function claimsOf(mounts: readonly Mount[] = []): readonly string[] {
  return mounts.flatMap(({ storage }) => (storage.type === 'claim' ? storage.id : []));
}

/** The first Deployment among all workloads that share claims with this one, directly or through others. */
export function firstSharer(plan: PlannedService, all: AllMounts): PlannedService {
  const group = new Set([plan]);
  for (const member of group)
    for (const [other, mounts] of all)
      if (claimsOf(mounts).some((id) => claimsOf(all.get(member)).includes(id))) group.add(other);
  return [...all.keys()].find((each) => group.has(each) && !each.isJob) ?? plan;
}

export function volumesOf(plan: PlannedService, all: AllMounts, conversion: Conversion, addresses: Addresses): Volumes {
  const volumes = new Map<string, unknown>();
  const objects: unknown[] = [];
  const volumeMounts = (all.get(plan) ?? []).map((mount) => {
    const { storage, target, comments } = mount;
    if (storage.type === 'nothing') return commented(undefined, ...comments);
    const volumeName = (id: string, wanted: string): string => conversion.nameFor(`volume of ${plan.name}`, id, wanted);
    if (storage.type === 'claim') {
      const claimName = conversion.nameFor('claim', storage.id, storage.name);
      const name = volumeName(storage.id, claimName);
      volumes.set(name, { name, persistentVolumeClaim: { claimName } });
      const spec = {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: commented('1Gi', 'Compose has no sizes, so this is a guess.') } },
      };
      if (conversion.isFirstUse('claim', claimName))
        objects.push(
          commented(
            manifest('v1', 'PersistentVolumeClaim', claimName, { spec }),
            "It starts empty. Unlike Docker, Kubernetes doesn't copy the image's files into it.",
          ),
        );
      return commented(
        { name, ...claimPlace(mount, storage.id, plan, all), readOnly: mount.isReadOnly || undefined },
        ...comments,
      );
    }
    if (!('texts' in storage)) {
      const name = volumeName(target, nameOf(target));
      volumes.set(name, { name, emptyDir: { medium: storage.type === 'memory' ? 'Memory' : '' } });
      return commented({ name, mountPath: target }, ...comments);
    }
    const { volume, object, keys, name: objectName, comments: notes } = filesVolume(storage, conversion, addresses);
    const name = volumeName(storage.id, objectName);
    volumes.set(name, commented({ name, ...volume }, ...notes));
    objects.push(object);
    return commented({ name, mountPath: target, subPath: storage.isFolder ? undefined : keys[0] }, ...comments);
  });
  return { volumeMounts, volumes: [...volumes.values()], objects, dataVariable: dataVariable(plan, all) };
}

function dataVariable(plan: PlannedService, all: AllMounts): unknown {
  const { settings, service, definition } = plan;
  const folder = `${POSTGRES_HOME}/data`;
  const hasClaim = all.get(plan)?.some(({ target, storage }) => target === folder && storage.type === 'claim');
  const hasUser = /^[1-9]/.test(textAt(settings, 'user') ?? '');
  if (!hasClaim || !hasUser || service.variables.has('PGDATA') || definition?.volumes?.includes(POSTGRES_HOME))
    return undefined;
  return commented(
    { name: 'PGDATA', value: `${folder}/pgdata` },
    'PostgreSQL must own its folder, but the volume belongs to root.',
  );
}

/** All users of a claim must see the same folder, so one database among them decides for all. */
function claimPlace(
  { target, subPath }: Mount,
  id: string,
  { definition, service }: PlannedService,
  all: AllMounts,
): object {
  const needsEmptyFolder = [...all].some(([user, mounts]) =>
    mounts.some(
      (each) =>
        claimsOf([each]).includes(id) &&
        (NEEDS_EMPTY_FOLDER.test(each.target) ||
          each.target === user.service.variables.get('PGDATA')?.text ||
          (each.target === user.definition?.data?.folder &&
            user.definition.conditions?.some(({ when }) => when.dataHas))),
    ),
  );
  const hasMoved =
    target === `${POSTGRES_HOME}/data` &&
    definition?.volumes?.includes(POSTGRES_HOME) &&
    !service.variables.has('PGDATA');
  return {
    mountPath: hasMoved
      ? commented(POSTGRES_HOME, `From version 18 on, PostgreSQL doesn't start with a volume at ${target}.`)
      : target,
    subPath:
      subPath ??
      (needsEmptyFolder
        ? commented('data', 'The program needs an empty folder, and the top of a new disk contains lost+found.')
        : undefined),
  };
}

function filesVolume(
  { type, id, name: wanted, texts, source, isFolder }: MountedFiles,
  conversion: Conversion,
  addresses: Addresses,
) {
  const kind = type === 'ConfigMap' ? type : 'Secret';
  const name = conversion.nameFor(kind, id, wanted);
  const paths = [...texts.keys()];
  const keys = paths.map(
    (path, at) =>
      (paths.findIndex((each) => validKey(each) === validKey(path)) === at ? '' : `${at}-`) + validKey(path),
  );
  const values = [...texts.values()];
  const fields = {
    items:
      isFolder && paths.some((path, at) => path !== keys[at])
        ? paths.map((path, at) => ({ key: keys[at], path }))
        : undefined,
    defaultMode: values.some((text) => text?.startsWith('#!'))
      ? commented(0o755, 'This is the mode 0755, so that scripts can run.')
      : undefined,
  };
  const volume =
    kind === 'ConfigMap' ? { configMap: { name, ...fields } } : { secret: { secretName: name, ...fields } };
  const result = { name, keys, volume, object: undefined, comments: [] as readonly Comment[] };
  if (type === 'private') {
    for (const [at, key] of keys.entries()) conversion.privateSecret(name, source).set(key, values[at]);
    return { ...result, comments: [`The content of ${source} stays out of Git. It goes into ${SECRETS_FILE}.`] };
  }
  if (values.length === 0 || values.includes(undefined)) {
    const resource = kind === 'Secret' ? 'secret generic' : 'configmap';
    const origin = isFolder ? 'FOLDER' : `${keys[0]}=FILE`;
    const command = `kubectl create ${resource} ${name} --from-file=${origin}`;
    return {
      ...result,
      comments: [
        `${source} is missing, outside the project, too large, or not text. Create this ${kind} yourself:`,
        { command },
      ],
    };
  }
  const data = Object.fromEntries(
    keys.map((key, at) => [key, kind === 'Secret' ? values[at] : addresses.renamed(values[at] ?? '')]),
  );
  const object =
    kind === 'Secret'
      ? commented(manifest('v1', kind, name, { stringData: data }), `A copy of ${source}. ${ALREADY_PUBLIC}`)
      : commented(
          manifest('v1', kind, name, { data }),
          `A copy of ${source}. The container can read it, but can't change it.`,
        );
  return conversion.isFirstUse(kind, name) ? { ...result, object } : result;
}
