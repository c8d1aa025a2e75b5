// Turns files and folders into applications, images and needs, for the editor and all commands. Pure.
import { checkManifest } from '../../api/check-manifest.ts';
import { chosenRelease, gateMistake } from '../../api/shared/releases/choice.ts';
import { flattenLists } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { isBelow } from '../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import type { Application } from '../application/application.ts';
import { chartFlagErrors } from '../sources/application-files.ts';
import { loadSources } from '../sources/load-sources.ts';
import { projectFiles, sealedFiles } from '../sources/project-files.ts';
import { sourceOf } from '../sources/source-of.ts';
import { Definitions } from '../validation/definitions.ts';
import { lineAt } from '../validation/picture/excerpt.ts';
import { folderOf } from '../validation/warnings/folders.ts';
import { discover, type Discovery } from './applications/discover.ts';
import { documentsOf } from './applications/heads.ts';
import { readNamed } from './applications/read-named.ts';
import type { Reading } from './applications/reading.ts';
import { isReplacedByChart } from './applications/vendored.ts';
import { composedServices } from './compose/composed-services.ts';
import { correctedNeeds } from './config/corrected-needs.ts';
import { readConfig } from './config/read-config.ts';
import { releaseChoiceFor } from './config/release-choice.ts';
import { withChosenTools } from './delivery/chosen-tool.ts';
import { cached, cachedFiles, listFiles, MANIFEST_NAME, MAX_LISTED, maySearch } from './files/listing.ts';
import { outsideGit, type OutsideGit } from './files/outside-git.ts';
import { excludeTest, isFilledExample } from './files/ignore-patterns.ts';
import { DECLARING } from './gitops/declared.ts';
import { withToolsOf } from './gitops/outside-owners.ts';
import { projectImages } from './images/project-images.ts';
import { Repository } from './images/repository.ts';
import { needsOf, needsOfModel } from './needs/needs.ts';
import { searchNotes } from './project-notes.ts';
import { CONFIG_FILE, isRepository, rootOf } from './project-root.ts';
import type { Project, ProjectApplication, ProjectRequest } from './project-types.ts';
import { isNamed, releaseOf } from './release.ts';
import { neededNamespace } from './only-namespace.ts';

type Shared = Omit<Reading, 'named' | 'yamlBelow' | 'pathsBelow'> &
  Pick<Project, 'isExcluded'> & {
    readonly folders: string[];
    /** What the search has met outside Git. */
    readonly skipped: Set<string>;
  };
type Facts = Omit<Project, 'applications' | 'images' | 'composed' | 'needs' | 'narrowedTo'>;

/** The search for Dockerfiles ends there, because the repository may be a whole home folder. */
const MAX_SEARCHED = 50_000;
/** All files are in memory together, because any of them may have a definition. */
const MAX_CHARACTERS = 256_000_000;

/** `definitions` get the project's release and the definitions in its files, and then judge its custom resources. */
export function readProject(request: ProjectRequest, given: SourceFiles, definitions = new Definitions()): Project {
  const shared = sharedOf(request, cachedFiles(given), definitions);
  const { root, config, errors, folders } = shared;
  const choice = releaseChoiceFor(request, config);
  definitions.release = chosenRelease(choice);
  const mistake = gateMistake(definitions.release);
  if (mistake !== undefined) errors.push(`--feature-gates: ${mistake}`);
  const searches = errors.length > 0 ? [] : [...new Set(request.paths)].map((named) => search(shared, named));
  const sources = searches.flatMap(({ found }) =>
    found.seeds.flatMap(({ source, isUnused }) => (source && !isUnused ? [source] : [])),
  );
  const isReadable = (file: string): boolean => shared.files.text(file) !== undefined;
  const refused =
    searches.length === 0 ? [] : chartFlagErrors(request.chart, sources, isReadable, (file) => quoted(request, file));
  const seen = new Set<string>();
  const isNew = (key: unknown): boolean => seen.size < seen.add(JSON.stringify(key)).size;
  const read = (refused.length > 0 ? [] : searches).map(({ reading, found }) =>
    readNamed(reading, {
      ...found,
      seeds: found.seeds.filter(({ source, setting }) => source === undefined || isNew([source, setting])),
    }),
  );
  const applications = withUniqueNames(read.flatMap((each) => each.applications)).map((each) =>
    withChosenTools(each, request, { root, config }),
  );
  const manifests = read.flatMap((each) => each.manifests);
  const parts = applications.flatMap((each) => each.parts);
  const charts = new Set(
    applications.flatMap(({ leftOut }) => leftOut.flatMap(({ type, name }) => (type === 'remote chart' ? [name] : []))),
  );
  for (const { path, text, vendored } of manifests)
    if (vendored === undefined || !isReplacedByChart(text, charts)) definitions.setFile(path, text);
  for (const part of parts)
    if ('rendered' in part) definitions.setFile(part.rendered.source.path, part.rendered.text());
  const namespace = request.namespace ?? config.namespace ?? 'default';
  const facts = {
    root,
    files: shared.files,
    config,
    choice,
    definitions,
    namespace,
    owners: read.flatMap((each) => each.owners),
    manifests,
    folders,
    searchNotes: searchNotes(shared, [...shared.skipped]),
    isExcluded: shared.isExcluded,
    otherFiles: [...new Set(searches.flatMap(({ found }) => found.otherFiles))],
    errors: [...new Set([...errors, ...searches.flatMap((each) => each.errors()), ...refused])],
  };
  const project = projectOf(shared, facts, applications);
  const mayChoose =
    request.findsNamespace === true && !request.isLiteral && (request.namespace ?? config.namespace) === undefined;
  const needed = mayChoose ? neededNamespace(project) : undefined;
  if (needed !== undefined)
    return { ...readProject({ ...request, namespace: needed }, given, definitions), isNamespaceFound: true };
  const whole = request.findsTool ? readRepository(request, project) : undefined;
  return whole === undefined ? project : projectOf(shared, facts, withToolsOf(whole, applications));
}

