// Gives the manifests of one file the stand-ins that they would get as a part of their folder.
import { vscode } from '../../vscode.ts';
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import { flattenLists } from '../../../lab-cluster/clients/kubectl/apply.ts';
import type { Need, OfferedNeed } from '../../../lab-cluster/manifests/project/needs/need-types.ts';
import type { App } from '../../app.ts';
import { hasPath } from '../../host/places.ts';
import { namesOf } from '../../../lab-cluster/clients/kubectl/manifest-names.ts';
import { needKey } from '../../project/stand-in-offers.ts';
import { pathOf, requestFor } from '../uris.ts';
import { planFor } from './apply-folder.ts';
import type { FolderPlan } from './send-plan.ts';
import type { LackingFile } from '../source-support.ts';
import { needList, suppliedSentences } from './supplied-text.ts';
import { showInformation } from '../../notifications.ts';

/**
 * Returns the objects to send. An ingress controller is installed at once. Other stand-ins wait for a click, because
 * the user may be about to write the missing object, or may want to see the failure.
 */
export async function withFileStandIns(app: App, file: LackingFile): Promise<readonly unknown[]> {
  const { lab, standInChoices: choices } = app;
  const { namespace } = file;
  const { objects, needs: all, images } = await readInFolder(app, file);
  const isOpen = (need: Need): boolean => choices.get(needKey(need)) !== 'unused';
  const offered = await lab.call('offerStandIns', { needs: all.filter(isOpen) });
  const supplied = offered.filter((need) => need.controller !== undefined || choices.has(needKey(need)));
  const missing = offered.filter((need) => !supplied.includes(need));
  offerOnce(app, file, missing);
  const used = all.filter(isOpen);
  const refused =
    used.length + images.length === 0
      ? []
      : await lab.call('supplyProject', { needs: used, images, action: file.action });
  app.log(
    ...offered.map((need) => `# ${supplied.includes(need) ? 'Supplied' : 'Missing'}: ${need.line}`),
    ...refused.map((message) => `An object that kubelab supplied was rejected: ${message}`),
  );
  if (supplied.length > 0 && refused.length === 0) void showInformation(suppliedSentences(supplied).join(' '));
  if (used.length === 0) return file.objects;
  return lab.call('withStandIns', {
    objects: used.some(isValue) ? objects : flattenLists(file.objects),
    needs: used,
    namespace,
  });
}

function offerOnce({ standInChoices }: App, { source, again }: LackingFile, missing: readonly OfferedNeed[]): void {
  const note = (choice: 'used' | 'unused'): void =>
    missing.forEach((need) => standInChoices.set(needKey(need), choice));
  note('unused');
  // The rejection has a button that creates a namespace.
  if (missing.every(({ kind }) => kind === 'Namespace')) return;
  void showInformation(`${source} needs what this cluster lacks: ${needList(missing)}.`, 'Simulate It and Apply').then(
    (answer) => {
      if (answer === undefined) return;
      note('used');
      again();
    },
  );
}

function isValue({ kind }: Need): boolean {
  return kind === 'value of';
}

/**
 * What another file of the folder defines, or a Dockerfile builds, needs no stand-in. The objects have their
 * placeholders filled.
 */
async function readInFolder(
  app: App,
  { document, text, objects, lacking, namespace }: LackingFile,
): Promise<Pick<LackingFile, 'objects'> & Pick<FolderPlan, 'needs' | 'images'>> {
  const alone = { objects, needs: lacking, images: [] };
  if (!hasPath(document.uri)) return alone;
  const path = pathOf(document.uri);
  const folder = vscode.workspace.getWorkspaceFolder(document.uri) === undefined ? path : posix.dirname(path);
  const plan = await planFor(app, { ...requestFor(folder, namespace), namespace });
  const step = plan.steps.find((each) => each.path === path);
  if (step?.type !== 'file') return alone;
  const idOf = (object: unknown): string => `${namesOf(object).kind}/${namesOf(object).name}`;
  const written = step.manifests.map((each) => each.written);
  const filled =
    text === step.text
      ? written
      : flattenLists(objects).map((own) => written.find((each) => idOf(each) === idOf(own)) ?? own);
  const [sent, keys] = [new Set(filled.map(idOf)), new Set(lacking.map(needKey))];
  const isOwn = (need: Need): boolean =>
    isValue(need)
      ? text.includes(need.name) && need.neededBy.some(({ object }) => sent.has(idOf(object)))
      : keys.has(needKey(need));
  return {
    objects: filled,
    needs: plan.needs.filter(isOwn),
    images: lacking.some(({ kind }) => kind === 'image') ? plan.images : [],
  };
}
