// Turns a folder's Compose project, or its Dockerfile, into the files of k8s/. Pure: the caller writes them.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted, listed } from '../../../../base/text/phrases.ts';
import type { SourceFiles } from '../../../../clients/rendering/rendering.ts';
import { ImageCatalogue } from '../../../../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../../../../components/node/images/image-definition.ts';
import { relativePath } from '../../../sources/places.ts';
import { nameOf } from '../../../sources/source-of.ts';
import { folderOf } from '../../../validation/warnings/folders.ts';
import { isInGitignore } from '../../files/ignore-patterns.ts';
import { cachedFiles, listFiles } from '../../files/listing.ts';
import { checkoutAround } from '../../files/outside-git.ts';
import { projectImages } from '../../images/project-images.ts';
import { Repository } from '../../images/repository.ts';
import { rootOf } from '../../project-root.ts';
import type { GitCheckout, ProjectRequest } from '../../project-types.ts';
import { COMPOSE_NAME, DOCKERFILE_NAMES, usualComposeFiles } from '../compose-files.ts';
import { type Entry, entryAt, fieldsOf, isOn, parseEntries, textAt, textsAt, withTexts } from '../entries.ts';
import { type Compose, type ComposeService, projectName, readCompose } from '../read-compose.ts';
import { buildOf, type ComposeBuild, imageOf, portsOf } from '../service-settings.ts';
import { ComposeError, PrivateValues } from '../variables.ts';
import { Addresses } from './addresses.ts';
import { type Comment, commented, yamlText } from './commented-yaml.ts';
import { ContainerWriter } from './container.ts';
import { Conversion, type PlannedService, manifest, otherKeys, SECRETS_FILE, validName } from './conversion.ts';
import { type Addition, dockerIgnoreLines, linkProblem } from './docker-ignore.ts';
import { mountsOf } from './mounts.ts';
import { volumesOf } from './volumes.ts';
import { workloadOf } from './workload.ts';

export interface InitOptions {
  /** Absolute. Default: the files that Compose would find. */
  readonly composeFiles?: readonly string[] | undefined;
  readonly profiles?: readonly string[] | undefined;
}

export interface NewFile {
  readonly path: string;
  readonly text: string;
  /** `private`: it has the values that must stay out of Git. */
  readonly role: 'manifest' | 'private' | 'other';
}

export type InitResult =
  | { readonly ok: false; readonly problem: string; readonly place?: ComposeError['place'] }
  | {
      readonly ok: true;
      /** The folder of all new files. None of them exists yet. */
      readonly folder: string;
      /** The names of the files that they come from. */
      readonly sources: readonly string[];
      /** Write them in this order, so that Git ignores the private file from its first moment. */
      readonly files: readonly NewFile[];
      /** Append these first, and create a file that doesn't exist. */
      readonly additions: readonly Addition[];
      /** Whole sentences about what the user must know or do. */
      readonly notes: readonly string[];
    };

const MAX_LISTED = 50_000;
const MAX_SERVICES = 200;
const SINGLE_VALUES = /^(?:image|working_dir|user|restart|tty|stdin_open|privileged|read_only)$/;
const TASK_NAME = /(?:^|[_.-])(?:migrat(?:e|ions?|or)|init|seed(?:er)?|setup|create\w*)(?:$|[_.-])/i;
const TOOL_IMAGE = /(?:^|\/)(?:alpine|busybox|ubuntu|debian|curl|mc|aws-cli|certbot|flyway|liquibase|composer)(?::|$)/;
const KEEPS_RUNNING =
  /\b(?:while (?:true|:)|sleep (?:inf|\d{4})|tail -[fF]|crond?\b|httpd|socat|nc -l|watch\b|worker\b)/;
const USUAL_PORT = 8080;

