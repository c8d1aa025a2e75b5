// Finds out whether a project is meant for a cluster of kind.
import type { Application } from '../../manifests/application/application.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import { projectFiles } from '../../manifests/sources/project-files.ts';
import { relativePath } from '../../manifests/sources/places.ts';

export type WantedCluster =
  /** `name` is the path from the top of the repository. */
  | { readonly reason: 'configuration'; readonly name: string; readonly text: string }
  /** This workload starts in the folders that kind and minikube use as volumes, and may not start on a cloud's disk. */
  | { readonly reason: 'volumes'; readonly name: string };

const OF_KIND = /^apiVersion: *["']?kind\.x-k8s\.io\//m;

export function wantedCluster({ root, files, otherFiles }: Project, model: Application): WantedCluster | undefined {
  // The user may apply only the folder of the manifests.
  const atTop = (files.names(root) ?? []).filter((name) => /\.ya?ml$/.test(name)).map((name) => `${root}/${name}`);
  const inside = projectFiles(files, root, []);
  for (const path of [...atTop, ...otherFiles]) {
    const text = inside.text(path) ?? '';
    if (OF_KIND.test(text)) return { reason: 'configuration', name: relativePath(root, path), text };
  }
  const workload = model.around.objects.find((object) => {
    const hasClaim =
      object.kind === 'StatefulSet' ||
      model.linksOf(object).some(({ wants }) => wants.kind === 'PersistentVolumeClaim');
    const risks = hasClaim ? model.mistakesOf(object).filter(({ outcome }) => outcome === 'may-fail') : [];
    return risks.some(({ name }) => name === 'image-start-fails' || name === 'volume-permission');
  });
  return workload && { reason: 'volumes', name: `${workload.kind} ${workload.metadata.name}` };
}
