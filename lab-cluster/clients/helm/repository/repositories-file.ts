// Helm's folders on the computer, and its file repositories.yaml with the repositories that the user has added.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { HelmContext } from '../cli/context.ts';

/** An entry can have more fields, which stay as they are. */
export interface Repository {
  readonly name: string;
  readonly url: string;
}

const DEFAULT_FOLDERS = { CACHE: '.cache', CONFIG: '.config', DATA: '.local/share' };
const NO_LOGIN = {
  caFile: '',
  certFile: '',
  insecure_skip_tls_verify: false,
  keyFile: '',
  pass_credentials_all: false,
  password: '',
  username: '',
};

export function helmFolder(ctx: HelmContext, kind: keyof typeof DEFAULT_FOLDERS): string {
  const parent = ctx.variable(`XDG_${kind}_HOME`) || `${ctx.variable('HOME')}/${DEFAULT_FOLDERS[kind]}`;
  return ctx.variable(`HELM_${kind}_HOME`) || `${parent}/helm`;
}

export function repositoriesPath(ctx: HelmContext): string {
  return (
    ctx.globals['repository-config'] ||
    ctx.variable('HELM_REPOSITORY_CONFIG') ||
    `${helmFolder(ctx, 'CONFIG')}/repositories.yaml`
  );
}

export function indexFolder(ctx: HelmContext): string {
  return (
    ctx.globals['repository-cache'] || ctx.variable('HELM_REPOSITORY_CACHE') || `${helmFolder(ctx, 'CACHE')}/repository`
  );
}

export function indexPath(ctx: HelmContext, repository: string): string {
  return `${indexFolder(ctx)}/${repository}-index.yaml`;
}

export function readRepositories(ctx: HelmContext): readonly Repository[] {
  const path = repositoriesPath(ctx);
  const read = readYaml(ctx.files.text(ctx.absolute(path)) ?? '');
  if (!read.ok) return fail(`failed loading file: ${path}: error converting YAML to JSON: yaml: ${read.problem}`);
  const entries: unknown = isPlainObject(read.value) ? read.value.repositories : undefined;
  const isRepository = (entry: unknown): entry is Repository =>
    isPlainObject(entry) && typeof entry.name === 'string' && typeof entry.url === 'string';
  return Array.isArray(entries) ? entries.filter(isRepository) : [];
}

export function writeRepositories(ctx: HelmContext, entries: readonly Repository[]): void {
  const repositories = entries.map((entry) => ({ ...NO_LOGIN, ...entry }));
  ctx.writeFile(repositoriesPath(ctx), yamlText({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories }));
}