/** The first path of the request is the folder. */
export function createManifests(request: ProjectRequest, given: SourceFiles, options: InitOptions = {}): InitResult {
  const [folder = ''] = request.paths;
  const files = cachedFiles(given);
  const names = files.names(folder);
  if (names === undefined) return { ok: false, problem: `${nameOf(folder)} is not a folder` };
  const root = rootOf(request, files);
  const repository = new Repository(root, files, listFiles(files, root, { limit: MAX_LISTED }).paths);
  const git = checkoutAround(files, folder, request);
  const isPrivate = privacyTest(repository, folder, git);
  const [main, ...overrides] = usualComposeFiles(names).map((name) => `${folder}/${name}`);
  const usual = main === undefined ? [] : [main, ...overrides.filter((path) => !isPrivate(path))];
  const others = names.filter((name) => COMPOSE_NAME.test(name)).map((name) => `${folder}/${name}`);
  const paths = [options.composeFiles ?? [], usual, others].find(({ length }) => length > 0) ?? [];
  if (paths === others && others.length > 1)
    return { ok: false, problem: `this folder has ${listed(others.map(nameOf))}. Choose one with kubelab init --file` };
  const dockerfile = DOCKERFILE_NAMES.find((name) => names.includes(name));
  if (paths.length === 0 && dockerfile === undefined)
    return { ok: false, problem: 'this folder has no Compose file and no Dockerfile' };
  try {
    const isPublic = (path: string): boolean => !isPrivate(path, !/\.(?:example|sample|template|dist)$/.test(path));
    const compose =
      paths.length > 0
        ? readCompose(repository, paths, isPublic)
        : composeOfDockerfile(`${folder}/${dockerfile}`, repository);
    const ignored = compose.paths.find((path) => isPrivate(path));
    if (ignored !== undefined)
      return {
        ok: false,
        problem: `Git ignores ${relativePath(folder, ignored)}, so its values must not go into manifests that Git would commit. Move them to .env, and let Git track the file`,
      };
    const conversion = new Conversion(compose, repository, folder, isPrivate);
    const unread = others.filter((path) => !compose.paths.includes(path));
    const {
      files: created,
      notes,
      builds,
    } = convert(
      conversion,
      options.profiles ?? [],
      unread.map((path) =>
        isPrivate(path)
          ? `${nameOf(path)} is left out, because Git ignores it.`
          : `${nameOf(path)} is left out. To use it, run kubelab init with --file for each Compose file.`,
      ),
    );
    const target = `${folder}/k8s`;
    const hasSecrets = conversion.privateSecrets.size > 0;
    const additions = hasSecrets ? dockerIgnoreLines(builds, `${target}/${SECRETS_FILE}`, repository) : [];
    const problem =
      obstacle(created, target, files, (path) => git?.isTracked(path) === true) ?? linkProblem(additions, conversion);
    if (problem !== undefined) return { ok: false, problem };
    const sources = [...new Set(compose.paths)].map((path) => conversion.shown(path));
    return {
      ok: true,
      folder: target,
      sources,
      notes: [
        ...notes,
        ...additions.map(
          ({ path }) => `${conversion.shown(path)} has a new line, which keeps k8s/${SECRETS_FILE} out of your image.`,
        ),
      ],
      additions,
      files: created.map((file) => ({ ...file, path: `${target}/${file.path}` })),
    };
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    const { path, line } = error.place;
    return { ok: false, problem: `${relativePath(folder, path)}:${line}: ${error.message}`, place: { path, line } };
  }
}

function privacyTest(
  { root, files }: Repository,
  folder: string,
  git: GitCheckout | undefined,
): Conversion['isPrivate'] {
  // If the whole folder is ignored, Git won't commit the new files either.
  const staysOut = folder !== root && isInGitignore(files, root, folder);
  const isIgnored = (path: string): boolean =>
    path.includes('/.git/') || git?.isIgnored(path) || (!git?.isTracked(path) && isInGitignore(files, root, path));
  return (path, isSensitive = false) => {
    // Git may track a link, but not its target.
    const target = root + (files.realPath?.(path)?.slice(files.realPath(root)?.length) ?? path.slice(root.length));
    return [path, target].some((each) => (isSensitive ? git?.isTracked(each) !== true : !staysOut && isIgnored(each)));
  };
}

