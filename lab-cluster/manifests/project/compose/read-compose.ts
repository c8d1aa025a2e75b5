// The one reader of Compose files. It follows the Compose specification for variables, env_file, overrides, extends and
// include. Simplified: the variables of the user's shell aren't read, so every host gets the same result.
import { encodingProblem } from '../../../base/text/file-text.ts';
import { nameOf } from '../../sources/source-of.ts';
import { folderOf } from '../../validation/warnings/folders.ts';
import type { Repository } from '../images/repository.ts';
import type { FilePlace } from '../project-types.ts';
import {
  type Entry,
  entryAt,
  fieldsOf,
  inLongForm,
  itemsAt,
  merged,
  parseEntries,
  pathFrom,
  textAt,
  textsAt,
} from './entries.ts';
import { type Assignment, ComposeError, PrivateValues, readEnvFile, type Scope } from './variables.ts';

export interface Compose {
  readonly name: string;
  /** All files, merged. */
  readonly top: Entry;
  /** Also those of profiles that aren't active. */
  readonly services: readonly ComposeService[];
  /** The value of a variable in .env. */
  readonly variable: Scope['get'];
  readonly privateValues: PrivateValues;
  /** The Compose files that were read. */
  readonly paths: readonly string[];
}

export interface ComposeService {
  readonly name: string;
  readonly entry: Entry;
  /** From `env_file` and `environment`. */
  readonly variables: ReadonlyMap<string, Variable>;
  readonly envFiles: readonly EnvFile[];
}

export interface Variable {
  readonly text: string;
  readonly place: FilePlace;
  readonly envFile?: EnvFile;
}

export interface EnvFile {
  readonly path: string;
  readonly state: 'public' | 'private' | 'missing';
  readonly isRequired: boolean;
  /** For a missing file, these are the unset variables of its example. */
  readonly values: ReadonlyMap<string, string>;
}

const MAX_FILES = 50;
const EXAMPLE_ENDS = ['.example', '.sample', '.template', '.dist'];
const SHELL_FOLDERS = new Map(Object.entries({ PWD: '.', HOME: '~' }));

/** Throws a `ComposeError`. By default, the values of all env files are private. */
export function readCompose(
  repository: Repository,
  paths: readonly string[],
  isPublic = (_path: string) => false,
): Compose {
  return new Reader(repository, isPublic).read(paths);
}

/** For a caller that only looks for evidence, and has no use for a broken file. */
export function readValidCompose(repository: Repository, paths: readonly string[]): Compose | undefined {
  try {
    return readCompose(repository, paths);
  } catch (error) {
    if (error instanceof ComposeError) return undefined;
    throw error;
  }
}

/** The name that Compose gives a project, which also begins the names of its images. */
export function projectName(written: string): string {
  return (
    written
      .toLowerCase()
      .replace(/[^a-z\d_-]/g, '')
      .replace(/^[_-]+|[_-]+$/g, '') || 'app'
  );
}

class Reader {
  readonly #repository: Repository;
  readonly #isPublic: (path: string) => boolean;
  readonly #privateValues = new PrivateValues();
  readonly #paths: string[] = [];
  /** An included file has a .env of its own. */
  readonly #scopes = new Map<string, Scope>();

  constructor(repository: Repository, isPublic: (path: string) => boolean) {
    this.#repository = repository;
    this.#isPublic = isPublic;
  }

