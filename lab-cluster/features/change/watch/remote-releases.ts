// Pairs the releases whose chart is in another repository with the fate of their HelmRelease or Application in the run.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import { entryOf } from '../../../manifests/project/applications/heads.ts';
import { ownerName, unitKey } from '../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../manifests/project/project-types.ts';
import type { Side } from '../change-types.ts';
import type { ObjectChange } from './object-changes.ts';
import type { Observed } from './observed.ts';

export interface RemoteRelease {
  readonly owner: Owner;
  /** Of its HelmRelease or Application, or of the ApplicationSet that generates that. */
  readonly change: ObjectChange;
  readonly name: string;
  /** Of its objects. */
  readonly namespace: string | undefined;
}

/** Each one of the previous version, with its next version. */
export function remoteReleases(observed: Observed): readonly (readonly [RemoteRelease, RemoteRelease | undefined])[] {
  const isRemote = ({ object, parts, leftOut }: Owner): boolean =>
    object.kind !== 'Kustomization' &&
    leftOut.some(({ type }) => type === 'remote chart' || (type === 'remote base' && parts.length === 0));
  const [old, later] = [releasesIn('previous', observed), releasesIn('next', observed)];
  return [...old].flatMap(([key, release]) => (isRemote(release.owner) ? [[release, later.get(key)] as const] : []));
}

function releasesIn(side: Side, { changes, projects }: Observed): ReadonlyMap<string, RemoteRelease> {
  const { owners, applications, namespace: usual } = projects[side];
  // Another environment may read the same file.
  const own = owners.filter(({ parent, writtenIn }) =>
    applications.some(
      ({ owner, parts }) => owner === parent && parts.some((part) => entryOf(part) === entryOf(writtenIn)),
    ),
  );
  const releases = own.flatMap((owner): readonly RemoteRelease[] => {
    const { object, writtenIn } = owner;
    const holder = ownerName({ ...owner, object: object.generator ?? object });
    const change = changes.get(nameKey({ ...holder, namespace: holder.namespace ?? writtenIn.namespace ?? usual }));
    if (change === undefined) return [];
    const helm = [object.at('spec', 'source'), ...object.list('spec', 'sources')]
      .map((each) => valueAt(each, ['helm']))
      .find(Boolean);
    const target = object.text('spec', 'targetNamespace');
    const name =
      object.text('spec', 'releaseName') ??
      stringAt(helm, 'releaseName') ??
      [target ?? [], object.name].flat().join('-');
    const namespace =
      object.kind === 'Application'
        ? object.text('spec', 'destination', 'namespace')
        : (target ?? change.name.namespace);
    return [{ owner, change, name, namespace }];
  });
  return new Map(releases.map((each) => [unitKey(each.owner), each]));
}