/** The whole repository of a project, if it has Flux or Argo CD objects outside the named paths. */
export function readRepository(request: ProjectRequest, { root, files, isExcluded }: Project): Project | undefined {
  if (request.paths.includes(root) || !isRepository(root, files)) return undefined;
  const inside = projectFiles(files, root, []);
  const isDeclaring = (path: string): boolean =>
    /\.ya?ml$/.test(path) &&
    !request.paths.some((named) => named !== path && isBelow(path, named)) &&
    DECLARING.test(inside.text(path) ?? '');
  if (!listFiles(files, root, { isExcluded, limit: MAX_SEARCHED }).paths.some(isDeclaring)) return undefined;
  return readProject({ ...request, paths: [root], chart: undefined, findsTool: false }, files);
}

function projectOf(shared: Shared, facts: Facts, applications: Project['applications']): Project {
  const { config, namespace, definitions } = facts;
  const images = cached(() => imagesOf(shared, applications));
  const composed = cached(() => {
    const sources = applications.flatMap(({ parts }) =>
      parts.map((part) => ('rendered' in part ? part.rendered.source : part).path),
    );
    return composedServices(new Repository(shared.root, shared.files, shared.allPaths()), sources, images().matches);
  });
  const needs = cached((model: Application | undefined) => {
    const leftOut = applications.flatMap((each) => (each.alternativeTo === undefined ? each.leftOut : []));
    if (model !== undefined)
      return correctedNeeds(needsOfModel(model, { namespace, leftOut }), config.needs, namespace);
    const { objects } = releaseOf({ applications, namespace });
    const catalogue = new ImageCatalogue(images().definitions());
    const found = needsOf({
      manifests: objects,
      namespace,
      leftOut,
      images: catalogue,
      kubernetes: definitions.release,
    });
    return correctedNeeds(found, config.needs, namespace);
  });
  const narrowedTo = (kept: Project['applications']): Project => {
    const sources = new Set(kept.flatMap(({ parts }) => parts.flatMap(documentsOf)).map(({ source }) => source));
    const manifests = facts.manifests.filter(({ path }) => sources.has(path));
    const owners = facts.owners.filter(({ object }) => sources.has(object.file.path));
    return projectOf(shared, { ...facts, manifests, owners, errors: [] }, kept);
  };
  return { ...facts, applications, images, composed, needs, narrowedTo };
}

function sharedOf(request: ProjectRequest, files: SourceFiles, definitions: Definitions): Shared {
  const root = rootOf(request, files);
  const { config, problems } = readConfig(root, files);
  const file = `${root}/${CONFIG_FILE}`;
  const [isInConfig, git] = [excludeTest(root, config.exclude), outsideGit(files, request)];
  const named = [...request.paths, ...config.applications.map(({ path }) => path)];
  const isNamed = (path: string): boolean =>
    named.some((each) => isBelow(each, path) || (isBelow(path, each) && git(each) === 'ignored'));
  const outside: OutsideGit = (path) => (git(path) === undefined || isNamed(path) ? undefined : git(path));
  const isExcluded = (path: string): boolean =>
    isInConfig(path) || (maySearch(path) && outside(path) !== undefined && !isFilledExample(files, path));
  return {
    outside,
    isExcluded,
    skipped: new Set(),
    request,
    root,
    files,
    config: { ...config, prefer: request.prefer ?? config.prefer },
    errors: problems.map(
      ({ start, message }) =>
        `${request.commandLine?.nameOf(file) ?? file}:${lineAt(files.text(file) ?? '', start)}: ${message}`,
    ),
    folders: [],
    covered: new Set(),
    knownUsers: new Map(),
    reader: cached(() => new (loadSources().SourceReader)(checkManifest, definitions, request.renderings)),
    allPaths: cached(() => {
      // A single file in a folder such as Downloads has nothing to do with the folders beside it.
      const isLoose = request.project === undefined && !request.paths.includes(root) && !isRepository(root, files);
      return isLoose ? [] : listFiles(files, root, { isExcluded, limit: MAX_SEARCHED }).paths;
    }),
  };
}

