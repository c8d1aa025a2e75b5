// Finds the learner's file that a script could not apply.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { resourceByKind } from '../../../../clients/kubectl/resources.ts';
import type { AuditEvent } from '../../../../components/apiserver/audit/audit-record.ts';
import type { Status } from '../../../../api/shared/errors/status.ts';
import { refusalOf } from '../../../../manifests/project/delivery/refusal.ts';
import type { Refusal } from '../../../../manifests/project/refused-file.ts';
import { isNamed } from '../../../../manifests/project/release.ts';
import type { RequirementResult } from '../result-types.ts';
import { LearnerFiles } from './learner-files.ts';
import type { MilestoneRun } from './milestone-run.ts';

export interface FailedScript {
  readonly text: string;
  readonly error: string;
  /** The writes that the API server has refused. */
  readonly refused: readonly AuditEvent[];
}

const APPLIED_PATH = /\s(?:-f|-k|--filename|--kustomize)[ =]["']?([\w./-]+)/g;

/** The files and folders that a script names after `-f` or `-k`. */
export function pathsAppliedBy(script: string): readonly string[] {
  return [...script.matchAll(APPLIED_PATH)].map(([, path = '']) => path);
}

/** Undefined if none of the files that the script names is to blame. */
export function refusedFileIn(
  run: MilestoneRun,
  script: FailedScript,
): Pick<RequirementResult, 'text' | 'place' | 'rejection'> | undefined {
  const paths = pathsAppliedBy(script.text);
  if (paths.length === 0) return undefined;
  const files = new LearnerFiles(run, paths);
  const [refusal] = refusalsIn(files, script);
  const described = refusal && files.describe(refusal);
  return described?.place && described;
}

function refusalsIn(files: LearnerFiles, { error, refused }: FailedScript): readonly Refusal[] {
  const { parts, objects } = files.release;
  const isInvalid = (refusal: Refusal): boolean => files.explain(refusal).problems.length > 0;
  const ofServer = refused.flatMap(({ objectRef, responseStatus }) => {
    const answer = refusalOf({ status: responseStatus as Status, lines: [] });
    const candidates = objects
      .filter((object) => mayBe(object, objectRef))
      .map((manifest) => ({ manifest, ...answer }));
    // The log has no name for an object that the server could not decode.
    return objectRef?.name === undefined ? (candidates.find(isInvalid) ?? []) : candidates.slice(-1);
  });
  // kubectl sends no request for these.
  const unsent = parts
    .flatMap(({ manifests }) => manifests)
    .filter(
      (manifest) => !isNamed(manifest) || error.includes(`kind "${manifest.kind}" in version "${manifest.apiVersion}"`),
    )
    .map((manifest) => ({ manifest, field: isNamed(manifest) ? ['apiVersion'] : [], message: error }));
  return [...files.unreadable, ...ofServer, ...unsent];
}

function mayBe({ apiVersion, kind, metadata }: KubeObject, target: AuditEvent['objectRef']): boolean {
  const { resource, apiGroup = '', name = metadata.name, namespace } = target ?? {};
  if (name !== metadata.name || (namespace && metadata.namespace && namespace !== metadata.namespace)) return false;
  const builtIn = resourceByKind(apiVersion, kind);
  return builtIn === undefined ? apiVersion.startsWith(`${apiGroup}/`) : builtIn.plural === resource;
}
