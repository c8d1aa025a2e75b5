// Finds what is wrong before anything runs: errors in the files, and objects that the API server has rejected.
import { NEEDS_IPV6 } from '../../api/core/service/ip-families.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { hasPlaceholder } from '../../manifests/application/placeholders.ts';
import { isSops } from '../../manifests/application/sops.ts';
import { createStandInTest } from '../../manifests/project/gap-problems.ts';
import type { FilePlace } from '../../manifests/project/project-types.ts';
import {
  explainRefusal,
  type FileProblem,
  problemsOfPart,
  type RefusedFile,
  refusalText,
} from '../../manifests/project/refused-file.ts';
import { isNamed, type ReleasePart } from '../../manifests/project/release.ts';
import { defineWording, type Found } from './finding.ts';
import type { Rejection, Trial, Written } from './trial.ts';

const diagnoses = defineWording({
  fileProblem: ({ problem }: { problem: FileProblem }) => ({ text: problem.sentence }),
  explained: ({ refused }: { refused: RefusedFile }) => ({ text: refusalText(refused) }),
  utf16: ({ isDockerfile }: { isDockerfile: boolean }) => ({
    text: isDockerfile
      ? 'docker build fails, because this Dockerfile is in UTF-16.'
      : 'This file is in UTF-16, so Python fails when it runs or imports it.',
    advice: 'Save it as UTF-8',
  }),
  encrypted: () => ({ text: 'SOPS has encrypted this manifest, so it was not applied.' }),
  rejected: ({ object, refused }: { object: ObjectName | undefined; refused: RefusedFile }) => ({
    text: `${object === undefined ? 'A manifest' : `${object.kind} ${object.name}`} is rejected: ${refusalText(refused)}`,
  }),
});

export function fileCauses(trial: Trial): readonly Found[] {
  const ofParts = trial.release.parts.flatMap((part) => errorsIn(trial, part));
  const rejections = trial.rejected.map((rejection) => rejectionCause(trial, rejection));
  return withRefusals(ofParts, rejections);
}

/** A Python file is only a question, because the program may never load it. */
export function encodingCauses({ request: { project, showPath }, model }: Written): readonly Found[] {
  const containers = model.around.objects.flatMap((object) => workloadOf(object)?.containers ?? []);
  const images = new Set(containers.flatMap(({ container }) => imageOf(container, model.around).traits?.project ?? []));
  return [...images].flatMap(({ dockerfile, utf16Files = [] }) =>
    utf16Files.map((path): Found => {
      const isDockerfile = path === dockerfile;
      const [type, name] = isDockerfile ? (['mistake', 'broken'] as const) : (['warning', 'doubtful'] as const);
      const places = [{ file: showPath(`${project.root}/${path}`), line: 1 }];
      return {
        type,
        question: 'predicted-failure',
        name,
        identity: path,
        ...diagnoses.utf16({ isDockerfile }),
        places,
        objects: [],
      };
    }),
  );
}

export function errorsIn(written: Written, part: ReleasePart): readonly Found[] {
  const { request, release, model } = written;
  const { definitions } = request.project;
  const problems = problemsOfPart(part.source, definitions, { ignored: request.ignored, images: model.around.images });
  const isOfStandIn = createStandInTest(part.source.leftOut ?? []);
  const causes = problems
    .filter((problem) => isWorthReporting(problem) && !isOfStandIn(problem))
    .map((problem) => problemCause(written, problem));
  const refused = part.isUnreadable ? explainRefusal({ part }, release, definitions) : undefined;
  const [first] = refused?.problems ?? [];
  if (refused === undefined || first === undefined) return causes;
  return withRefusals(causes, [{ ...problemCause(written, first), ...diagnoses.explained({ refused }) }]);
}

/** A refusal takes the place of the problem that explains it. */
function withRefusals(problems: readonly Found[], refusals: readonly Found[]): readonly Found[] {
  const isSame = (one: Found, other: Found): boolean =>
    deepEqual([one.identity, one.places], [other.identity, other.places]);
  const placed = problems.flatMap((problem) => {
    const same = refusals.filter((refusal) => isSame(refusal, problem));
    return same.length === 0 ? [problem] : same;
  });
  return [...new Set([...placed, ...refusals])];
}

function isWorthReporting({ severity, outcome, message, isUnchecked, isNearMiss }: FileProblem): boolean {
  // The model of all files gives the warnings about the application.
  if (outcome !== undefined || severity === 'information') return false;
  if (isUnchecked === true && isNearMiss !== true) return false;
  return !NEEDS_IPV6.test(message) && !(severity === 'warning' && /deprecated/i.test(message));
}

function problemCause(written: Written, problem: FileProblem): Found {
  const [type, name] =
    problem.severity === 'error' ? (['mistake', 'invalid'] as const) : (['warning', 'doubtful'] as const);
  return {
    type,
    name,
    identity: identityOfProblem(problem),
    quickFix: problem.quickFix,
    ...diagnoses.fileProblem({ problem }),
    places: linesOf(written, problem),
    objects: [],
  };
}

function linesOf({ request }: Written, place: FilePlace | undefined): Found['places'] {
  return place === undefined ? [] : [{ file: request.showPath(place.path), line: place.line }];
}

/**
 * Copies of one mistake break the same rule in the same field, with the same answer of Kubernetes or else the same
 * marked text.
 */
function identityOfProblem({ rule, code, subject, original, path, start, marked }: FileProblem): Found['identity'] {
  // Such a mark does not show the cause.
  if (rule === undefined || rule === 'render-error' || rule === 'invalid-file') return [rule, code, path, start];
  return [rule, code, subject, original ?? marked];
}

function rejectionCause(written: Written, rejection: Rejection): Found {
  const { manifest, message } = rejection;
  const { release, request } = written;
  const refused = explainRefusal(rejection, release, request.project.definitions);
  const object = isNamed(manifest)
    ? { ...objectNameOf(manifest), namespace: manifest.metadata.namespace ?? release.namespace }
    : undefined;
  const cause = {
    name: 'rejected',
    places: linesOf(written, refused.place),
    objects: object === undefined ? [] : [object],
  };
  if (isSops(manifest))
    return { ...cause, objects: [], type: 'warning', identity: 'encrypted', ...diagnoses.encrypted() };
  const namespace = object?.kind === 'Namespace' ? object.name : object?.namespace;
  const isLimit = message.includes('conversion webhook') || hasPlaceholder(String(namespace));
  const [problem] = refused.problems;
  if (problem === undefined || isLimit)
    return {
      ...cause,
      type: isLimit ? 'limit' : 'mistake',
      identity: refusalText(refused),
      ...diagnoses.rejected({ object, refused }),
    };
  return {
    ...problemCause(written, problem),
    ...cause,
    type: 'mistake',
    name: 'invalid',
    ...diagnoses.explained({ refused }),
  };
}