  read(paths: readonly string[]): Compose {
    const [first = ''] = paths;
    const [folder, privateValues] = [folderOf(first), this.#privateValues];
    const written = /^name: *["']?([\w-]+)["']? *(?:#.*)?$/m.exec(this.#repository.text(first))?.[1];
    const name = projectName(written ?? nameOf(folder));
    const scope = this.#scopeOf([`${folder}/.env`], undefined, name);
    const top = this.#project(paths, folder, scope);
    const services = [...fieldsOf(entryAt(top, 'services'))].map(([key, entry]) => this.#service(key, entry, scope));
    return { name, top, services, variable: scope.get, privateValues, paths: this.#paths };
  }

  #text(path: string, from: ComposeError['place'] = { path, line: 1 }): string {
    const text = this.#repository.text(path);
    const problem = encodingProblem(text);
    if (problem !== undefined) throw new ComposeError({ path, line: problem.line + 1 }, problem.message);
    if (text === '' && this.#repository.files.text(path) !== '')
      throw new ComposeError(from, `${nameOf(path)} is missing, too large, or outside the repository`);
    return text;
  }

  #scopeOf(files: readonly string[], outer: Scope | undefined, name = ''): Scope {
    const values = new Map([['COMPOSE_PROJECT_NAME', name]]);
    const [file = '', privateValues] = [files.at(-1), this.#privateValues];
    const examples = this.#exampleOf(file);
    const fallbackOf = (key: string): string | undefined => examples.get(key) || SHELL_FOLDERS.get(key);
    const scope: Scope = {
      privateValues,
      get: (key) => outer?.get(key) ?? values.get(key),
      unset: (key) => privateValues.mark({ name: key, file, value: undefined, fallback: fallbackOf(key) }),
    };
    for (const path of files.filter((each) => this.#repository.files.text(each) !== undefined))
      for (const assignment of readEnvFile(path, this.#text(path))) {
        const text = this.#valueOf(assignment, path, scope, fallbackOf(assignment.name));
        if (text !== undefined) values.set(assignment.name, text);
      }
    return scope;
  }

  #valueOf({ name, valueIn }: Assignment, file: string, scope: Scope, fallback?: string): string | undefined {
    const text = valueIn(scope);
    if (text === undefined || this.#isPublic(file)) return text;
    return this.#privateValues.mark({ name, file, value: this.#privateValues.revealed(text), fallback });
  }

  /** People write examples loosely, so only their plain lines count. */
  #exampleOf(file: string): ReadonlyMap<string, string> {
    const example = EXAMPLE_ENDS.map((end) => file + end).find(
      (path) => this.#repository.text(path) && this.#isPublic(path),
    );
    const lines =
      example === undefined ? [] : [...this.#repository.text(example).matchAll(/^(\w+)=["']?([^\s"'#]*)/gm)];
    return new Map(lines.map(([, name = '', value = '']) => [name, value.includes('$') ? '' : value]));
  }

  #documents(path: string, folder: string, scope: Scope, from?: FilePlace): readonly Entry[] {
    if (this.#paths.push(path) > MAX_FILES)
      throw new ComposeError(
        from ?? { path, line: 1 },
        'the Compose files name each other in a circle, or are too many',
      );
    this.#scopes.set(path, scope);
    return parseEntries(path, this.#text(path, from), folder, scope).flatMap((top) =>
      top.value === null ? [] : withServices(top),
    );
  }

  #project(paths: readonly string[], folder: string, scope: Scope, from?: FilePlace): Entry {
    let all: Entry | undefined;
    for (const top of paths.flatMap((path) => this.#documents(path, folder, scope, from))) {
      for (const item of itemsAt(top, 'include')) all = merged(all, this.#included(item, scope));
      const services = [...fieldsOf(entryAt(top, 'services'))].map(
        ([name, entry]) => [name, this.#extended(entry, top, scope)] as const,
      );
      all = merged(all, withField(top, 'services', new Map(services)));
    }
    if (all === undefined) throw new ComposeError({ path: paths[0] ?? '', line: 1 }, 'the file is empty');
    return all;
  }

  #included(item: Entry, outer: Scope): Entry {
    const paths = textsAt(entryAt(item, 'path') ?? item).map((path) => this.#pathOf(item, path));
    const directory = textAt(item, 'project_directory');
    const folder = directory === undefined ? folderOf(paths[0] ?? '') : this.#pathOf(item, directory);
    const envFiles = textsAt(item, 'env_file').map((path) => this.#pathOf(item, path));
    return this.#project(
      paths,
      folder,
      this.#scopeOf(envFiles.length > 0 ? envFiles : [`${folder}/.env`], outer),
      item.place,
    );
  }

  /** The names of files appear in comments, so a private value doesn't choose a file. */
  #pathOf(entry: Entry, written: string): string {
    return pathFrom(entry, this.#privateValues.publicText(written));
  }

  #extended(entry: Entry, top: Entry, scope: Scope, depth = 0): Entry {
    const link = entryAt(entry, 'extends');
    if (link === undefined) return entry;
    const [name = '', file] = [textAt(link) ?? textAt(link, 'service'), textAt(link, 'file')];
    const path = file && this.#pathOf(link, file);
    const [home = top] = path ? this.#documents(path, folderOf(path), scope, link.place) : [];
    const base = entryAt(home, 'services', name);
    if (base === undefined) throw new ComposeError(link.place, "extends names a service that doesn't exist");
    if (depth > 20) throw new ComposeError(link.place, 'these services extend each other in a circle');
    return { ...merged(this.#extended(base, home, scope, depth + 1), entry), place: entry.place };
  }

  #service(name: string, entry: Entry, usual: Scope): ComposeService {
    const outer = this.#scopes.get(entry.place.path) ?? usual;
    const variables = new Map<string, Variable>();
    const scope = { ...outer, get: (key: string) => outer.get(key) ?? variables.get(key)?.text };
    const envFiles = itemsAt(entry, 'env_file').map((item) => {
      const path = this.#pathOf(item, textAt(item) ?? textAt(item, 'path') ?? '');
      const isRequired = textAt(item, 'required') !== 'false';
      const values = new Map<string, string>();
      if (this.#repository.files.text(path) === undefined) {
        for (const key of this.#exampleOf(path).keys())
          values.set(key, this.#privateValues.mark({ name: key, file: path, value: undefined }));
        return { path, isRequired, values, state: 'missing' } as const;
      }
      const envFile = { path, isRequired, values, state: this.#isPublic(path) ? 'public' : 'private' } as const;
      for (const assignment of readEnvFile(path, this.#text(path), textAt(item, 'format') === 'raw')) {
        const text = this.#valueOf(assignment, path, scope);
        if (text === undefined) continue;
        values.set(assignment.name, text);
        variables.set(assignment.name, { text, place: item.place, envFile });
      }
      return envFile;
    });
    for (const [key, each] of fieldsOf(entryAt(entry, 'environment'))) {
      const text = each.value ?? outer.get(key) ?? outer.unset(key);
      if (typeof text !== 'string') throw new ComposeError(each.place, 'the value of a variable must be a string');
      variables.set(this.#privateValues.publicText(key), { text, place: each.place });
    }
    return { name, entry, variables, envFiles };
  }
}

function withField(entry: Entry, key: string, value: Entry['value']): Entry {
  return { ...entry, value: new Map([...fieldsOf(entry), [key, { ...(entryAt(entry, key) ?? entry), value }]]) };
}

/** Gives each service its long form. The first version of the format had its services at the top. */
function withServices(written: Entry): Entry {
  if (!(written.value instanceof Map))
    throw new ComposeError(written.place, 'a Compose file must be a map with the key services');
  const all = [...fieldsOf(written)];
  const isFirstVersion = all.every(
    ([key, each]) => !/^(?:services$|x-)/.test(key) && (entryAt(each, 'image') ?? entryAt(each, 'build')),
  );
  const top = isFirstVersion ? { ...written, value: new Map([['services', written]]) } : written;
  const services = entryAt(top, 'services');
  if (services !== undefined && !(services.value instanceof Map))
    throw new ComposeError(services.place, 'services must be a map from names to settings');
  const long = [...fieldsOf(services)].map(([name, entry]) => {
    if (entry.value instanceof Map || entry.value === null || entry.tag === '!reset')
      return [name, inLongForm(entry)] as const;
    throw new ComposeError(entry.place, `service ${name} must be a map of settings, such as image`);
  });
  return withField(top, 'services', new Map(long));
}