function obstacle(
  created: readonly NewFile[],
  target: string,
  files: SourceFiles,
  isTracked: (path: string) => boolean,
): string | undefined {
  const real = files.realPath?.(target);
  if (real !== undefined && real.toLowerCase() !== `${files.realPath?.(folderOf(target))}/k8s`.toLowerCase())
    return 'k8s is a link, so nothing was written. Replace it with a folder';
  if (files.bytes(target) !== undefined) return 'k8s is a file, so nothing was written. Rename it, and try again';
  const present = (files.names(target) ?? []).map((name) => name.toLowerCase());
  const taken = created.filter(({ path }) => present.includes(path)).map(({ path }) => `k8s/${path}`);
  const [verb, pronoun] = taken.length === 1 ? ['exists', 'it'] : ['exist', 'them'];
  if (taken.length > 0)
    return `${listed(taken)} already ${verb}, so nothing was written. To start again, move ${pronoun} away`;
  if (created.some(({ role }) => role === 'private') && isTracked(`${target}/${SECRETS_FILE}`))
    return `Git tracks k8s/${SECRETS_FILE}, and would commit your passwords. First run: git rm --cached k8s/${SECRETS_FILE}`;
  return undefined;
}

/** A Dockerfile alone counts as a project with one service. */
function composeOfDockerfile(dockerfile: string, repository: Repository): Compose {
  const [folder, privateValues] = [folderOf(dockerfile), new PrivateValues()];
  if (!/^\s*FROM\s/im.test(repository.text(dockerfile)))
    throw new ComposeError({ path: dockerfile, line: 1 }, 'a Dockerfile must have a line with FROM');
  const name = validName(projectName(nameOf(folder)));
  const { project } =
    builtDefinition(name, { context: folder, dockerfile, target: undefined, args: {} }, repository) ?? {};
  const ports = project?.ports.length ? project.ports : [project?.defaultPort ?? project?.otherPorts[0] ?? USUAL_PORT];
  const text = JSON.stringify({ image: name, build: { dockerfile: nameOf(dockerfile) }, ports });
  const scope = { privateValues, get: () => undefined, unset: () => '' };
  const [entry] = parseEntries(dockerfile, text, folder, scope) as [Entry];
  const services = [{ name, entry, variables: new Map(), envFiles: [] }];
  return { name, top: { ...entry, value: null }, services, variable: scope.get, privateValues, paths: [dockerfile] };
}

function builtDefinition(
  image: string,
  build: ComposeBuild,
  { root, files, paths }: Repository,
): ImageDefinition | undefined {
  const pod = manifest('v1', 'Pod', 'probe', { spec: { containers: [{ image }] } }) as KubeObject;
  const args = Object.fromEntries(Object.entries(build.args).filter(([, value]) => !value.includes('${')));
  return projectImages({
    root,
    files,
    paths,
    objects: [pod],
    corrections: { [image]: { ...build, args } },
  }).definitions()[0];
}

/** A setting of the wrong form would count as absent, and so be dropped in silence. */
function checkForms(settings: Entry): void {
  for (const [key, entry] of fieldsOf(settings)) {
    const isMap = entry.value instanceof Map;
    const wrong = (form: string): ComposeError => new ComposeError(entry.place, `${key} must be ${form}`);
    if (entry.value === null) continue;
    if (SINGLE_VALUES.test(key) && typeof entry.value !== 'string') throw wrong('a single value');
    if (/^(?:build|deploy|healthcheck)$/.test(key) && !isMap) throw wrong('a map');
    if (/^(?:ports|expose|volumes|secrets|configs|cap_add|cap_drop|tmpfs)$/.test(key) && isMap) throw wrong('a list');
  }
}

