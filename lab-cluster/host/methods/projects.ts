// The methods with which the editor reads a project, and prepares the cluster for it. Reading can take seconds and
// needs no cluster, so the editor does that in a separate worker.
import { INGRESS_CONTROLLERS } from '../../api/networking/ingress/controllers.ts';
import { apiForAction, type KubeApi } from '../../clients/kubectl/kube-api.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { InitOptions } from '../../manifests/project/compose/init/create-manifests.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { loadProject } from '../../manifests/project/load-project.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';
import { type ImageDefinition, type KubeObject, loadTry } from '../../index.ts';
import type { Lab } from '../lab.ts';
import type { KeptProject } from '../project/kept-project.ts';
import { loadFolders } from '../project/load-folders.ts';
import type { PictureSettings } from '../project/picture.ts';
import { check, isMap, isTexts, optional, type ParamsOf, text, texts } from './checks.ts';
import { defineMethod } from './method.ts';
import { kubeApiOf } from './kube-api.ts';
import { needList } from './releases.ts';
import { loadDownloads } from '../../components/network/downloads/load-downloads.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { actionMark } from './end-action.ts';

const imageList = check<readonly ImageDefinition[]>(
  'a list of images',
  (value) => Array.isArray(value) && value.every(isMap),
);
const named = {
  request: check<ProjectRequest>('a map with the list paths', (value) => isMap(value) && isTexts(value['paths'])),
  /** The texts of open editors, by path. */
  unsaved: texts,
};

export const projectFacts = defineMethod({
  name: 'projectFacts',
  params: named,
  run: (lab, params) =>
    ask(lab, params, (project) => ({ facts: loadFolders().factsOf(project), paths: [...project.noted.paths] })),
});

/** It only returns the new files. The editor writes them. */
export const projectFromCompose = defineMethod({
  name: 'projectFromCompose',
  params: { ...named, options: check<InitOptions>('a map', isMap) },
  run: (lab, { request, unsaved, options }) =>
    withFiles(lab, unsaved, (files) => loadProject().createManifests(request, files, options)),
});

export const projectVersions = defineMethod({
  name: 'projectVersions',
  params: named,
  run: (lab, params) => ask(lab, params, loadFolders().versionsOf),
});

export const projectPlan = defineMethod({
  name: 'projectPlan',
  params: { ...named, images: imageList },
  run: (lab, params) =>
    ask(lab, params, (project) => ({
      ...loadFolders().planOf(project, params.images),
      paths: [...project.noted.paths],
    })),
});

export const projectTry = defineMethod({
  name: 'projectTry',
  params: { ...named, images: imageList },
  async run(lab, params) {
    // In a browser, this fetches the files of the images and of Compose, which the try reads later.
    const { project } = await ask(lab, params, (read) => ({
      project: read,
      images: read.images().definitions(),
      composed: read.composed(),
    }));
    // The worker answers other questions between the steps.
    const pause = (): Promise<void> => new Promise((resolve) => lab.platform.after(0, resolve));
    return loadFolders().triedProject(project, params.images, pause);
  },
});

/** `files` are the texts of a milestone's folder, by their paths in it. */
export const realClusterCommands = defineMethod({
  name: 'realClusterCommands',
  params: { files: check<Readonly<Record<string, string>>>('a map of texts', isMap) },
  async run(lab, { files }) {
    const inMemory = filesInMemory(
      Object.fromEntries(Object.entries(files).map(([path, each]) => [`/project/${path}`, each])),
    );
    const run = () =>
      loadTry().commandsOfFiles(loadProject().readProject({ paths: ['/project'], findsNamespace: true }, inMemory));
    await lab.extras.fetchFiles?.(run);
    return run();
  },
});

export const projectPicture = defineMethod({
  name: 'projectPicture',
  params: { ...named, settings: check<PictureSettings>('a map', isMap) },
  run: (lab, params) => ask(lab, params, (project) => loadFolders().pictureOf(project, params.settings)),
});

export const offerStandIns = defineMethod({
  name: 'offerStandIns',
  params: { needs: needList },
  run: (lab, { needs }) => loadFolders().offeredNeeds(readingApiOf(lab), needs),
});

const manifests = { objects: check<readonly unknown[]>('a list', Array.isArray), namespace: text };

export const lackingNeeds = defineMethod({
  name: 'lackingNeeds',
  params: manifests,
  run: (lab, { objects, namespace }) => loadFolders().lackingNeeds(lab.cluster, readingApiOf(lab), objects, namespace),
});

export const withStandIns = defineMethod({
  name: 'withStandIns',
  params: { ...manifests, needs: needList },
  run: (_lab, { objects, namespace, needs }) => objects.map(loadTry().withStandIns(needs, namespace)),
});

export const addOnManifest = defineMethod({
  name: 'addOnManifest',
  params: { name: optional(text), url: text, minikube: optional(text) },
  run(_lab, { name, url, minikube: address }) {
    const controller = INGRESS_CONTROLLERS.find((each) => each.name === name);
    if (controller === undefined || address === undefined) return loadDownloads().find(url) ?? '';
    return loadDownloads().ingressController(controller.name, { provider: 'minikube', address });
  },
});

/**
 * All its changes are inputs, so they are saved, and a rewind runs them again. Returns a message for each rejected
 * stand-in.
 */
export const supplyProject = defineMethod({
  name: 'supplyProject',
  params: { needs: needList, images: imageList, action: optional(actionMark) },
  writesObjects: () => true,
  async run(lab, { needs, images, action }) {
    const api = apiForAction(kubeApiOf(lab), action && { ...action, isStandIn: true });
    if (images.length > 0) lab.applyFault({ type: 'registry', change: 'project', images });
    return loadTry().supplyNeeds({ ...api, request: (request) => api.request(asApplied(request)) }, needs, lab.cluster);
  },
});

function ask<T>(
  lab: Lab,
  { request, unsaved }: ParamsOf<typeof named>,
  answer: (project: KeptProject) => T,
): Promise<T> {
  return withFiles(lab, unsaved, (files) => answer(loadFolders().keptProject(request, files)));
}

async function withFiles<T>(
  lab: Lab,
  unsaved: ParamsOf<typeof named>['unsaved'],
  answer: (files: SourceFiles) => T,
): Promise<T> {
  const files = lab.extras.diskFiles?.((path) => unsaved[path]?.toString());
  if (files === undefined) throw new Error('this cluster cannot use the files of the computer');
  const run = (): T => answer(files);
  await lab.extras.fetchFiles?.(run);
  return run();
}

/** When the user applies the real object later, kubectl then removes the fields and the mark of its stand-in. */
function asApplied(request: ApiRequest): ApiRequest {
  if (request.method !== 'POST' || typeof request.body !== 'string') return request;
  const object = JSON.parse(request.body) as KubeObject;
  if (standInTexts(object).length === 0) return request;
  const annotations = {
    ...object.metadata.annotations,
    'kubectl.kubernetes.io/last-applied-configuration': request.body,
  };
  return { ...request, body: JSON.stringify({ ...object, metadata: { ...object.metadata, annotations } }) };
}

/** Reads outside simulated time, so it also answers while the cluster is paused. */
function readingApiOf(lab: Lab): KubeApi {
  return { ...kubeApiOf(lab), request: (request) => Promise.resolve(lab.cluster.read(request)) };
}
