// Changes of a repository in memory, and short forms of what they touch.
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import type { Project, ProjectRequest } from '../../../manifests/project/project-types.ts';
import { isNamed, releaseOf } from '../../../manifests/project/release.ts';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import type { ChangeSide } from '../change-types.ts';
import type { Touched } from './touched-types.ts';
import { touchedBy } from './touched.ts';

/** Undefined removes a file. */
export type Edits = Readonly<Record<string, string | undefined>>;

export function sideWith(texts: Edits, request: Partial<ProjectRequest> = {}, root = '/shop'): ChangeSide {
  const files = Object.entries(texts).flatMap(([name, text]) =>
    text === undefined ? [] : [[`${root}/${name}`, text] as const],
  );
  return { request: { paths: [root], ...request }, files: filesInMemory(Object.fromEntries(files)) };
}

export function touchedWith(old: Edits, edits: Edits, request: Partial<ProjectRequest> = {}): Touched {
  const texts = { '.git/config': '', ...old };
  return touchedBy(sideWith(texts, request), sideWith({ ...texts, ...edits }, request));
}

/**
 * For each environment: `NAME: OLD → NEW`, with the names of the built-in objects after each tool other than kubectl.
 */
export function environmentLines({ environments }: Touched): readonly string[] {
  const namesIn = (project: Project): string =>
    releaseOf(project)
      .parts.flatMap(({ source, manifests }) => {
        const { tool } = deliveryOf(source);
        const objects = manifests.filter(isNamed).filter(({ apiVersion }) => !/fluxcd|argoproj/.test(apiVersion));
        const names = objects.map(({ metadata }) => metadata.name).join(' ');
        return objects.length === 0 && manifests.length > 0 ? [] : tool === 'kubectl' ? names : `${tool}(${names})`;
      })
      .join(' ');
  return environments.map(({ name, before, after }) => `${name}: ${namesIn(before) || '-'} → ${namesIn(after) || '-'}`);
}
