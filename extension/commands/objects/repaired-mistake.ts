// After a repair in the cluster: tells the view, and says if a file still has the mistake.
import type { RemedyStep, RemedyTarget } from '../../../lab-cluster/base/text/remedy.ts';
import type { App } from '../../app.ts';
import { showInformation } from '../../notifications.ts';
import type { ManifestPlace } from '../../../lab-cluster/pictures/inside/box-types.ts';

type Path = ManifestPlace['path'];

interface RepairedField {
  readonly object: string;
  readonly path: Path;
}

export async function announceRepairedMistake(app: App, steps: readonly RemedyStep[]): Promise<void> {
  const fields = steps.flatMap(repairedFields);
  const [action] = fields.length === 0 ? [] : await app.lab.call('episodes', { limit: 1 });
  if (action === undefined) return;
  app.clusterView.state.set({
    repaired: { text: 'The mistake is repaired.', root: action.root, objects: fields.map(({ object }) => object) },
  });
  for (const field of fields) {
    const stale = await app.appliedFiles.places.fileThatReverts(field).catch(() => undefined);
    if (stale === undefined) continue;
    const text = `This changed only the cluster. ${stale.file} still has the mistake, so Apply would bring it back.`;
    void showInformation(text, `Edit ${stale.file}`).then((choice) => {
      if (choice === undefined) return undefined;
      return app.selection.showField({ place: { ...field, path: stale.path }, purpose: 'edit' });
    });
    return;
  }
}

function repairedFields(step: RemedyStep): readonly RepairedField[] {
  switch (step.do) {
    case 'undo':
      return step.values.map(({ path }) => fieldOf(step.target, path));
    case 'roll-back':
    case 'set-requests':
      return [fieldOf(step.target, ['spec', 'template'])];
    case 'resume':
      return [fieldOf(step.target, ['spec', 'paused'])];
    case 'patch':
      return pathsIn(step.patch).map((path) => fieldOf(step.target, path));
    default:
      return [];
  }
}

function fieldOf({ plural, namespace, name }: RemedyTarget, path: Path): RepairedField {
  return { object: [plural, namespace, name].filter(Boolean).join('/'), path };
}

/** A merge patch replaces a list as a whole. */
function pathsIn(patch: unknown): readonly Path[] {
  if (typeof patch !== 'object' || patch === null || Array.isArray(patch)) return [[]];
  return Object.entries(patch).flatMap(([key, value]) => pathsIn(value).map((path) => [key, ...path]));
}
