// `kubelab what-if`: its arguments, its question and what it prints. The real command and the simulated shell each run
// the copies their own way.
import { loadKustomize } from '../../clients/kubectl/kustomize/load-kustomize.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { EditedFile, EditQuestion } from '../../pictures/inside/what-if/change-types.ts';
import type { EditedField, RunComparison, WhatIfState } from '../../pictures/inside/what-if/what-if-types.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { readCommandLine } from './command-line.ts';
import { jsonLines } from './questions.ts';
import { EXIT_CODES } from '../runner/result/result.ts';
import { keyOf, targetOf } from './targets.ts';

export interface WhatIfArguments {
  readonly command: 'what-if';
  /** Empty with `broken`. */
  readonly files: readonly string[];
  /** The object to repair: `deployment/web`. */
  readonly broken: string | undefined;
  readonly format: 'text' | 'json';
  /** Undefined: that of the context. */
  readonly namespace: string | undefined;
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
}

export interface WhatIfReport {
  readonly lines: readonly string[];
  /** For standard error. */
  readonly errors: readonly string[];
  readonly exitCode: number;
}

const FLAGS = new Set(['--repair', '--format', '--namespace', '-n', '--kubeconfig', '--context']);
const MAX_FIELDS = 12;
const KUSTOMIZATION = /^(?:kustomization\.ya?ml|Kustomization)$/;

/** Returns a sentence if the arguments have an error. */
export function parseWhatIf(args: readonly string[]): WhatIfArguments | string {
  const line = readCommandLine(args, FLAGS);
  if (typeof line === 'string') return line;
  const { words: files, values } = line;
  const [broken, format = 'text'] = [values.get('--repair'), values.get('--format')];
  if (format !== 'text' && format !== 'json') return `--format takes text or json, not "${format}"`;
  if (broken === undefined && files.length === 0)
    return 'name the edited files, or a broken object: --repair deployment/web';
  if (broken !== undefined && files.length > 0) return 'name either files or --repair, not both';
  const namespace = values.get('--namespace') ?? values.get('-n');
  return {
    command: 'what-if',
    files,
    broken,
    format,
    namespace,
    kubeconfig: values.get('--kubeconfig'),
    context: values.get('--context'),
  };
}

/** Throws an error with a sentence for the user. `absolute` turns a path of the user into one of `disk`. */
export function whatIfQuestion(
  { files, broken }: WhatIfArguments,
  namespace: string,
  disk: SourceFiles,
  absolute: (path: string) => string,
): EditQuestion {
  if (broken !== undefined) {
    const target = targetOf(broken, namespace);
    return { broken: `${target.resource.plural}/${keyOf(target)}` };
  }
  const read = (name: string): readonly EditedFile[] => {
    const text = disk.text(absolute(name));
    if (text === undefined) throw new Error(`the path "${name}" does not exist`);
    return [{ name, text }];
  };
  const filesAt = (path: string): readonly EditedFile[] => {
    const names = disk.names(absolute(path));
    if (names === undefined) return read(path);
    if (names.some((name) => /^Chart\.ya?ml$/.test(name)))
      throw new Error(`"${path}" is a chart. Write the output of "helm template" to a file, and name that`);
    if (names.some((name) => KUSTOMIZATION.test(name))) return [builtOverlay(path, absolute(path), disk)];
    const manifests = names.filter((name) => /\.(?:ya?ml|json)$/.test(name)).sort();
    if (manifests.length === 0) throw new Error(`the folder "${path}" has no manifests`);
    return manifests.flatMap((name) => read(`${path.replace(/[/\\]+$/, '')}/${name}`));
  };
  return { files: files.flatMap(filesAt), namespace };
}

/** The objects that `kubectl apply -k` would send. */
function builtOverlay(name: string, folder: string, disk: SourceFiles): EditedFile {
  const { documents, failures, unknown } = loadKustomize().renderOverlay(disk, disk.realPath?.(folder) ?? folder);
  const [[failure], [gap]] = [failures, unknown];
  if (gap !== undefined)
    throw new Error(
      `kubelab can't build "${name}": ${gap.message}\nWrite the output of "kubectl kustomize" to a file, and name that`,
    );
  if (failure !== undefined) throw new Error(`${name}: ${failure.message}`);
  return { name, text: documents.map(({ text }) => text).join('---\n') };
}

export function progressText(state: Extract<WhatIfState, { readonly share: number }>): string {
  const share = `${Math.floor(state.share * 100)}%`;
  if (state.stage === 'running') return `running two copies: ${share}`;
  if (state.stage === 'checking') return `checking whether it lasts: ${share}`;
  return `${headlineOf(state.comparison)}, confirming it with other seeds: ${share}`;
}

/** `state` is the last one. */
export function whatIfReport(state: WhatIfState, format: WhatIfArguments['format']): WhatIfReport {
  if (state.stage === 'done') {
    const { comparison } = state;
    const lines = format === 'json' ? jsonLines(jsonOf(comparison)) : textOf(comparison);
    return { lines, errors: [], exitCode: EXIT_CODES[comparison.result] };
  }
  const { reason = 'The run has stopped.', isUndecided } = state.stage === 'refused' ? state : {};
  const result = isUndecided === true ? 'not-judged' : 'failed';
  const exitCode = EXIT_CODES[result];
  if (format === 'json') return { lines: jsonLines({ result, reason }), errors: [], exitCode };
  return isUndecided === true
    ? { lines: [reason], errors: [], exitCode }
    : { lines: [], errors: [`error: ${reason}`], exitCode };
}

function jsonOf(comparison: RunComparison): object {
  const { result, ending, testedSeconds, fields, better, worse, problems, questions, table, notes } = comparison;
  const words = { headline: headlineOf(comparison), sentence: sentenceText(comparison.sentence) };
  return { result, ending, testedSeconds, ...words, fields, better, worse, problems, questions, figures: table, notes };
}

function textOf(comparison: RunComparison): readonly string[] {
  const { fields, caption, sentence, price, better, worse, problems, questions, notes, ending } = comparison;
  const section = (title: string, items: readonly string[]): readonly string[] =>
    items.length === 0 ? [] : ['', title, ...items.map((item) => `  ${item}`)];
  const more = fields.length > MAX_FIELDS ? [`and ${fields.length - MAX_FIELDS} more`] : [];
  const isPriceListed = problems.some(({ text }) => text === price);
  return [
    `${headlineOf(comparison)} (${caption})`,
    `${sentenceText(sentence)} ${isPriceListed ? '' : price}`.trim(),
    ...section('The edit', [...fields.slice(0, MAX_FIELDS).map(fieldText), ...more]),
    ...section('Better', better),
    ...section('Worse', worse),
    ...section(
      ending === 'failing' ? 'Fails with the edit' : 'Not judged',
      problems.flatMap(({ text, advice }) => [text, ...(advice === '' ? [] : [`  ${advice}`])]),
    ),
    ...section(
      'Open questions',
      questions.filter((text) => !price.includes(text)),
    ),
    ...section('Added and assumed', notes),
  ];
}

function headlineOf({ headline }: RunComparison): string {
  return headline.map(({ text }) => text).join(' ');
}

function fieldText({ object, path, name, before, after }: EditedField): string {
  return path.length === 0 ? `${name} is new` : `${object}  ${name}: ${before} → ${after}`;
}
