// Finds what the facts about the workspace's repositories say about one file. Pure.
import { isBelow } from '../../lab-cluster/clients/rendering/is-below.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';

export type ProjectFacts = LabMethods['projectFacts']['result']['facts'];

export type FileSettings = NonNullable<ReturnType<ProjectFacts['settings']['get']>>;

export function settingsOf(path: string, projects: readonly ProjectFacts[]): FileSettings {
  const project = projects.findLast(({ root }) => isBelow(path, root));
  const values = new Map(Object.entries(project?.variables ?? {}));
  return (
    project?.settings.get(path) ?? { variables: { values, filler: 'pipeline', hasStandIns: true }, isDelivered: false }
  );
}

/** Equal for equal settings. */
export function settingsKey({ variables, isDelivered }: FileSettings): string {
  return JSON.stringify([isDelivered, variables?.filler, [...(variables?.values ?? [])]]);
}
