// `kubelab check`: prints the errors and warnings that the editor shows in manifests, charts and overlays, and says what it has not checked.
import { Definitions } from '../clients/manifests/definitions.ts';
import { roleOfFile } from '../clients/manifests/manifest-file.node.ts';
import type { Problem } from '../clients/manifests/manifest-types.ts';
import type { ClusterObjects } from '../clients/manifests/warnings/cluster-objects.ts';
import { KUSTOMIZATION } from '../clients/manifests/warnings/kustomizations.ts';
import { unknownNameHint } from '../clients/manifests/warnings/switches.ts';
import type { CheckArguments } from './arguments.ts';
import { checkSource, createLocator, lineOf } from './check-file.ts';
import { showFinding } from './check-screen.ts';
import { catalogueOf, readSources } from './check-sources.ts';
import { keyOf, warningsIn } from './check-warnings.ts';
import { isInChart, type NamedSource, renderNamed } from './named-sources.ts';
import { findingOf, problemsOf, unusedValueFiles } from './source-findings.ts';
import type { Output } from '../host/node/terminal-output.ts';

/** For the warnings, the objects of all files are in memory together, too. */
const MAX_WARNED_CHARACTERS = 64_000_000;
const NOT_WARNED = 'warning: the files have more than 64 MB together, so they get no warnings about applications. Check them in parts';
const NO_RELEASE = '--namespace is for the release of a Helm chart, and the arguments have no chart';
const UNCHECKED =
  'error: some manifests were not checked. Add the definitions of custom resources and render templates, or allow this with --unchecked note';

/** Returns the exit code: 1 if there are errors, or input that should have been checked and was not. With `--strict`, warnings count. */
export function check(args: CheckArguments, output: Output, cluster?: ClusterObjects): 0 | 1 {
  const { files, format, unchecked, isStrict, ignored, images } = args;
  for (const hint of ignored.flatMap((name) => unknownNameHint(name) ?? [])) output.err(`warning: --ignore: ${hint}`);
  const catalogue = catalogueOf(images, output);
  if (catalogue === undefined) return 1;
  // A custom resource is checked by a definition in any of the files.
  const definitions = new Definitions();
  const { sources: rendered, plain, errors: refused } = renderNamed(args, definitions);
  const { sources, errors: unread } = readSources(plain, createPartTest(rendered));
  const errors = [...refused, ...unread.filter((error) => !refused.some((other) => error.startsWith(other)))];
  if (args.namespace !== undefined && errors.length === 0 && rendered.every((each) => each.rendered.source.type !== 'chart'))
    errors.push(NO_RELEASE);
  for (const { file, text } of sources) definitions.setFile(file, text);
  for (const { rendered: each } of rendered) definitions.setFile(each.source.path, each.text());
  const withoutObjects = new Set(files);
  for (const { named, rendered: each } of rendered) if (each.rendering.documents.length > 0) withoutObjects.delete(named);
  let hasUnchecked = false;
  const judged = <T extends Problem>(problem: T): T => {
    if (unchecked !== 'error' || problem.isUnchecked !== true) return problem;
    hasUnchecked = true;
    return { ...problem, severity: 'error' };
  };
  const isTooLarge = sources.reduce((sum, { text }) => sum + text.length, 0) > MAX_WARNED_CHARACTERS;
  if (isTooLarge) output.err(NOT_WARNED);
  const checked = sources.map((source) => ({ source, ...checkSource(source, definitions), ...(isTooLarge && { documents: [] }) }));
  const options = { purpose: 'command', ignored, images: catalogue, cluster } as const;
  const warningsOf = warningsIn(checked, options);
  const inFiles = checked.flatMap(({ source, problems: own, objects }) => {
    if (objects > 0) withoutObjects.delete(source.named);
    const all = [...own, ...warningsOf(source)].sort((a, b) => a.start - b.start);
    // Helm never installs the examples and tests in a chart's folder, so they need not be checkable.
    const isBesideChart = source.file !== source.named && isInChart(source.file, rendered);
    return (isBesideChart ? all.filter((problem) => !isAboutOtherFile(problem)) : all.map(judged)).map(createLocator(source));
  });
  const inSources = problemsOf(rendered, options).map(({ source, problem }) => findingOf({ source, problem: judged(problem) }));
  const findings = [...inFiles, ...inSources, ...unusedValueFiles(rendered)];
  const { terminal } = output;
  if (format === 'json')
    output.out(
      JSON.stringify(
        findings.map(({ excerpt: _, ...finding }) => finding),
        undefined,
        2,
      ),
    );
  else if (terminal !== undefined) for (const finding of findings) showFinding(terminal, finding);
  else for (const finding of findings) output.out(lineOf(finding));
  const hasErrors = errors.length > 0 || findings.some(({ severity }) => severity === 'error');
  // A file without objects has its own finding. It may be one of several that a pattern matched.
  const isFile = new Set(sources.map(({ file }) => file));
  const empty = [...withoutObjects].filter((named) => !isFile.has(named) || withoutObjects.size === new Set(files).size);
  for (const error of hasErrors ? errors : empty.map((named) => `"${named}" has no Kubernetes object to check`))
    output.err(`error: ${error}`);
  if (hasUnchecked) output.err(UNCHECKED);
  const hasWarnings = isTooLarge || findings.some(({ severity }) => severity === 'warning');
  return hasErrors || empty.length > 0 || (isStrict && hasWarnings) ? 1 : 0;
}

function isAboutOtherFile({ code, severity, isUnchecked }: Problem): boolean {
  return code === 'file' && severity === 'information' && isUnchecked !== true;
}

/** The check of a chart or an overlay covers its files. Those of an overlay that cannot be built are checked one by one. */
function createPartTest(sources: readonly NamedSource[]): (file: string) => boolean {
  const built = sources.filter(({ rendered: { source, rendering } }) => source.type === 'overlay' && rendering.documents.length > 0);
  const parts = new Set([
    ...built.flatMap(({ rendered }) => rendered.paths),
    ...sources.flatMap(({ rendered }) => rendered.rendering.documents.map(({ source }) => source)),
  ]);
  const isOfChart = (file: string, chart: NamedSource): boolean =>
    isInChart(file, [chart]) &&
    (roleOfFile(file) !== 'manifest' || /\/(?:crds|files)\//.test(keyOf(file).slice(chart.rendered.source.path.length)));
  const isKustomization = (file: string): boolean =>
    KUSTOMIZATION.test(file) && sources.some(({ rendered }) => rendered.paths.includes(file));
  return (file) => parts.has(keyOf(file)) || isKustomization(keyOf(file)) || sources.some((source) => isOfChart(file, source));
}
