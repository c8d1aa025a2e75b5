// `kubelab draw`: writes the picture of the application in manifests as an SVG file, and reports all that the picture leaves out.
import path from 'node:path';
import { counted, listed } from '../base/text/phrases.ts';
import { svgFile } from '../clients/drawing/svg-file.ts';
import { type DrawnObjects, drawnObjects, MAX_DRAWN_OBJECTS } from '../clients/manifests/picture/drawn-objects.ts';
import { filesDiagram } from '../clients/manifests/picture/files-diagram.ts';
import { commonFolderOf } from '../clients/manifests/warnings/folders.ts';
import { Kustomizations } from '../clients/manifests/warnings/kustomizations.ts';
import { unknownNameHint } from '../clients/manifests/warnings/switches.ts';
import type { ManifestFile } from '../clients/manifests/warnings/written-document.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { createLocator, lineOf } from './check-file.ts';
import { catalogueOf } from './check-sources.ts';
import type { DrawArguments } from './draw-arguments.ts';
import { type DrawSources, readDrawSources } from './draw-sources.ts';
import { problemLine, problemsOf } from './source-findings.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { checkOutput } from './output-file.ts';

/** Two versions of an application repeat all their objects. */
const MAX_REPEATED = 3;
const TEMPLATE = 'This is a template, so it is not drawn. Render it first, for example: helm template CHART | kubelab draw -';

/** Returns the exit code: 1 if there is no picture, or if it leaves out a manifest. A problem that it shows does not count. */
export function draw(args: DrawArguments, output: Output): 0 | 1 {
  try {
    return drawFiles(args, output);
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

function drawFiles(args: DrawArguments, output: Output): 0 | 1 {
  const { namespace, ignored, level, theme, size } = args;
  const fail = (...errors: readonly string[]): 1 => {
    for (const error of errors) output.err(`error: ${error}`);
    return 1;
  };
  for (const hint of ignored.flatMap((name) => unknownNameHint(name) ?? [])) output.err(`warning: --ignore: ${hint}`);
  const images = catalogueOf(args.images, output);
  if (images === undefined) return 1;
  const sources = readDrawSources(args);
  if (sources.errors.length > 0) return fail(...sources.errors);
  const rendered = new Map(sources.rendered.map((each) => [each.rendered.source.path, each.rendered.file()]));
  const files = new Map<string, ManifestFile>([...rendered, ...sources.files]);
  const inputs = [...sources.files.keys(), ...sources.rendered.flatMap((each) => each.rendered.paths)];
  const target = args.output === undefined ? undefined : checkOutput(args.output, 'svg', inputs);
  const drawn = drawnObjects({
    files,
    kustomizations: new Kustomizations(new Map()),
    folders: [],
    loose: [...rendered.keys(), ...sources.loose],
    namespace,
  });
  const { length } = drawn.objects;
  const errors = errorLines(drawn, sources);
  for (const line of [...errors, ...warningLines(drawn, sources, errors), ...namespaceHint(drawn, namespace)]) output.err(line);
  if (length === 0) return fail('the files have no valid Kubernetes object to draw');
  if (length > MAX_DRAWN_OBJECTS)
    return fail(`the files have ${length} objects, and the limit is ${MAX_DRAWN_OBJECTS}. Draw them in parts`);
  const diagram = filesDiagram(drawn, { files, nameOf: createNamer(sources), namespace, ignored, images });
  if (diagram.cards.length === 0) return fail('the files have no workload, Service or other object that the picture shows');
  const title = `${titleOf(args.files)}${errors.length > 0 ? ' (incomplete: some manifests could not be read)' : ''}`;
  const svg = svgFile(diagram, { title, theme, folded: [], ...(level && { level }), ...size });
  if (target === undefined) output.out(svg.trimEnd());
  else {
    target.write(svg);
    output.out(`wrote ${args.output}: ${counted(length, 'object')}, ${counted(diagram.problems.length, 'problem')}`);
  }
  return errors.length > 0 ? fail('the picture leaves out the manifests above') : 0;
}

/** The errors that `kubelab check` prints, and templates. A custom resource needs no definition to be drawn. */
function errorLines({ files: used }: DrawnObjects, { files, rendered }: DrawSources): readonly string[] {
  const inFiles = used.flatMap((key) => {
    const file = files.get(key);
    const problems = file
      ?.checked()
      .problems.filter(({ severity, isUnchecked, code }) => severity === 'error' || (isUnchecked && code === 'file'));
    if (file === undefined || problems === undefined || problems.length === 0) return [];
    return problems.map(createLocator(file.source)).map((finding) => {
      const explanation = finding.severity === 'error' ? finding.explanation : TEMPLATE;
      return lineOf({ ...finding, severity: 'error', explanation, fixes: [] });
    });
  });
  const inSources = problemsOf(rendered, { purpose: 'command' })
    .filter(({ problem: { severity, code } }) => severity === 'error' || code === 'helm' || code === 'kustomize')
    .map(({ source, problem }) => problemLine({ source, problem: { ...problem, severity: 'error' } }));
  return [...inFiles, ...inSources];
}

function warningLines({ replaced }: DrawnObjects, { files, unlisted }: DrawSources, errors: readonly string[]): readonly string[] {
  const nameOf = (key: string): string => files.get(key)?.source.file ?? shown(key);
  const rest = replaced.length - MAX_REPEATED;
  return [
    // A build that fails has not read all the files that it names.
    ...(errors.length === 0 ? unlisted : [])
      .filter((key) => (files.get(key)?.checked().objects ?? 0) > 0)
      .map((key) => `warning: the kustomization beside ${nameOf(key)} does not name it, so it is not drawn`),
    ...replaced.slice(0, MAX_REPEATED).map(({ earlier, later: { object, source } }) => {
      const places = earlier.source === source ? `twice in ${nameOf(source)}` : `in ${nameOf(earlier.source)} and in ${nameOf(source)}`;
      return `warning: ${object.kind} ${object.metadata.name} is ${places}. The picture shows the later one`;
    }),
    ...(rest > 0
      ? [`warning: ${counted(rest, 'more object')} ${rest === 1 ? 'is' : 'are'} repeated. Name only one version of the application`]
      : []),
  ];
}

/** Some applications name their namespace only in a few manifests, and expect `kubectl apply -n` for the others. */
function namespaceHint({ objects }: DrawnObjects, namespace: string): readonly string[] {
  const unnamed = objects.filter(
    ({ object, origin }) => object.metadata.namespace === namespace && !origin?.written.object.metadata.namespace,
  );
  const [other, ...more] = new Set(objects.flatMap(({ origin }) => origin?.written.object.metadata.namespace ?? []));
  if (unnamed.length === 0 || other === undefined || other === namespace || more.length > 0 || namespace !== 'default') return [];
  return [`warning: objects that name no namespace are drawn in default, while the others are in ${other}. To join them, add -n ${other}`];
}

function shown(key: string): string {
  return path.relative('', key) || '.';
}

/** The picture may be published, so its notes name files from their common folder, and no folder above it. */
function createNamer({ files, loose, rendered }: DrawSources): (key: string) => string {
  const parts = rendered.flatMap((each) => each.rendered.paths.filter((key) => each.files.bytes(key) !== undefined));
  const { length } = commonFolderOf([...loose, ...parts]);
  return (key) => (files.get(key)?.source.file === '-' ? 'standard input' : key.slice(length).replace(/^\//, ''));
}

function titleOf(named: readonly string[]): string {
  return listed(named.map((each) => (each === '-' ? 'standard input' : path.basename(path.resolve(each)))));
}
