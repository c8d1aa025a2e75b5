// Answers the requests about manifests, with the rules of the API server. It runs in a worker thread.
import { fileURLToPath } from 'node:url';
import { checkManifest, simplificationOf } from '../../lab-cluster/index.ts';
import { readObjects } from '../../lab-cluster/clients/kubectl/read-objects.ts';
import { apiVersionOf, storedResources } from '../../lab-cluster/clients/kubectl/resources.ts';
import { textOf } from '../lab/errors.ts';
import { completionsAt } from '../../lab-cluster/clients/manifests/assist/completion.ts';
import { definitionsAt, rangeOfField } from '../../lab-cluster/clients/manifests/assist/definition.ts';
import { fieldOfLine, lineOfField } from '../../lab-cluster/clients/manifests/assist/field-of-line.ts';
import { helpAt } from '../../lab-cluster/clients/manifests/assist/hover.ts';
import { renamableAt, renameLabel } from '../../lab-cluster/clients/manifests/assist/rename-label.ts';
import type { ManifestMethod, ManifestMethods } from './manifest-protocol.ts';
import { Definitions } from '../../lab-cluster/clients/manifests/definitions.ts';
import { placeOf, underline } from '../../lab-cluster/clients/manifests/field-ranges.ts';
import { parseYaml } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import type { FileRole } from '../../lab-cluster/clients/manifests/file-role.ts';
import { liveScheme } from '../../lab-cluster/clients/manifests/live-edit.ts';
import { roleOfFile } from '../../lab-cluster/clients/manifests/manifest-file.node.ts';
import { ManifestReader } from '../../lab-cluster/clients/manifests/manifest-reader.ts';
import { diskFiles } from '../../lab-cluster/clients/sources/disk-files.node.ts';
import { loadSources } from '../../lab-cluster/clients/sources/load-sources.ts';
import type { SearchMethods, SourceMethods } from '../sources/source-protocol.ts';
import { loadSourceServer } from '../sources/worker/load-source-server.ts';
import { membershipOf, sourcesIn } from '../sources/worker/search.ts';
import { OpenManifests } from './open-manifests.ts';
import { ReadingSlices } from './reading-slices.ts';
import { refusedProblems } from '../../lab-cluster/clients/manifests/refused-problems.ts';
import { WorkspaceObjects } from './workspace-objects.ts';
import { applicationParts, WorkspacePreview } from './workspace-preview.ts';
import { WorkspaceWarnings } from './workspace-warnings.ts';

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

/** Returns the function that takes a request. It passes the result or the error to `post`. */
export function createManifestServer(post: (answer: object) => void): (request: ManifestRequest) => Promise<void> {
  const definitions = new Definitions();
  const warnings = new WorkspaceWarnings(roleOfUri);
  const handlers: Partial<Record<ManifestMethod, unknown>> = createHandlers(definitions, warnings);
  const loadSourceHandlers = (): typeof handlers => {
    const reader = new (loadSources().SourceReader)(checkManifest, definitions);
    return Object.assign(handlers, loadSourceServer()({ reader, settings: () => warnings.settings }));
  };
  return async ({ id, method, params }) => {
    try {
      const handler = (handlers[method] ?? loadSourceHandlers()[method]) as (params: unknown) => unknown;
      post({ id, result: await handler(params) });
    } catch (error) {
      post({ id, error: textOf(error) });
    }
  };
}

const searchHandlers: Pick<Handlers, keyof SearchMethods> = {
  sourceOf({ path, unsaved, project }) {
    const files = diskFiles((file) => unsaved[file]);
    return membershipOf(path, files, project);
  },
  sourcesIn: ({ folders }) => sourcesIn(folders, diskFiles()),
};

function createHandlers(customDefinitions: Definitions, warnings: WorkspaceWarnings): Handlers {
  const reader = new ManifestReader(checkManifest, customDefinitions);
  const workspace = new WorkspaceObjects(reader);
  const texts = new OpenManifests(reader, roleOfUri);
  const open = new ReadingSlices(texts);
  let preview: WorkspacePreview | undefined;
  const previewOf = (anchor: string): WorkspacePreview => (preview = preview?.anchor === anchor ? preview : new WorkspacePreview(anchor));
  return {
    read: async ({ file, text }) => {
      const answer = await open.read(file, text);
      const whole = answer === 'lost' || file.startsWith(`${liveScheme}:`) ? undefined : texts.textOf(file);
      if (whole !== undefined) warnings.open(file, whole, reader.documentsOf(file));
      return JSON.stringify(answer);
    },
    configureWarnings: (settings) => warnings.configure(settings),
    warnings: ({ file }) => warnings.of(file),
    preview: ({ anchor, cluster }) => {
      const { state } = warnings;
      return state === undefined ? null : previewOf(anchor).picture(state, cluster);
    },
    previewManifests: ({ anchor }) => {
      const { state } = warnings;
      return state === undefined ? null : previewOf(anchor).manifests(state);
    },
    applicationParts: ({ anchor }) => (warnings.state?.files.has(anchor) === true ? applicationParts(anchor, warnings.state) : []),
    endPreview: () => {
      preview = undefined;
      return null;
    },
    cancel: ({ file }) => {
      open.cancel(file);
      return null;
    },
    forget: ({ file }) => {
      open.forget(file);
      warnings.close(file);
      return null;
    },
    objects: ({ text, source }) => readObjects(text, source),
    refused: ({ text, status }) => refusedProblems(text, status),
    kindNotes: () =>
      Object.fromEntries(
        storedResources.flatMap((resource) => {
          const note = simplificationOf(apiVersionOf(resource), resource.kind);
          return note === undefined ? [] : [[resource.kind, note] as const];
        }),
      ),
    render: ({ object }) => reader.render(object),
    help: (at) => workspace.answer(at, ({ catalogFor }) => helpAt(at.text, at.offset, catalogFor)),
    complete: (at) => workspace.answer(at, (around) => completionsAt(at.text, at.offset, around)),
    definitions: (at) => workspace.answer(at, (around) => definitionsAt(at.text, at.offset, around)),
    locate: ({ text, path }) => rangeOfField(text, path),
    locateValue: ({ text, path }) => underline(placeOf(parseYaml(text), path), text) ?? { start: 0, end: 0 },
    fieldOfLine: ({ text, line, namespace }) => fieldOfLine(text, line, namespace),
    lineOfField: ({ text, field }) => lineOfField(text, field),
    renamable: ({ text, offset }) => renamableAt(text, offset) ?? null,
    rename: ({ text, offset, name }) => renameLabel(text, offset, name),
    index: ({ files }) => {
      warnings.index(files);
      const hasNewDefinitions = files.map(({ file, text }) => customDefinitions.setFile(file, text)).includes(true);
      return { count: workspace.update(files), hasNewDefinitions };
    },
    ...searchHandlers,
    clusterDefinitions: ({ names, changed }) => customDefinitions.setCluster(names, changed),
  };
}

/** The files around a manifest say whether it is a template or a patch. The worker can read them only on this computer. */
function roleOfUri(uri: string): FileRole {
  // The rules for new objects do not all apply to stored ones. So only single values are checked, as in a patch.
  if (uri.startsWith(`${liveScheme}:`)) return 'patch';
  return uri.startsWith('file:') ? roleOfFile(fileURLToPath(uri)) : 'manifest';
}