function quoted({ commandLine }: ProjectRequest, path: string): string {
  return `"${commandLine?.nameOf(path) ?? path}"`;
}

/** The errors are complete when all its files are read. */
function search(
  shared: Shared,
  named: string,
): { readonly reading: Reading; readonly found: Discovery; errors(): readonly string[] } {
  const { request, root, config, errors, files: all } = shared;
  const { project, isSealed, commandLine, chart } = request;
  const isFolder = all.names(named || '/') !== undefined;
  const open = project !== undefined && isBelow(named, project) ? project : undefined;
  const boundary = open ?? (isFolder ? named : (sourceOf(named, all)?.path ?? folderOf(named)));
  // In a project, the editor has found the values files, and they may be links.
  const chosen = [
    named,
    ...(chart?.valueFiles ?? []).filter((file) => project === undefined || !isBelow(file, project)),
  ];
  const isConfined = isSealed && open !== undefined && sourceOf(named, all)?.type !== 'chart';
  const isTracked = request.isTracked && sourceOf(named, all)?.type === 'chart' ? request.isTracked : undefined;
  const files = projectFiles(isConfined ? sealedFiles(all, open) : all, boundary, chosen, isTracked);
  const links = new Set<string>();
  const isIgnored = excludeTest(root, config.exclude);
  const isExcluded = (path: string): boolean => {
    if (isIgnored(path)) return !isIgnored(named);
    if (shared.isExcluded(path)) shared.skipped.add(path);
    return shared.skipped.has(path);
  };
  const pathsBelow = cached((folder: string): readonly string[] => {
    const { paths, folders, linksOut, isCut } = listFiles(all, folder, {
      boundary: isBelow(folder, boundary) ? boundary : root,
      isExcluded,
    });
    if (folder === named) for (const link of linksOut) if (!isTracked?.(all.realPath?.(link) ?? link)) links.add(link);
    for (const each of folders) shared.folders.push(each);
    let size = 0;
    if (!isCut && paths.filter(isYaml).every((path) => (size += files.text(path)?.length ?? 0) <= MAX_CHARACTERS))
      return paths;
    errors.push(
      `${quoted(request, folder)} has more than ${isCut ? `${MAX_LISTED} files` : '256 MB of YAML and JSON'}. Name the folder of the application`,
    );
    return [];
  });
  const yamlBelow = cached((folder: string) => pathsBelow(folder).filter(isYaml));
  const reading = { ...shared, named, files, pathsBelow, yamlBelow };
  const found = discover(reading);
  const unreadable = found.unreadable.flatMap((path) => {
    if (files.linksOut.has(path) || (path !== named && path.endsWith('.json'))) return [];
    const reason = commandLine === undefined ? 'does not exist, or cannot be read' : commandLine.whyUnreadable(path);
    return reason === undefined ? [] : [`the path ${quoted(request, path)} ${reason}`];
  });
  const linkError = (link: string): string => `${quoted(request, link)} is a link out of its folder, so it is not read`;
  return { reading, found, errors: () => [...unreadable, ...[...links, ...files.linksOut].map(linkError)] };
}

function isYaml(path: string): boolean {
  return MANIFEST_NAME.test(path) || path.endsWith('/Kustomization');
}

function withUniqueNames(applications: readonly ProjectApplication[]): readonly ProjectApplication[] {
  const counts = new Map<string, number>();
  return applications.map((application) => {
    const count = (counts.get(application.name) ?? 0) + 1;
    counts.set(application.name, count);
    return count === 1 ? application : { ...application, name: `${application.name} (${count})` };
  });
}

/** Also those of the alternatives, which `check` covers. */
function imagesOf(
  { root, files, config, allPaths }: Shared,
  applications: readonly ProjectApplication[],
): ReturnType<Project['images']> {
  const paths = allPaths();
  const mayBuild = config.images !== undefined || paths.some((path) => /(?:docker|container)file/i.test(path));
  const documents = mayBuild ? applications.flatMap(({ parts }) => parts.flatMap(documentsOf)) : [];
  const objects = flattenLists(
    documents.flatMap(({ text }) => (/\bimage"?: ?\S/.test(text) ? readObjects(text).objects : [])),
  ).filter(isNamed);
  return projectImages({ root, files: projectFiles(files, root, []), paths, objects, corrections: config.images });
}
