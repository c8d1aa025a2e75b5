// What the check of an open file must know about the rest of its repository.
import { SchemaFolders } from '../../manifests/validation/schema-folders.ts';
import type { Part, Project } from '../../manifests/project/project-types.ts';
import { Release } from '../../manifests/project/release.ts';
import { projectFiles } from '../../manifests/sources/project-files.ts';
import type { ImageDefinition } from '../../index.ts';

interface FileSettings {
  readonly variables: Part['variables'];
  /** Flux or Argo CD builds it. */
  readonly isDelivered: boolean;
}

export interface ProjectFacts {
  readonly root: string;
  readonly images: readonly ImageDefinition[];
  readonly ignored: readonly string[];
  /** Those of the config. */
  readonly variables: Readonly<Record<string, string>>;
  /** By the path of a file or an overlay, if Flux, Argo CD or the config changes it. */
  readonly settings: ReadonlyMap<string, FileSettings>;
  /** The definitions from the config's folder of schemas, as YAML documents. */
  readonly definitions: string;
}

export function factsOf(project: Project): ProjectFacts {
  const { root, config, applications } = project;
  // A base counts as a part of the version in use.
  const sorted = applications.toSorted((a, b) => Number('reason' in b) - Number('reason' in a));
  return {
    root,
    images: project.images().definitions(),
    ignored: ignoredBy(project, 'check'),
    variables: config.variables ?? {},
    settings: new Map(
      sorted.flatMap(({ parts, isDelivered }) =>
        parts.flatMap((part) => entriesOf(part, { variables: part.variables, isDelivered })),
      ),
    ),
    definitions: definitionsOf(
      project,
      sorted.flatMap(({ parts }) => parts),
    ),
  };
}

export function ignoredBy({ config }: Project, command: 'check' | 'draw' | 'try'): readonly string[] {
  return (config.flags?.[command]?.['ignore'] ?? []) as readonly string[];
}

function entriesOf(part: Part, settings: FileSettings): readonly (readonly [string, FileSettings])[] {
  if (!settings.isDelivered && !settings.variables?.values.size) return [];
  if ('text' in part) return [[part.path, settings]];
  const { source, paths } = part.rendered;
  return source.type === 'chart' ? [] : [source.path, ...paths].map((path) => [path, settings]);
}

function definitionsOf({ root, files, config, namespace, definitions }: Project, parts: readonly Part[]): string {
  const folder = config.flags?.['check']?.['schemas'];
  if (typeof folder !== 'string') return '';
  const schemas = new SchemaFolders(folder, projectFiles(files, root, []).text);
  const found = new Set(
    new Release(parts, namespace).objects.flatMap((object) => schemas.definitionOf(object, definitions.release) ?? []),
  );
  return [...found].map((definition) => JSON.stringify(definition)).join('\n---\n');
}
