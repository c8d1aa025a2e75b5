// What the files tell about the releases whose chart is in another repository: their names, and the storage in their values.
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import { entryOf } from '../../../clients/project/applications/heads.ts';
import { ownerName, unitKey } from '../../../clients/project/gitops/owner-facts.ts';
import type { Owner, Project } from '../../../clients/project/project-types.ts';
import { itemsAt } from '../../../clients/project/release.ts';
import { nameKey } from '../../try/trial.ts';
import type { ObjectChange } from './object-changes.ts';
import type { Observed } from './observed.ts';

export interface RemoteRelease {
  readonly owner: Owner;
  /** Of its HelmRelease or Application, or of the ApplicationSet that generates that. */
  readonly change: ObjectChange;
  readonly name: string;
  /** Of its objects. */
  readonly namespace: string | undefined;
  /** By keys such as `persistence.size`. Simplified: without `valuesFrom`. */
  readonly values: ReadonlyMap<string, unknown>;
}

const STORAGE_KEY = /persist|volumeClaim|pvc|(?:^|\.)(?:data)?storage(?:Spec)?\./i;
export const CLAIM_KEY = /(?:existingClaim|claimName)$/i;

/** Each one of the previous version, with its next version. */
export function remoteReleases(observed: Observed): readonly (readonly [RemoteRelease, RemoteRelease | undefined])[] {
  const { previous, next } = observed.projects;
  const isRemote = ({ object, parts, leftOut }: Owner): boolean =>
    object.kind !== 'Kustomization' &&
    leftOut.some(({ type }) => type === 'remote chart' || (type === 'remote base' && parts.length === 0));
  const [old, later] = [releasesIn(previous, observed), releasesIn(next, observed)];
  return [...old].flatMap(([key, release]) => (isRemote(release.owner) ? [[release, later.get(key)] as const] : []));
}

function releasesIn({ owners, applications, files, namespace: usual }: Project, { changes }: Observed): ReadonlyMap<string, RemoteRelease> {
  // Another environment may read the same file.
  const own = owners.filter(({ parent, writtenIn }) =>
    applications.some(({ owner, parts }) => owner === parent && parts.some((part) => entryOf(part) === entryOf(writtenIn))),
  );
  const releases = own.flatMap((owner): readonly RemoteRelease[] => {
    const { object, valueFiles = [], writtenIn } = owner;
    const holder = ownerName({ ...owner, object: object.generator ?? object });
    const change = changes.get(nameKey({ ...holder, namespace: holder.namespace ?? writtenIn.namespace ?? usual }));
    if (change === undefined) return [];
    const helm = [object.at('spec', 'source'), ...object.list('spec', 'sources')].map((each) => valueAt(each, ['helm'])).find(Boolean);
    const texts = [...valueFiles.map((path) => files.text(path)), stringAt(helm, 'values')];
    const layers = [
      ...texts.map((text = '') => readObjects(text).objects[0]),
      valueAt(helm, ['valuesObject']),
      object.at('spec', 'values'),
    ];
    const values = new Map(layers.flatMap((layer) => leavesOf(layer)).map(([path, value]) => [path.join('.'), value]));
    for (const each of itemsAt(helm, ['parameters'])) values.set(stringAt(each, 'name') ?? '', stringAt(each, 'value'));
    const target = object.text('spec', 'targetNamespace');
    const name = object.text('spec', 'releaseName') ?? stringAt(helm, 'releaseName') ?? [target ?? [], object.name].flat().join('-');
    const namespace = object.kind === 'Application' ? object.text('spec', 'destination', 'namespace') : (target ?? change.name.namespace);
    return [{ owner, change, name, namespace, values }];
  });
  return new Map(releases.map((each) => [unitKey(each.owner), each]));
}

export function leavesOf(value: unknown, path: Path = []): readonly (readonly [Path, unknown])[] {
  if (typeof value !== 'object' || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, Array.isArray(value) ? Number(key) : key]));
}

/** A block around the key has `enabled: false`. */
export function isSwitchedOff({ values }: RemoteRelease, key: string): boolean {
  return key.split('.').some((_, at, steps) => String(values.get([...steps.slice(0, at), 'enabled'].join('.'))) === 'false');
}

/** The blocks of values, such as `primary.persistence`, that ask the chart for a claim of its own. */
export function claimBlocksOf(release: RemoteRelease): readonly string[] {
  const entries = [...release.values];
  const blocks = entries.flatMap(([key]) => {
    const asks = /(?:persistence|persistentVolume(?:Claim)?)\.enabled$|\.(?:size|storageClass(?:Name)?|requests\.storage)$/.test(key);
    return asks && STORAGE_KEY.test(key) && !isSwitchedOff(release, key) ? key.replace(/(?:\.resources\.requests)?\.\w+$/, '') : [];
  });
  return [...new Set(blocks)].filter(
    (block) => !entries.some(([key, value]) => key.startsWith(`${block}.`) && CLAIM_KEY.test(key) && value),
  );
}
