// Finds the learner's file that a script could not apply.
import type { CustomResourceDefinition } from '../../../../api/apiextensions/custom-resource-definition/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { resourceByKind } from '../../../../clients/kubectl/resources.ts';
import { filesInMemory } from '../../../../clients/rendering/files-in-memory.ts';
import type { AuditEvent } from '../../../../components/apiserver/audit/audit-record.ts';
import type { Status } from '../../../../api/shared/errors/status.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { refusalOf } from '../../../../manifests/project/delivery/refusal.ts';
import { loadProject } from '../../../../manifests/project/load-project.ts';
import { explainRefusal, type Refusal, type RefusedFile, refusalText } from '../../../../manifests/project/refused-file.ts';
import { isNamed, type Release, releaseOf } from '../../../../manifests/project/release.ts';
import { Definitions } from '../../../../manifests/validation/definitions.ts';
import type { RequirementResult } from '../result-types.ts';
import type { MilestoneRun } from './milestone-run.ts';

export interface FailedScript {
  readonly text: string;
  readonly error: string;
  /** The writes that the API server has refused. */
  readonly refused: readonly AuditEvent[];
}

const ROOT = '/workspace';
const APPLIED_PATH = /\s(?:-f|-k|--filename|--kustomize)[ =]["']?([\w./-]+)/g;

/** Undefined if none of the files that the script names is to blame. */
export function refusedFileIn(run: MilestoneRun, script: FailedScript): Pick<RequirementResult, 'text' | 'place'> | undefined {
  const files = filesInMemory(Object.fromEntries(Object.entries(run.files).map(([path, text]) => [`${ROOT}/${path}`, text])));
  const paths = [...script.text.matchAll(APPLIED_PATH)].map(([, path = '']) => `${ROOT}/${path}`.replaceAll(/\/\.(?=\/|$)|\/$/g, ''));
  if (paths.length === 0) return undefined;
  const request = { ...run.setup.choice, paths, project: ROOT, namespace: run.namespace, isLiteral: true };
  const definitions = new Definitions();
  const installed = run.store.listAt<CustomResourceDefinition>('customresourcedefinitions');
  definitions.setCluster(
    installed.map(({ metadata }) => metadata.name),
    installed,
  );
  const project = loadProject().readProject(request, files, definitions);
  const release = releaseOf(project);
  const explain = (refusal: Refusal): RefusedFile => explainRefusal(refusal, release, definitions);
  const [refusal] = refusalsIn(release, script, (each) => explain(each).problems.length > 0);
  if (refusal === undefined) return undefined;
  const refused = explain(refusal);
  if (refused.place === undefined) return undefined;
  const place = { file: refused.place.path.slice(ROOT.length + 1), line: refused.place.line };
  const isOnlyOfServer = refused.problems.length === 0 && 'manifest' in refusal && isNamed(refusal.manifest);
  const subject = isOnlyOfServer ? `${titleOf(refusal.manifest)} is rejected: ` : '';
  return { place, text: `${place.file}:${place.line}: ${subject}${refusalText(refused).replaceAll(`${ROOT}/`, '')}` };
}

function refusalsIn(
  { parts, objects }: Release,
  { error, refused }: FailedScript,
  isInvalid: (refusal: Refusal) => boolean,
): readonly Refusal[] {
  const ofServer = refused.flatMap(({ objectRef, responseStatus }) => {
    const answer = refusalOf({ status: responseStatus as Status, lines: [] });
    const candidates = objects.filter((object) => mayBe(object, objectRef)).map((manifest) => ({ manifest, ...answer }));
    // The log has no name for an object that the server could not decode.
    return objectRef?.name === undefined ? (candidates.find(isInvalid) ?? []) : candidates.slice(-1);
  });
  // kubectl sends no request for these.
  const unsent = parts
    .flatMap(({ manifests }) => manifests)
    .filter((manifest) => !isNamed(manifest) || error.includes(`kind "${manifest.kind}" in version "${manifest.apiVersion}"`))
    .map((manifest) => ({ manifest, field: isNamed(manifest) ? ['apiVersion'] : [], message: error }));
  return [...parts.flatMap((part) => (part.isUnreadable ? [{ part }] : [])), ...ofServer, ...unsent];
}

function mayBe({ apiVersion, kind, metadata }: KubeObject, target: AuditEvent['objectRef']): boolean {
  const { resource, apiGroup = '', name = metadata.name, namespace } = target ?? {};
  if (name !== metadata.name || (namespace && metadata.namespace && namespace !== metadata.namespace)) return false;
  const builtIn = resourceByKind(apiVersion, kind);
  return builtIn === undefined ? apiVersion.startsWith(`${apiGroup}/`) : builtIn.plural === resource;
}
