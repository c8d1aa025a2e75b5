// Explains a file that a parser, a tool or the API server has refused: first the validator's line and fix, then the
// original error.
import { withoutUnreadValues } from '../../base/text/quoted-input.ts';
import { checkManifest } from '../../api/check-manifest.ts';
import { type Path, printPath, valueAt } from '../../api/shared/schema/field-path.ts';
import type { Release as Kubernetes } from '../../api/shared/releases/release.ts';
import { flattenLists } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { shortKustomizeError } from '../sources/kustomize-advice.ts';
import { fileText } from '../sources/places.ts';
import { Definitions } from '../validation/definitions.ts';
import { finished, ManifestReader } from '../validation/manifest-reader.ts';
import type { Problem } from '../validation/manifest-types.ts';
import { lineAt } from '../validation/picture/excerpt.ts';
import { movedProblem } from '../validation/reading-change.ts';
import type { ProblemOptions } from '../sources/source-types.ts';
import type { FilePlace, ManifestPart, Part, RenderedPart } from './project-types.ts';
import { inNamespace, isNamed, type Release, type ReleasePart } from './release.ts';
import { filledText, writtenRange } from './values/fills.ts';

export type Refusal =
  /** The part cannot be parsed or rendered. */
  | { readonly part: ReleasePart }
  /** `field` and `message` are those of the API server, or of the tool that sends the manifest. */
  | { readonly manifest: unknown; readonly field: Path; readonly message: string };

export interface RefusedFile {
  /** The line to change. */
  readonly place: FilePlace | undefined;
  /**
   * The validator's errors in the refused document. The first one explains the refusal. Empty if only the server
   * objects.
   */
  readonly problems: readonly FileProblem[];
  /** The error of the parser, the tool or the server. Empty if it could quote a Secret, and `problems` explain it. */
  readonly original: string;
}

export interface FileProblem extends Problem, FilePlace {
  /** What is wrong and how to repair it. */
  readonly sentence: string;
  /** The title of the first repair that the editor offers. */
  readonly quickFix: string | undefined;
  /** The text that the editor underlines. */
  readonly marked: string;
}

const MAX_ORIGINAL_LENGTH = 320;
const NODE_PORTS = 'a nodePort must be from 30000 to 32767, unless your API server has another range';

export function explainRefusal(refusal: Refusal, release: Release, definitions: Definitions): RefusedFile {
  if ('part' in refusal) {
    const { source, errors = [] } = refusal.part;
    const problems = unreadableProblems(source, definitions);
    // The tool stops at one of several broken templates, which need not be the first.
    const isOfOneFile = problems.every(({ path }) => path === problems[0]?.path);
    return { place: problems[0], problems, original: isOfOneFile ? shortError(errors[0] ?? '') : '' };
  }
  const { manifest, field, message } = refusal;
  const part = release.parts.findLast(({ manifests }) =>
    manifests.some((each) => isSame(each, manifest, release.namespace)),
  );
  const ofField = placeOfField(release, part, manifest, field);
  const distance = ({ path, line }: FilePlace): number => (path === ofField?.path ? Math.abs(line - ofField.line) : 0);
  const found = part === undefined ? [] : manifestProblems(part.source, manifest, release, definitions);
  // A misspelt kind or a field of a custom kind is only a warning, since another cluster may accept it. This one has
  // not.
  const explains = ({ severity, isNearMiss, code }: Problem): boolean =>
    severity === 'error' ||
    isNearMiss === true ||
    (severity === 'warning' && field.length > 0 && code === printPath(field));
  const problems = found.filter(explains).toSorted((a, b) => distance(a) - distance(b));
  const mayQuoteSecret = stringAt(manifest, 'kind') === 'Secret' && problems.length > 0;
  return { place: problems[0] ?? ofField, problems, original: mayQuoteSecret ? '' : shortError(message) };
}

/** It names neither the place nor the object, which each screen shows in its own way. */
export function refusalText(refused: RefusedFile): string {
  // The parser quotes a value that it cannot read, which may be a password.
  return withoutUnreadValues(wholeText(refused));
}

/**
 * The same text in two parts, for a screen that folds the original error away. That part is empty if it would add
 * nothing.
 */
export function refusalParts(refused: RefusedFile): { readonly sentence: string; readonly original: string } {
  const [problem] = refused.problems;
  if (problem === undefined) return { sentence: refusalText(refused), original: '' };
  return {
    sentence: withoutUnreadValues(problem.sentence),
    original: wholeText(refused) === problem.sentence ? '' : withoutUnreadValues(refused.original),
  };
}

function wholeText({ problems: [problem], original }: RefusedFile): string {
  if (problem === undefined)
    return original.includes('provided port is not in the valid range') ? `${NODE_PORTS}.` : original;
  const { sentence, explanation, message } = problem;
  // Without an explanation, the validator may only quote the same error.
  const isRepeat = explanation === undefined && shortKustomizeError(message).includes(original.replace(/\u2026$/, ''));
  if (original === '' || isRepeat) return sentence;
  return `${sentence.replace(/[^.?)]$/, '$&.')} Original error: ${original}`;
}

/** All that the validator says about a part. */
export function problemsOfPart(
  source: Part,
  definitions: Definitions,
  options: Pick<ProblemOptions, 'ignored' | 'images'> = {},
): readonly FileProblem[] {
  if ('text' in source)
    return textProblems(source, { start: 0, text: filledText(source.text, source.fills) }, definitions);
  return renderedProblems(source, source.only, options);
}

