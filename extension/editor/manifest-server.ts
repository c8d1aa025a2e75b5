// Answers the requests about manifests, with the rules of the API server. It runs in a worker.
import { checkManifest, chosenRelease } from '../../lab-cluster/index.ts';
import { namesOf } from '../../lab-cluster/clients/kubectl/manifest-names.ts';
import { readObjects } from '../../lab-cluster/clients/kubectl/read-objects.ts';
import { textOf } from '../lab/errors.ts';
import { completionsAt } from '../../lab-cluster/manifests/validation/assist/completion.ts';
import { definitionsAt, rangeOfField } from '../../lab-cluster/manifests/validation/assist/definition.ts';
import { fieldOfLine, lineOfField } from '../../lab-cluster/manifests/validation/assist/field-of-line.ts';
import { helpAt } from '../../lab-cluster/manifests/validation/assist/hover.ts';
import type { ManifestMethod, ManifestMethods } from './manifest-protocol.ts';
import { Definitions } from '../../lab-cluster/manifests/validation/definitions.ts';
import { placeOf, underline } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import { parseYaml } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { type FileRole, roleOf } from '../../lab-cluster/manifests/validation/file-role.ts';
import { liveScheme } from '../../lab-cluster/manifests/validation/live-edit.ts';
import { finished, ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import type { SourceFiles } from '../../lab-cluster/clients/rendering/rendering.ts';
import { loadSources } from '../../lab-cluster/manifests/sources/load-sources.ts';
import { sourceAt } from '../../lab-cluster/manifests/sources/source-of.ts';
import type { SearchMethods, SourceMethods } from '../sources/source-protocol.ts';
import { loadSourceServer } from '../sources/worker/load-source-server.ts';
import { membershipOf, sourcesIn } from '../sources/worker/search.ts';
import { ExplainedTexts } from './explained-texts.ts';
import { OpenManifests } from './open-manifests.ts';
import { loadRefactorServer } from './refactor/load-refactor-server.ts';
import type { RefactorMethods } from './refactor/refactor-protocol.ts';
import { ReadingSlices } from './reading-slices.ts';
import { refusedProblems } from '../../lab-cluster/manifests/validation/refused-problems.ts';
import { WorkspaceObjects } from './workspace-objects.ts';
import { applicationParts, WorkspacePreview } from './workspace-preview.ts';
import { WorkspaceWarnings } from './workspace-warnings.ts';
import { changedText, fieldFragment } from '../../lab-cluster/manifests/validation/warnings/changed-text.ts';

/** The other methods are those of charts and overlays, which load on first use. */
type Handlers = {
  readonly [M in Exclude<ManifestMethod, keyof SourceMethods>]: (
    params: ManifestMethods[M]['params'],
  ) => ManifestMethods[M]['result'] | Promise<ManifestMethods[M]['result']>;
};

export interface ManifestRequest {
  readonly id: number;
  readonly method: ManifestMethod;
  readonly params: unknown;
}

/** How the worker reaches the user's files. */
export interface WorkerFiles {
  readonly files: (unsaved?: (path: string) => string | undefined) => SourceFiles;
  /** With slashes. Undefined if the worker cannot read the files around this document. */
  readonly pathOf: (uri: string) => string | undefined;
  /** In a browser: fetches the files that `trial` reads. */
  readonly fetchFor?: (trial: () => unknown) => Promise<void>;
}

/** Returns the function that takes a request. It passes the result or the error to `post`. */
export function createManifestServer(
  post: (answer: object) => void,
  disk: WorkerFiles,
): (request: ManifestRequest) => Promise<void> {
  const definitions = new Definitions();
  const warnings = new WorkspaceWarnings((uri) => roleOfUri(uri, disk), disk.pathOf);
  const handlers: Partial<Record<ManifestMethod, unknown>> = createHandlers(definitions, warnings, disk);
  const loadSourceHandlers = (): typeof handlers => {
    const reader = new (loadSources().SourceReader)(checkManifest, definitions);
    return Object.assign(
      handlers,
      loadSourceServer()({ reader, diskFiles: disk.files, settings: () => warnings.settings }),
    );
  };
  const run = (method: ManifestMethod, params: unknown): unknown =>
    ((handlers[method] ?? loadSourceHandlers()[method]) as (params: unknown) => unknown)(params);
  const { fetchFor } = disk;
  let fetching = Promise.resolve();
  return async (request) => {
    const { id, method, params } = request;
    try {
      // All requests wait in line, because an edit must not overtake the text that it changes.
      if (fetchFor !== undefined)
        await (fetching = fetching.then(() => fetchFor(() => readFilesOf(request, run, disk))));
      post({ id, result: await run(method, params) });
    } catch (error) {
      post({ id, error: textOf(error) });
    }
  };
}

/** Reads the files that the answer will need, and changes nothing. */
function readFilesOf(
  { method, params }: ManifestRequest,
  run: (method: ManifestMethod, params: unknown) => unknown,
  disk: WorkerFiles,
): void {
  if (method === 'read') {
    const { file, text } = params as ManifestMethods['read']['params'];
    if ('whole' in text) roleOfUri(file, disk);
  } else if (method === 'index')
    for (const { file } of (params as ManifestMethods['index']['params']).files) roleOfUri(file, disk);
  else if (method in searchHandlers(disk) || method === 'explainValues' || method === 'checkConfig')
    run(method, params);
  else if (typeof params === 'object' && params !== null && 'target' in params) run('chartFiles', params);
}

function searchHandlers({ files: diskFiles }: WorkerFiles): Pick<Handlers, keyof SearchMethods> {
  return {
    sourceOf({ path, unsaved, project }) {
      const files = diskFiles((file) => unsaved[file]);
      return membershipOf(path, files, project);
    },
    isSource: ({ path }) => sourceAt(path, diskFiles()) !== undefined,
    sourcesIn: ({ folders }) => sourcesIn(folders, diskFiles()),
  };
}

function previewHandlers(
  warnings: WorkspaceWarnings,
): Pick<Handlers, 'preview' | 'previewManifests' | 'applicationParts'> {
  const preview = new WorkspacePreview();
  return {
    preview: ({ cluster, ...chosen }) => {
      const { state } = warnings;
      return state === undefined ? null : preview.picture(chosen, state, cluster);
    },
    previewManifests: (chosen) => {
      const { state } = warnings;
      return state === undefined ? null : preview.manifests(chosen, state);
    },
    applicationParts: ({ anchor }) =>
      warnings.state?.files.has(anchor) === true ? applicationParts(anchor, warnings.state) : [],
  };
}

function explainHandlers(
  texts: ExplainedTexts,
): Pick<Handlers, 'explainField' | 'explainLine' | 'usedLines' | 'shownLines' | 'notes'> {
  return {
    notes: ({ file, text }) => texts.of(file, text).notesOf(file),
    explainLine: ({ file, text, offset }) => texts.of(file, text).fieldAt(file, offset) ?? null,
    usedLines: ({ file, text, offset, use }) => texts.of(file, text).linesUsed(file, offset, use),
    shownLines: ({ file, text, offset, part }) => texts.of(file, text).linesShownBy(file, offset, part),
    explainField({ file, text, offset }) {
      const field = texts.of(file, text).fieldAt(file, offset);
      return field !== undefined && field.start <= offset && offset <= field.end ? field : null;
    },
  };
}

/** An object of the cluster is checked like a patch, but it's whole, so its fields can be explained. */
function explainedRole(uri: string, disk: WorkerFiles): FileRole {
  return uri.startsWith(`${liveScheme}:`) ? 'manifest' : roleOfUri(uri, disk);
}

/** Their code loads with the first of these requests. */
function refactorHandlers(load: () => Pick<Handlers, keyof RefactorMethods>): Pick<Handlers, keyof RefactorMethods> {
  let loaded: ReturnType<typeof load> | undefined;
  const handlers = (): ReturnType<typeof load> => (loaded ??= load());
  return {
    references: (params) => handlers().references(params),
    renamable: (params) => handlers().renamable(params),
    rename: (params) => handlers().rename(params),
    secretsIn: (params) => handlers().secretsIn(params),
    changeSecret: (params) => handlers().changeSecret(params),
    cleanManifest: (params) => handlers().cleanManifest(params),
  };
}

function createHandlers(customDefinitions: Definitions, warnings: WorkspaceWarnings, disk: WorkerFiles): Handlers {
  const reader = new ManifestReader(checkManifest, customDefinitions);
  const workspace = new WorkspaceObjects(reader);
  const texts = new OpenManifests(
    reader,
    (uri) => roleOfUri(uri, disk),
    (uri) => warnings.fillerOf(uri),
  );
  const open = new ReadingSlices(texts);
  return {
    read: async ({ file, text }) => {
      const answer = await open.read(file, text);
      const whole = answer === 'lost' || file.startsWith(`${liveScheme}:`) ? undefined : texts.filledOf(file);
      if (whole !== undefined) warnings.open(file, whole, reader.documentsOf(file));
      return JSON.stringify(answer);
    },
    configureProjects: (projects) =>
      [
        warnings.setProjects(projects),
        customDefinitions.setFile('schemas', projects.map((each) => each.definitions).join('\n---\n')),
      ].includes(true),
    setRelease: (choice) => {
      customDefinitions.release = chosenRelease(choice);
      warnings.setRelease(customDefinitions.release);
      return null;
    },
    configureWarnings: (settings) => warnings.configure(settings),
    warnings: ({ file }) => warnings.of(file),
    ...previewHandlers(warnings),
    cancel: ({ file }) => {
      open.cancel(file);
      return null;
    },
    fixAll: ({ file, text, isJson }) => finished(texts.fixAll(file, text, isJson)),
    forget: ({ file }) => {
      open.forget(file);
      warnings.close(file);
      return null;
    },
    objects: ({ text, source }) => readObjects(text, source),
    refused: ({ text, status }) => refusedProblems(text, status),
    render: ({ object }) => reader.render(object),
    help: (at) => workspace.answer(at, ({ catalogFor }) => helpAt(at.text, at.offset, catalogFor)),
    ...explainHandlers(new ExplainedTexts(reader, warnings, (uri) => explainedRole(uri, disk))),
    complete: (at) => workspace.answer(at, (around) => completionsAt(at.text, at.offset, around)),
    definitions: (at) => workspace.answer(at, (around) => definitionsAt(at.text, at.offset, around)),
    locate: ({ text, path }) => rangeOfField(text, path),
    changeField: ({ text, changes }) => changedText(text, ...changes),
    fieldFragment: ({ changes }) => changes.map(fieldFragment).join('---\n'),
    locateValue: ({ text, path }) => underline(placeOf(parseYaml(text), path), text) ?? { start: 0, end: 0 },
    fieldOfLine: ({ text, line, namespace }) => fieldOfLine(text, line, namespace),
    lineOfField: ({ text, field }) => lineOfField(text, field),
    ...refactorHandlers(() => loadRefactorServer()({ workspace: workspace.files, definitions: customDefinitions })),
    namesElsewhere: ({ file, kinds }) => workspace.elsewhere(file, kinds).map(({ object }) => namesOf(object)),
    index: ({ files }) => {
      warnings.index(files);
      const hasNewDefinitions = files.map(({ file, text }) => customDefinitions.setFile(file, text)).includes(true);
      return { count: workspace.update(files), hasNewDefinitions };
    },
    ...searchHandlers(disk),
    clusterDefinitions: ({ names, changed }) => customDefinitions.setCluster(names, changed),
  };
}

/** The files around a manifest say whether it is a template or a patch. */
function roleOfUri(uri: string, disk: WorkerFiles): FileRole {
  // The rules for new objects do not all apply to stored ones. So only single values are checked, as in a patch.
  if (uri.startsWith(`${liveScheme}:`)) return 'patch';
  const [path, files] = [disk.pathOf(uri), disk.files()];
  return path === undefined ? 'manifest' : roleOf(path, (file) => files.text(file));
}
