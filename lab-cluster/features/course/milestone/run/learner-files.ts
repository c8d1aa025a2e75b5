// Reads the learner's files with the reader of projects, and points to the line of one that is refused.
import type { CustomResourceDefinition } from '../../../../api/apiextensions/custom-resource-definition/types.ts';
import type { ReleaseChoice } from '../../../../api/shared/releases/choice.ts';
import { filesInMemory } from '../../../../clients/rendering/files-in-memory.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { loadProject } from '../../../../manifests/project/load-project.ts';
import {
  explainRefusal,
  type FileProblem,
  type Refusal,
  type RefusedFile,
  refusalParts,
  refusalText,
} from '../../../../manifests/project/refused-file.ts';
import { isNamed, type Release, releaseOf } from '../../../../manifests/project/release.ts';
import { Definitions } from '../../../../manifests/validation/definitions.ts';
import type { LessonFolder } from '../../lesson.ts';
import type { RejectedFile, RequirementResult } from '../result-types.ts';
import type { MilestoneRun } from './milestone-run.ts';

interface Reading extends ReleaseChoice {
  readonly paths: readonly string[];
  readonly namespace: string;
}

const ROOT = '/workspace';
const MAX_FIX_LINES = 4;

export class LearnerFiles {
  readonly release: Release;
  readonly #definitions = new Definitions();
  readonly #files: LessonFolder;

  constructor(run: MilestoneRun, paths: readonly string[]) {
    const installed = run.store.listAt<CustomResourceDefinition>('customresourcedefinitions');
    this.#definitions.setCluster(
      installed.map(({ metadata }) => metadata.name),
      installed,
    );
    this.#files = run.files;
    this.release = readRelease(run.files, { ...run.setup.choice, paths, namespace: run.namespace }, this.#definitions);
  }

  get unreadable(): readonly Refusal[] {
    return this.release.parts.flatMap((part) => (part.isUnreadable ? [{ part }] : []));
  }

  explain(refusal: Refusal): RefusedFile {
    return explainRefusal(refusal, this.release, this.#definitions);
  }

  describe(refusal: Refusal): Pick<RequirementResult, 'text' | 'place' | 'rejection'> {
    const refused = this.explain(refusal);
    const isOnlyOfServer = refused.problems.length === 0 && 'manifest' in refusal && isNamed(refusal.manifest);
    const subject = isOnlyOfServer ? `${titleOf(refusal.manifest)} is rejected: ` : '';
    const relative = (text: string): string => text.replaceAll(`${ROOT}/`, '');
    const text = subject + relative(refusalText(refused));
    const { sentence, original } = refusalParts(refused);
    const rejection = { sentence: subject + relative(sentence), original: relative(original) };
    // The validator says nothing about YAML that doesn't look like a manifest.
    const found =
      refused.place ??
      ('part' in refusal && 'text' in refusal.part.source ? { path: refusal.part.path, line: 1 } : undefined);
    if (found === undefined) return { text, rejection };
    const place = { file: found.path.slice(ROOT.length + 1), line: found.line };
    const fix = fixOf(refused.problems[0], (this.#files[place.file] ?? '').replaceAll('\r\n', '\n'));
    return { place, text: `${place.file}:${place.line}: ${text}`, rejection: { ...rejection, fix } };
  }
}

/** A file that is still blank does not count, so a blank kustomization.yaml makes no overlay of its folder. */
export function readRelease(
  folder: LessonFolder,
  { paths, ...wanted }: Reading,
  definitions = new Definitions(),
): Release {
  const written = Object.entries(folder).filter(([, text]) => text.trim() !== '');
  const files = filesInMemory(Object.fromEntries(written.map(([path, text]) => [`${ROOT}/${path}`, text])));
  const named = paths.map((path) => `${ROOT}/${path}`.replaceAll(/\/\.(?=\/|$)|\/$/g, ''));
  return releaseOf(
    loadProject().readProject({ ...wanted, paths: named, project: ROOT, isLiteral: true }, files, definitions),
  );
}

function fixOf(problem: FileProblem | undefined, text: string): RejectedFile['fix'] {
  const { title, changes = [] } = problem?.fixes.find(({ isLastResort }) => !isLastResort) ?? {};
  if (title === undefined || changes.length === 0) return undefined;
  const fixed = changes
    .toSorted((a, b) => b.start - a.start)
    .reduce((whole, change) => whole.slice(0, change.start) + change.text + whole.slice(change.end), text);
  const [before, after] = [text.split('\n'), fixed.split('\n')];
  const first = after.findIndex((line, index) => line !== before[index]);
  const last = after.findLastIndex((line, index) => line !== before[index + before.length - after.length]);
  const lines = after.slice(first, last + 1).slice(0, MAX_FIX_LINES);
  const indent = Math.min(...lines.map((line) => line.search(/\S/)).filter((column) => column >= 0));
  return { title, changes, lines: lines.map((line) => line.slice(indent)) };
}