function planFor(service: ComposeService, conversion: Conversion): PlannedService {
  const { compose, repository } = conversion;
  const settings = withTexts(service.entry, (text) => compose.privateValues.publicText(text));
  checkForms(settings);
  const build = buildOf(settings);
  if (build === undefined && !textAt(settings, 'image'))
    throw new ComposeError(settings.place, `service ${service.name} must have an image or a build`);
  const written = imageOf(compose, { ...service, entry: settings }).trim();
  const image = build !== undefined && written.includes('${') ? validName(`${compose.name}-${service.name}`) : written;
  const found = new ImageCatalogue().find(image.replace(/:[^/]*\$\{.*/, ''));
  if (found === undefined && !image.includes('${'))
    throw new ComposeError(
      entryAt(settings, 'image')?.place ?? settings.place,
      `"${image}" isn't a valid name for an image`,
    );
  const pulled = found !== undefined && 'definition' in found ? found.definition : undefined;
  const definition = build === undefined ? pulled : builtDefinition(image, build, repository);
  const isJob = runsOnce({ service, settings, image, definition }, compose);
  return { service, name: conversion.nameFor('workload', service.name), settings, image, build, definition, isJob };
}

/** Compose has no word for a task, so this looks for signs. A Deployment would restart such a container forever. */
function runsOnce(
  {
    service: { name },
    settings,
    image,
    definition,
  }: Pick<PlannedService, 'service' | 'settings' | 'image' | 'definition'>,
  { services }: Compose,
): boolean {
  if (services.some(({ entry }) => textAt(entry, 'depends_on', name, 'condition') === 'service_completed_successfully'))
    return true;
  const restart = textAt(settings, 'restart') ?? '';
  const command = [...textsAt(settings, 'entrypoint'), ...textsAt(settings, 'command')].join(' ');
  const keepsRunning = KEEPS_RUNNING.test(command || (definition?.project?.command.join(' ') ?? ''));
  const isServer = portsOf(settings).length > 0 || entryAt(settings, 'healthcheck') !== undefined;
  if (isServer || /always|unless/.test(restart) || isOn(settings, 'tty') || keepsRunning) return false;
  return (
    TASK_NAME.test(name) ||
    [image, name].some((each) => TOOL_IMAGE.test(each)) ||
    /\bexit 0[\s"']*$/.test(command) ||
    (command !== '' && /^(?:no|false)$/.test(restart) && !definition?.server)
  );
}

function activeServices(
  { services, variable, privateValues, top }: Compose,
  chosen: readonly string[],
): readonly ComposeService[] {
  const profiles =
    chosen.length > 0 ? chosen : privateValues.revealed(variable('COMPOSE_PROFILES') ?? '').split(/\s*,\s*/);
  const active = services.filter(({ entry }) => {
    const own = textsAt(entry, 'profiles');
    return (
      own.length === 0 ||
      profiles.includes('*') ||
      own.some((profile) => profiles.includes(privateValues.revealed(profile)))
    );
  });
  const unknown = chosen.find(
    (profile) => profile !== '*' && !services.some(({ entry }) => textsAt(entry, 'profiles').includes(profile)),
  );
  const { place } = entryAt(top, 'services') ?? top;
  if (unknown !== undefined) throw new ComposeError(place, `no service has the profile ${unknown}`);
  if (active.length === 0)
    throw new ComposeError(
      place,
      services.length === 0
        ? 'the file has no services'
        : 'each service has a profile. Choose one with kubelab init --profile',
    );
  if (active.length > MAX_SERVICES) throw new ComposeError(place, `kubelab converts at most ${MAX_SERVICES} services`);
  for (const [name, { place: at }] of active.flatMap(({ entry }) => [...fieldsOf(entryAt(entry, 'depends_on'))]))
    if (!services.some((each) => each.name === privateValues.revealed(name)))
      throw new ComposeError(at, `depends_on names ${privateValues.publicText(name)}, but there is no such service`);
  return active;
}

interface Converted {
  readonly files: readonly NewFile[];
  readonly notes: readonly string[];
  readonly builds: readonly ComposeBuild[];
}

function convert(conversion: Conversion, profiles: readonly string[], unread: readonly string[]): Converted {
  const { compose } = conversion;
  const active = activeServices(compose, profiles);
  // A name that is valid already must stay with its own service.
  for (const { name } of active) if (name === validName(name)) conversion.nameFor('workload', name);
  const plans = active.map((service) => planFor(service, conversion));
  const addresses = new Addresses(conversion, plans);
  const mounts = new Map(plans.map((plan) => [plan, mountsOf(plan, conversion)]));
  // This renames all addresses, and so finds the ports that the Services need.
  const written = plans.map((plan) => ({
    plan,
    ...new ContainerWriter(conversion, addresses, plan).write(),
    ...volumesOf(plan, mounts, conversion, addresses),
  }));
  const notes = [...unread, ...projectNotes(compose, plans)];
  const manifests = written.map(({ plan, ...parts }, index): NewFile => {
    const workload = workloadOf(plan, { ...parts, mounts, ports: addresses.portsOf(plan) }, conversion);
    const header = index === 0 ? [...notes, ...topComments(compose, plans)] : [];
    const documents = [commented(workload, ...header), ...addresses.servicesOf(plan), parts.secret, ...parts.objects];
    return {
      path: `${plan.name}.yaml`,
      role: 'manifest',
      text: compose.privateValues.publicText(yamlText(documents)),
    };
  });
  const secrets = secretFiles(conversion, addresses);
  return {
    files: [...secrets.files, ...manifests],
    notes: [...notes, ...secrets.notes],
    builds: plans.flatMap(({ build }) => build ?? []),
  };
}

function projectNotes({ services, top, privateValues }: Compose, plans: readonly PlannedService[]): readonly string[] {
  const [first] = plans;
  if (top.value === null && first !== undefined && !first.definition?.project?.ports.length)
    return [
      `The Dockerfile has no EXPOSE, so the port ${portsOf(first.settings)[0]?.port} is a guess. Check that your program listens there.`,
    ];
  return services
    .filter((service) => !plans.some((plan) => plan.service === service))
    .map(
      ({ name, entry }) =>
        `The service ${name} is left out. To include it, run kubelab init with --profile ${privateValues.publicText(textsAt(entry, 'profiles')[0] ?? '')}.`,
    );
}

function topComments({ top }: Compose, plans: readonly PlannedService[]): readonly Comment[] {
  const extensions = [...fieldsOf(top).keys()].filter((key) => key.startsWith('x-'));
  const isExplained = plans.some(({ settings }) => entryAt(settings, 'networks'));
  const known = ['services', 'volumes', 'secrets', 'configs', 'include', 'version', 'name', ...extensions];
  const unused = ['volumes', 'secrets', 'configs'].map((key) => {
    const used = plans
      .flatMap(({ settings }) => fieldsOf(settings).get(key) ?? [])
      .flatMap(({ value }) => (Array.isArray(value) ? value : []));
    return otherKeys(
      entryAt(top, key),
      key,
      used.map((item) => (textAt(item) ?? textAt(item, 'source') ?? '').replace(/:.*/s, '')),
    );
  });
  return [otherKeys(top, '', isExplained ? [...known, 'networks'] : known), ...unused];
}

/** kubectl skips the example because of its ending, so an empty value never replaces a real one. */
function secretFiles({ privateSecrets, compose }: Conversion, addresses: Addresses): Omit<Converted, 'builds'> {
  if (privateSecrets.size === 0) return { files: [], notes: [] };
  const example = `${SECRETS_FILE}.example`;
  const textOf = (header: string, shown: (key: string, value: string | undefined) => unknown): string =>
    yamlText(
      [...privateSecrets].map(([name, { source, values }], index) => {
        const stringData = Object.fromEntries([...values].map(([key, value]) => [key, shown(key, value)]));
        return commented(
          manifest('v1', 'Secret', name, {
            stringData: commented(
              stringData,
              values.size === 0 && 'Add stringData here, with a line for each variable.',
            ),
          }),
          index === 0 && header,
          `The values of ${source}.`,
        );
      }),
    );
  const all = [...privateSecrets.values()].flatMap(({ values }) => [...values]);
  const empty = all.flatMap(([key, value]) => (value === undefined ? key : []));
  const files: NewFile[] = [
    { path: '.gitignore', role: 'other', text: `/${SECRETS_FILE}\n` },
    {
      path: example,
      role: 'other',
      text: textOf(`Copy this file to ${SECRETS_FILE}, and fill in the values there. Git ignores that file.`, () => ''),
    },
  ];
  if (empty.length === all.length)
    return {
      files,
      notes: [
        `Copy k8s/${example} to k8s/${SECRETS_FILE}, and fill in ${empty.length === 0 ? 'the variables' : listed(empty)}.`,
      ],
    };
  const text = textOf(`Git ignores this file. If you add a key, also add it to ${example}.`, (key, value) => {
    if (value !== undefined) return addresses.renamedInSecret(value, key);
    // With an empty value, the pod would start where Compose refuses to.
    if (compose.privateValues.required.has(key))
      return commented(undefined, `Add the key ${key} here. Compose requires it, but nothing sets it yet.`);
    return commented('', 'Nothing sets this value yet. Fill it in.');
  });
  return {
    files: [...files, { path: SECRETS_FILE, role: 'private', text }],
    notes: [
      `k8s/${SECRETS_FILE} has ${counted(all.length - empty.length, 'private value')}, so Git ignores it. Your teammates find the keys in ${example}.`,
      ...(empty.length === 0 ? [] : [`Fill in ${listed(empty)} in k8s/${SECRETS_FILE}.`]),
    ],
  };
}
