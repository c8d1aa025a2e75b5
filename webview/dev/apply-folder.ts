// Applies a folder to the cluster of the development page, and opens its main address, with the calls that the editor
// makes.
import { applyManifests } from '../../lab-cluster/clients/kubectl/apply.ts';
import { apiForAction, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { RestMapper } from '../../lab-cluster/clients/kubectl/resources.ts';
import { filesInMemory } from '../../lab-cluster/clients/rendering/files-in-memory.ts';
import { planOf } from '../../lab-cluster/host/project/plan.ts';
import { triedProject } from '../../lab-cluster/host/project/tried-project.ts';
import { readProject } from '../../lab-cluster/manifests/project/read-project.ts';
import { releaseOf } from '../../lab-cluster/manifests/project/release.ts';
import type { KnownFact } from '../../lab-cluster/pictures/result-types.ts';
import type { LiveLab } from './live-lab-types.ts';

const ROOT = '/app';
const KINDS: Readonly<Record<string, string>> = {
  ingresses: 'Ingress',
  services: 'Service',
  deployments: 'Deployment',
};

let applied = 0;

/**
 * One text holds all files, each after a line `# file: NAME`. A comment `# VARIANT: TEXT` replaces its line in that
 * variant.
 */
async function projectOf(name: string, variant = 'none') {
  const whole = await (await fetch(name)).text();
  const text = whole.replace(new RegExp(`^( *).*# ${variant}: `, 'gm'), '$1');
  const files = text
    .split(/^# file: /m)
    .slice(1)
    .map((part) => [`${ROOT}/${part.slice(0, part.indexOf('\n'))}`, part.slice(part.indexOf('\n') + 1)]);
  return readProject({ paths: [ROOT], findsNamespace: true }, filesInMemory(Object.fromEntries(files)));
}

export async function applyFolder(lab: LiveLab, name: string, variant?: string): Promise<void> {
  const project = await projectOf(name, variant);
  const { needs, images, steps, namespace } = planOf(project, []);
  const manifests = steps.flatMap((step) =>
    step.type === 'chart' ? [] : step.manifests.map(({ withStandIns }) => withStandIns),
  );
  const action = { id: `folder-${++applied}`, command: 'kubectl apply', objects: manifests.length, subject: 'k8s/' };
  await lab.call('supplyProject', { needs, images, action });
  const api: KubeApi = { request: (request) => lab.call('api', request), watch: () => ({ cancel: () => undefined }) };
  await applyManifests(apiForAction(api, action), new RestMapper(api), manifests, { source: name, namespace });
  const tried = await triedProject(project, [], () => Promise.resolve());
  const state =
    typeof tried === 'string'
      ? ({ type: 'untried', reason: tried } as const)
      : ({ type: 'done', result: tried.result } as const);
  lab.send({
    type: 'editorState',
    patch: { result: { title: 'k8s/', command: 'kubelab try k8s', cluster: [], state, isOutdated: false } },
  });
}

export async function openFolder(lab: LiveLab, name: string): Promise<void> {
  const release = releaseOf(await projectOf(name));
  const [main] = await lab.call('entrances', null);
  const known =
    main &&
    (await lab.call('tryEntrance', { entrance: main.entrance.object, ...main.entrance.request, browser: 'page' }));
  if (main === undefined || known === undefined) throw new Error('The main address has failed, or has a real page.');
  const lineOf = ({ field: { object, path } }: KnownFact): string => {
    const [plural = '', namespace, own = ''] = object.split('/');
    const place = release.placeOf({ kind: KINDS[plural] ?? '', namespace, name: own }, path);
    return place === undefined ? '' : `${place.path.slice(ROOT.length + 1)}:${place.line}`;
  };
  const lines = { hops: known.route.hops.map(lineOf), databases: known.route.databases.map(lineOf) };
  lab.send({
    type: 'editorState',
    patch: { known: { ...known, lines, title: main.entrance.request.host ?? main.name } },
  });
  lab.send({ type: 'showKnown' });
}
