// Gives the learner the folder of their project: in a window of its own, or in a browser as a zip.
import { zipSync } from 'fflate/browser';
import { host } from '#host';
import type { LessonProject } from '../../../lab-cluster/index.ts';
import { vscode } from '../../vscode.ts';
import type { ProjectFolder } from './project-folder.ts';

const README = 'README.md';

/** Resolves to a sentence for the page, which may be empty. It adds a README if the project has none. */
export async function takeAlong(folder: ProjectFolder, { name, solved }: LessonProject): Promise<string> {
  const content = new Map(await folder.bytes());
  const hasReadme = [...content.keys()].some((path) => path.toLowerCase() === README.toLowerCase());
  const readme = solved[README] ?? generalReadme(name);
  if (host.showFolder !== undefined) {
    if (!hasReadme) await folder.files.write({ [README]: readme });
    await host.showFolder(folder.files.folder);
    return '';
  }
  if (!hasReadme) content.set(README, new TextEncoder().encode(readme));
  const place = await saveZip(name, content);
  return place === undefined
    ? ''
    : `A copy of your project is in ${place}. To run it on a real cluster, start with its ${README}.`;
}

async function saveZip(name: string, content: ReadonlyMap<string, Uint8Array>): Promise<string | undefined> {
  const defaultUri = vscode.Uri.joinPath(host.homeFolder(), `${name}.zip`);
  const target = await vscode.window.showSaveDialog({ defaultUri, filters: { 'Zip archives': ['zip'] } });
  const entries = [...content].map(([path, bytes]) => [`${name}/${path}`, bytes] as const);
  if (target !== undefined) await vscode.workspace.fs.writeFile(target, zipSync(Object.fromEntries(entries)));
  return target?.path.split('/').at(-1);
}

/** For a project whose author has written none. */
function generalReadme(name: string): string {
  return `# ${name}

These files were written for Kubelab's simulated cluster. **Neither they nor the steps below were tried on a real cluster.**

1. Start a cluster with \`kind create cluster\` or \`minikube start\`. Check that \`kubectl config current-context\` names it.
2. Build each of your own images with \`docker build -t IMAGE FOLDER\`.
3. Load it with \`kind load docker-image IMAGE\` or \`minikube image load IMAGE\`. With the tag \`latest\`, also set \`imagePullPolicy: IfNotPresent\`.
4. Apply the manifests with \`kubectl apply -f FOLDER\`, or a kustomization with \`kubectl apply -k FOLDER\`.
5. Reach a Service with \`kubectl port-forward service/NAME 8080:PORT\`.

An Ingress, a Gateway and a LoadBalancer Service each need a controller that you install or start yourself. NetworkPolicies need a network plugin that enforces them. Start times, CPU and memory use will differ from the simulation.
`;
}
