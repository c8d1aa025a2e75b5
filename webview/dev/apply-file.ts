// Applies a YAML file to the cluster of the development page, or previews it, as the editor does.
import { parseAllDocuments } from 'yaml';
import { createApplication } from '../../lab-cluster/manifests/application/application.ts';
import { diagramOf } from '../../lab-cluster/manifests/application/diagram/diagram.ts';
import { objectOfManifest } from '../../lab-cluster/manifests/application/manifest-object.ts';
import { applyManifests, flattenLists } from '../../lab-cluster/clients/kubectl/apply.ts';
import { apiForAction, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { RestMapper } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { Draft } from '../../lab-cluster/pictures/draft/draft-types.ts';
import type { ApiRequest, ApiResponse } from '../../lab-cluster/index.ts';

interface Cluster {
  request(request: ApiRequest): Promise<ApiResponse>;
  settle(): Promise<unknown>;
}

let applied = 0;

/** The page's server has the file. Rejected objects are reported as errors of the page. */
export async function applyFile(cluster: Cluster, name: string): Promise<void> {
  const manifests = await manifestsOf(name);
  const api: KubeApi = {
    request: (request) => cluster.request(request),
    // Apply watches only until new kinds are served.
    watch(_path, listener) {
      void cluster.settle().then(() => listener.closed());
      return { cancel: () => undefined };
    },
  };
  const file = apiForAction(api, {
    id: String(++applied),
    command: 'kubectl apply',
    objects: manifests.length,
    subject: name,
  });
  const outcomes = await applyManifests(file, new RestMapper(api), manifests, { source: name, namespace: 'default' });
  for (const { ok, lines } of outcomes) {
    if (!ok) reportError(new Error(lines.join(' ')));
  }
}

export async function previewOf(name: string): Promise<Draft> {
  const objects = (await manifestsOf(name)).flatMap((manifest) => objectOfManifest(manifest, undefined) ?? []);
  return {
    isRequested: true,
    title: name,
    files: [name],
    objectCount: objects.length,
    diagram: diagramOf(createApplication({ objects, scope: 'files' })),
  };
}

async function manifestsOf(name: string): Promise<readonly unknown[]> {
  const documents = parseAllDocuments(await (await fetch(name)).text(), { version: '1.1' }).map(
    (document) => document.toJS() as unknown,
  );
  return flattenLists(documents.filter((document) => document !== null));
}
