// Tells which custom kinds an application defines itself, and which ones a stand-in may define for it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { delivers } from '../../change/watch/custom-kinds.ts';
import type { RehearsalRun } from './rehearsal-run.ts';

/**
 * These observe an application, deliver its files, or make Secrets that have stand-ins. It runs the same without their
 * operators.
 */
const ACCESSORY_GROUPS =
  /^(?:monitoring\.(?:coreos|googleapis)\.com|cert-manager\.io|external-secrets\.io|bitnami\.com|(?:kustomize|source)\.toolkit\.fluxcd\.io)$/;

export interface MissingKind {
  readonly group: string;
  readonly version: string;
  /** The application's own definition of the kind. */
  readonly definition: KubeObject | undefined;
}

/** Undefined if the error of kubectl or helm is about something else. */
export function missingKind(run: RehearsalRun, error: string): MissingKind | undefined {
  const [, kind, group = '', version = ''] =
    /no matches for kind "([^"]*)" in version "([^/"]+)\/([^"]*)"/.exec(error) ?? [];
  return kind === undefined ? undefined : { group, version, definition: definitionOf(run, group, kind) };
}

export function hasStandInDefinition({ store }: RehearsalRun, { apiVersion, kind }: KubeObject): boolean {
  const definition = store.objectAt(`customresourcedefinitions/${store.catalog.kindOf(apiVersion, kind)?.collection}`);
  return definition !== undefined && standInTexts(definition).length > 0;
}

/** Scenarios leave such an object out. */
export function isAccessory(run: RehearsalRun, object: KubeObject): boolean {
  const group = groupOf(object.apiVersion);
  const isOfTool = delivers(object) || (group === 'argoproj.io' && object.kind === 'AppProject');
  // The reader has then followed these objects, and has named what they fetch from elsewhere.
  if (isOfTool && run.setup.release.parts.some(({ source }) => source.delivery?.place !== undefined)) return true;
  return ACCESSORY_GROUPS.test(group) && hasStandInDefinition(run, object);
}

/** The definitions in a chart's crds/ are among the applied objects. */
function definitionOf(run: RehearsalRun, group: string, kind: string): KubeObject | undefined {
  return [...run.setup.release.objects, ...run.objects].find(
    (object) =>
      object.kind === 'CustomResourceDefinition' &&
      valueAt(object, ['spec', 'group']) === group &&
      valueAt(object, ['spec', 'names', 'kind']) === kind,
  );
}
