// `kubelab draw`: writes the picture of the application in manifests as an SVG file, and reports all that the picture
// leaves out.
import { problemsOfGaps } from '../manifests/project/gap-problems.ts';
import path from 'node:path';
import { counted, listed } from '../base/text/phrases.ts';
import { svgFile } from '../pictures/svg-file.ts';
import { type DrawnObjects, MAX_DRAWN_OBJECTS } from '../manifests/validation/picture/drawn-objects.ts';
import { filesDiagram } from '../manifests/validation/picture/files-diagram.ts';
import { commonFolderOf } from '../manifests/validation/warnings/folders.ts';
import { unknownNameHint } from '../manifests/validation/warnings/switches.ts';
import type { Problem } from '../manifests/validation/manifest-types.ts';
import type { ManifestFile, PlacedDocument } from '../manifests/validation/warnings/written-document.ts';
import { projectNotes } from '../manifests/project/project-notes.ts';
import { projectObjects } from '../manifests/project/project-picture.ts';
import { partsOf } from '../manifests/project/release.ts';
import { writtenRange } from '../manifests/project/values/fills.ts';
import { fileText } from '../manifests/sources/places.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { createLocator, lineOf } from './check-file.ts';
import type { DrawArguments } from './draw-arguments.ts';
import { checkedManifest, chosenOf } from './check-project.ts';
import { catalogueOf, type NamedProject, readNamedProject, sourcesAmong } from './named-project.ts';
import { problemLine, problemsOf } from './source-findings.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { checkOutput } from './output-file.ts';

/** Two versions of an application repeat all their objects. */
const MAX_REPEATED = 3;
const TEMPLATE =
  'This is a template, so it is not drawn. Render it first, for example: helm template CHART | kubelab draw -';

/**
 * Returns the exit code: 1 if there is no picture, or if it leaves out a manifest. A problem that it shows does not
 * count.
 */
export function draw(args: DrawArguments, output: Output): 0 | 1 {
  try {
    return drawFiles(args, output);
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

function drawFiles(args: DrawArguments, output: Output): 0 | 1 {
  const { ignored, level, theme, size } = args;
  const fail = (...errors: readonly string[]): 1 => {
    for (const error of errors) output.err(`error: ${error}`);
    return 1;
  };
  for (const hint of ignored.flatMap((name) => unknownNameHint(name) ?? [])) output.err(`warning: --ignore: ${hint}`);
  const project = readNamedProject(args);
  const { namespace } = project;
  const images = catalogueOf(project, args, output);
  if (images === undefined) return 1;
  if (project.errors.length > 0) return fail(...project.errors);
  const inputs = partsOf(project.applications).flatMap((part) => ('text' in part ? [part.path] : part.rendered.paths));
  const target = args.output === undefined ? undefined : checkOutput(args.output, 'svg', inputs);
  const { drawn, files } = projectObjects(project);
  const { length } = drawn.objects;
  const errors = errorLines(chosenOf(project), files);
  const notes = projectNotes(project).map((note) => `note: ${note}`);
  for (const line of [...errors, ...notes, ...warningLines(drawn, project), ...namespaceHint(drawn, namespace)])
    output.err(line);
  if (length === 0) return fail('the files have no valid Kubernetes object to draw');
  if (length > MAX_DRAWN_OBJECTS)
    return fail(`the files have ${length} objects, and the limit is ${MAX_DRAWN_OBJECTS}. Draw them in parts`);
  const diagram = filesDiagram(drawn, { files, nameOf: createNamer(project, inputs), namespace, ignored, images });
  if (diagram.cards.length === 0)
    return fail('the files have no workload, Service or other object that the picture shows');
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
function errorLines(project: NamedProject, files: ReadonlyMap<string, ManifestFile>): readonly string[] {
  const lineAt = (problem: Problem, path: string): string => {
    const file = project.shown(path);
    const finding = createLocator({ file, named: file, text: fileText(project.files, { path }) })(problem);
    return lineOf({ ...finding, severity: 'error', fixes: [] });
  };
  const isWhole = ({ document }: PlacedDocument): boolean =>
    document.errorStart === undefined && document.content.objects.length > 0;
  const inFiles = project.manifests.flatMap((manifest) => {
    const documents = files.get(manifest.path)?.documents() ?? [];
    if (documents.length > 0 && documents.every(isWhole)) return [];
    return checkedManifest(project, manifest)
      .problems.filter(({ severity, isUnchecked, code }) => severity === 'error' || (isUnchecked && code === 'file'))
      .map((problem) => ({
        ...problem,
        ...writtenRange(problem, manifest.fills),
        ...(problem.isUnchecked && { explanation: TEMPLATE }),
      }))
      .map((problem) => lineAt(problem, manifest.path));
  });
  const inSources = problemsOf(sourcesAmong(partsOf(project.applications), project), { purpose: 'command' })
    .filter(({ problem: { severity, code } }) => severity === 'error' || code === 'helm' || code === 'kustomize')
    .map(({ source, problem }) => problemLine({ source, problem: { ...problem, severity: 'error' } }));
  // An object with a stand-in value is drawn.
  const gaps = project.applications
    .flatMap(({ leftOut }) => leftOut)
    .filter(({ type }) => type !== 'value' && type !== 'placeholder');
  return [
    ...inFiles,
    ...inSources,
    ...problemsOfGaps(gaps).flatMap((problem) => (problem.isUnchecked ? [lineAt(problem, problem.path)] : [])),
  ];
}

function warningLines({ replaced }: DrawnObjects, { shown: nameOf }: NamedProject): readonly string[] {
  const rest = replaced.length - MAX_REPEATED;
  return [
    ...replaced.slice(0, MAX_REPEATED).map(({ earlier, later: { object, source } }) => {
      const places =
        earlier.source === source
          ? `twice in ${nameOf(source)}`
          : `in ${nameOf(earlier.source)} and in ${nameOf(source)}`;
      return `warning: ${object.kind} ${object.metadata.name} is ${places}. The picture shows the later one`;
    }),
    ...(rest > 0
      ? [
          `warning: ${counted(rest, 'more object')} ${rest === 1 ? 'is' : 'are'} repeated. Name only one version of the application`,
        ]
      : []),
  ];
}

/** Some applications name their namespace only in a few manifests, and expect `kubectl apply -n` for the others. */
function namespaceHint({ objects }: DrawnObjects, namespace: string): readonly string[] {
  const unnamed = objects.filter(
    ({ object, origin }) => object.metadata.namespace === namespace && !origin?.written.object.metadata.namespace,
  );
  const [other, ...more] = new Set(objects.flatMap(({ origin }) => origin?.written.object.metadata.namespace ?? []));
  if (unnamed.length === 0 || other === undefined || other === namespace || more.length > 0 || namespace !== 'default')
    return [];
  return [
    `warning: objects that name no namespace are drawn in default, while the others are in ${other}. To join them, add -n ${other}`,
  ];
}

/** The picture may be published, so its notes name files from their common folder, and no folder above it. */
function createNamer({ files }: NamedProject, inputs: readonly string[]): (key: string) => string {
  const { length } = commonFolderOf(inputs.filter((key) => files.bytes(key) !== undefined));
  return (key) => (key === '-' ? 'standard input' : key.slice(length).replace(/^\//, ''));
}

function titleOf(named: readonly string[]): string {
  return listed(named.map((each) => (each === '-' ? 'standard input' : path.basename(path.resolve(each)))));
}
