// Tells which custom kinds an application defines itself.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Run } from './run.ts';

export interface MissingKind {
  readonly group: string;
  readonly version: string;
  /** The application's own definition of the kind. */
  readonly definition: KubeObject | undefined;
}

/** Undefined if the error of kubectl or helm is about something else. */
export function missingKind(run: Run, error: string): MissingKind | undefined {
  const [, kind, group = '', version = ''] = /no matches for kind "([^"]*)" in version "([^/"]+)\/([^"]*)"/.exec(error) ?? [];
  return kind === undefined ? undefined : { group, version, definition: definitionOf(run, group, kind) };
}

/** The definitions in a chart's crds/ are among the applied objects. */
function definitionOf(run: Run, group: string, kind: string): KubeObject | undefined {
  return [...run.setup.release.objects, ...run.objects].find(
    (object) =>
      object.kind === 'CustomResourceDefinition' &&
      valueAt(object, ['spec', 'group']) === group &&
      valueAt(object, ['spec', 'names', 'kind']) === kind,
  );
}
