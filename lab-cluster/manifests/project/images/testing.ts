// Makes a project from texts, for tests.
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import type { ImageCorrections } from './match-images.ts';
import type { ProjectImages } from '../project-types.ts';
import { projectImages } from './project-images.ts';
import { Repository } from './repository.ts';

/** By their paths in /shop. */
export type ProjectTexts = Readonly<Record<string, string>>;

export function repositoryOf(texts: ProjectTexts): Repository {
  const all = Object.fromEntries(Object.entries(texts).map(([path, text]) => [`/shop/${path}`, text]));
  return new Repository('/shop', filesInMemory({ ...all, '/other/Dockerfile': 'FROM nginx' }), Object.keys(all));
}

export function imagesOfProject(texts: ProjectTexts, manifests: string, corrections?: ImageCorrections): ProjectImages {
  const { root, files, paths } = repositoryOf(texts);
  const objects = parseAllDocuments(manifests).map((document) => document.toJS() as KubeObject);
  return projectImages({ root, files, paths, objects, corrections });
}

/** `fields` are those of its container. */
export function podManifest(name: string, fields: string): string {
  return `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: c, ${fields}}]}}\n`;
}

export function serviceManifest(name: string, port: number): string {
  return `---\n{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}}\n`;
}
