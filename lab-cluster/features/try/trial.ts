// The state of one try: the files, their model, and the cluster that runs them.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import type { Release, ReleasePart } from '../../manifests/project/release.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import type { Run } from '../runner/run.ts';
import type { Found } from './finding.ts';
import type { FileLine, Written } from './try-types.ts';

export type { Written };

export interface Trial extends Written {
  readonly cluster: Cluster;
  /** The user's objects as the API server has returned them, by `plural/namespace/name`. */
  readonly applied: Map<string, KubeObject>;
  /** It knows what was still pending at its end. */
  readonly run: Run;
  readonly rejected: Rejection[];
  /** What the try has gone past: commands and objects that it has left out, and the refusals of helm and kubectl. */
  readonly skipped: Found[];
}

export interface Rejection {
  readonly manifest: unknown;
  readonly field: Path;
  readonly message: string;
}

/** The same for all manifests of one object, also with stand-ins. */
export function identityOf(manifest: unknown, release: Release): string {
  const metadata = valueAt(manifest, ['metadata']);
  const name = stringAt(metadata, 'name') || stringAt(metadata, 'generateName');
  return [
    stringAt(manifest, 'apiVersion'),
    stringAt(manifest, 'kind'),
    stringAt(metadata, 'namespace') || release.namespace,
    name,
  ].join(' ');
}

/** Whether Flux or Argo CD applies the part. */
export function isDelivered({ request }: Written, { source }: ReleasePart): boolean {
  return request.project.applications.some((each) => each.isDelivered && each.parts.includes(source));
}

export function linesOfField(written: Written, object: KubeObject, field: Path): readonly FileLine[] {
  return linesOfName(written, objectNameOf(object), field);
}

export function linesOfName({ release, request }: Written, object: ObjectName, field: Path): readonly FileLine[] {
  const place = release.placeOf(object, field) ?? release.placeOf({ ...object, kind: 'Rollout' }, field);
  return place === undefined ? [] : [{ file: request.showPath(place.path), line: place.line }];
}