/** For a caller that has no project. */
export function definitionsIn({ parts }: Release, kubernetes: Kubernetes): Definitions {
  const definitions = new Definitions(undefined, kubernetes);
  for (const { path, source } of parts)
    definitions.setFile(path, 'text' in source ? source.text : source.rendered.text());
  return definitions;
}

/** kubectl stops at the first document that it cannot read. */
function unreadableProblems(source: Part, definitions: Definitions): readonly FileProblem[] {
  const isAboutReading = ({ code }: Problem): boolean => ['yaml', 'file', 'helm', 'kustomize'].includes(code);
  const whole = 'text' in source ? filledText(source.text, source.fills) : '';
  const unreadable = splitDocuments(whole).find(({ text }) => readObjects(text).errors.length > 0);
  const problems =
    'text' in source && unreadable
      ? textProblems(source, unreadable, definitions)
      : problemsOfPart(source, definitions);
  return problems
    .filter((problem) => problem.severity === 'error' || (problem.severity === 'warning' && problem.code === 'yaml'))
    .toSorted((a, b) => Number(isAboutReading(b)) - Number(isAboutReading(a)));
}

function manifestProblems(
  source: Part,
  manifest: unknown,
  release: Release,
  definitions: Definitions,
): readonly FileProblem[] {
  const { namespace = release.namespace } = source;
  const name = stringAt(valueAt(manifest, ['metadata']), 'name') ?? '';
  const itemsIn = (text: string): readonly unknown[] =>
    text.includes(name) ? flattenLists(readObjects(text).objects) : [];
  const isIt = (item: unknown): boolean => isSame(inNamespace(item, namespace), manifest, release.namespace);
  const documents =
    'text' in source ? splitDocuments(filledText(source.text, source.fills)) : source.rendered.rendering.documents;
  const document = documents.findLast(({ text }) => itemsIn(text).some(isIt));
  if (document === undefined) return [];
  const problems =
    'text' in source
      ? textProblems(source, { start: 0, ...document }, definitions)
      : renderedProblems(source, [document.text], {}).filter(({ code }) => code !== 'helm' && code !== 'kustomize');
  const item = `items[${itemsIn(document.text).findLastIndex(isIt)}]`;
  return problems.filter(({ code }) => !code.startsWith('items[') || code.startsWith(item));
}

/** `segment`: of the filled text. */
function textProblems(
  { path, text, fills, isTemplate, vendored }: ManifestPart,
  segment: { readonly start: number; readonly text: string },
  definitions: Definitions,
): readonly FileProblem[] {
  if (isTemplate === true || vendored !== undefined) return [];
  // Under the file's own name, a single document would hide the definitions in the others.
  const { problems } = finished(
    new ManifestReader(checkManifest, definitions, 'command').read(`${path}#`, segment.text),
  );
  return problems
    .map((problem) => movedProblem(problem, segment.start))
    .map((problem) => fileProblem({ ...problem, ...writtenRange(problem, fills) }, path, text));
}

function renderedProblems(
  { rendered, files, vendored }: RenderedPart,
  only: readonly string[] | undefined,
  options: Pick<ProblemOptions, 'ignored' | 'images'>,
): readonly FileProblem[] {
  const narrowed = only === undefined ? rendered : rendered.narrowedTo(only);
  return finished(narrowed.problems({ ...options, purpose: 'command' }))
    .filter(({ path }) => vendored?.includes(path) !== true)
    .map((problem) => fileProblem(problem, problem.path, fileText(files, problem)));
}

function fileProblem(problem: Problem, path: string, text: string): FileProblem {
  return {
    ...problem,
    path,
    line: lineAt(text, problem.start),
    sentence: shortKustomizeError(problem.explanation ?? problem.message),
    quickFix: problem.fixes.find(({ isLastResort }) => !isLastResort)?.title,
    marked: text.slice(problem.start, problem.end),
  };
}

/** The sent manifest can differ from the written one, for example by its stand-ins. */
function isSame(one: unknown, other: unknown, namespace: string): boolean {
  const identityOf = (manifest: unknown): string => {
    const metadata = valueAt(manifest, ['metadata']);
    const name = stringAt(metadata, 'name') ?? stringAt(metadata, 'generateName');
    return JSON.stringify([stringAt(manifest, 'kind'), stringAt(metadata, 'namespace') || namespace, name]);
  };
  return identityOf(one) === identityOf(other);
}

function placeOfField(
  release: Release,
  part: ReleasePart | undefined,
  manifest: unknown,
  field: Path,
): FilePlace | undefined {
  if (!isNamed(manifest)) return part && release.placeOfUnnamed(part.path, manifest);
  const { name, namespace } = manifest.metadata;
  // A try replaces a Rollout with a Deployment.
  return (
    release.placeOf({ kind: manifest.kind, name, namespace }, field) ??
    release.placeOf({ kind: 'Rollout', name, namespace }, field)
  );
}

/** Without the name of the file or the object, and without dumps of Go values. */
function shortError(message: string): string {
  const line = shortKustomizeError(
    message
      .replace(/^error: /, '')
      .replaceAll(/\s+/g, ' ')
      .trim(),
  )
    .replace(/^error parsing .*?: (?=error converting|the file)/, '')
    .replace(/^.*?"[^"]*" is (?:invalid|forbidden): /, '')
    .replace(/^\S+ in version "[^"]*" cannot be handled as an? \S+: /, '')
    .replace(/patch: Invalid value: ".*[\]}]": /, '')
    .replaceAll(/Invalid value: [\w.[\]&]*\{.*?\}\]?: /g, '');
  return line.length > MAX_ORIGINAL_LENGTH ? `${line.slice(0, MAX_ORIGINAL_LENGTH)}…` : line;
}
