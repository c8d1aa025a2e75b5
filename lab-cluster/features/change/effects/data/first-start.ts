// Finds the changed settings that a database reads only when it sets up its data, such as its password. A run
// shows that only for a claim, and only once the pod is replaced.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { INVENTED } from '../../../../api/shared/object/stand-in.ts';
import { listed } from '../../../../base/text/phrases.ts';
import type { Setting } from '../../../../manifests/application/container-settings.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { hasPlaceholder } from '../../../../manifests/application/placeholders.ts';
import { shownName } from '../../../../manifests/project/values/stand-in-values.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import {
  type DataPlace,
  dataFoldersOf,
  dataPlaceOf,
  isSamePlace,
  type PlacedProgram,
  programsIn,
  settingsIn,
} from './programs.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';

export function keptFromFirstStart(observed: Observed): readonly Finding[] {
  return programsIn(observed).flatMap(([old, next]): readonly Finding[] => {
    const [was, now] = [old, next].map((each) => dataPlaceOf(each, dataFoldersOf(each)?.[0] ?? ''));
    if (was === undefined || now === undefined || !(isSamePlace(was, now) || isSameShare(was, now))) return [];
    const changed = (
      imageOf(next.placed.container, next.snapshot.model.around).definition?.data?.setOnce ?? []
    ).flatMap((name) => {
      const [first, setting] = [settingOf(old, name), settingOf(next, name)];
      return first === undefined || setting === undefined || first.text === setting.text ? [] : [{ name, setting }];
    });
    const password = changed.find(({ name }) => name.includes('PASSWORD'));
    const { source, path } = (password ?? changed[0])?.setting ?? {};
    if (path === undefined) return [];
    const database = next.workload.object;
    const names = listed(changed.map(({ name }) => name));
    const subject = source
      ? `${titleOf(source.object)} changes ${names}, but ${titleOf(database)}`
      : `${titleOf(database)} gets a new ${names}, but`;
    return [
      {
        kind: password ? 'fails-at-restart' : 'may-fail',
        reason: 'set-at-first-start',
        object: source?.object ?? database,
        fields: [source ? ['data', source.key] : path],
        subjects: [objectNameOf(database)],
        others: source ? [objectNameOf(database)] : [],
        text: `${subject} still uses the value that it stored when it first started.${password ? ' Clients that start with the new password cannot log in.' : ''}`,
        advice: safe('Keep the old value, or change it in the database too'),
        fails: password !== undefined,
      },
    ];
  });
}

/** Whether both versions keep their data in the same folder of a file server or a node. */
function isSameShare(was: DataPlace, now: DataPlace): boolean {
  const [old, next] = [was, now].map(({ mount }) => mount?.volume?.nfs ?? mount?.volume?.hostPath);
  return old !== undefined && deepEqual(old, next) && was.folder === now.folder;
}

/** Undefined also if the value is made up. */
function settingOf(program: PlacedProgram, name: string): Setting | undefined {
  const { variables, files } = settingsIn(program);
  const setting = variables.get(name) ?? files.get(variables.get(`${name}_FILE`)?.text ?? '');
  if (setting === undefined || setting.source?.object.metadata.annotations?.[INVENTED] !== undefined) return undefined;
  return shownName(setting.text) === setting.text && !hasPlaceholder(setting.text) ? setting : undefined;
}
