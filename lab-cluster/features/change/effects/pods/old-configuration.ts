// Finds the pods that go on running after their ConfigMap or Secret has changed.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { type Advice, harmful } from '../../../../base/text/repair-harm.ts';
import { isMap } from '../../../../clients/kubectl/values.ts';
import { restartHarm } from '../../../../explain/view-model/deletion-harm.ts';
import { nameKey, objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';
import { hasUnknownValues } from '../../../../manifests/application/sops.ts';
import { secretMakerOf } from '../../../../manifests/project/needs/makers.ts';
import { effectsOf } from '../../../forecast/effects.ts';
import { Neighbours } from '../../../forecast/neighbours.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, lastingOwners, survivesIn } from '../../watch/snapshot.ts';
import { changesText, fieldsText, titlesOf } from '../../watch/words.ts';

/** A server reads these for each request. Most programs read other files only when they start. */
const SERVED_FILE = /\.(?:html?|css|svg|png|jpe?g|ico|php)$/i;
const VALUE_FIELDS: readonly unknown[] = ['data', 'dataFrom', 'stringData', 'encryptedData'];

export function oldConfiguration(observed: Observed): readonly Finding[] {
  return [...oldValues(observed), ...oldSecrets(observed)];
}

function oldValues(observed: Observed): readonly Finding[] {
  const { cluster, before, after, changes } = observed;
  const lasting = new Neighbours((plural) =>
    cluster.parts.store.listAt(plural, before.timeUs).filter((each) => survivesIn(after, each)),
  );
  return [...changes.values()].flatMap(({ before: old, after: object, previous, fields }): readonly Finding[] => {
    if (
      previous === undefined ||
      old === undefined ||
      (object?.kind !== 'ConfigMap' && object?.kind !== 'Secret') ||
      fields.length === 0
    )
      return [];
    const effects = effectsOf(old, object, lasting);
    const usersOf = (type: string): readonly KubeObject[] =>
      effects
        .flatMap((each) => (each.type === type && 'users' in each ? each.users : []))
        .flatMap((user) => changes.get(nameKey(user))?.after ?? []);
    const reloaded = [...new Set([...usersOf('keepsOldValue'), ...usersOf('updatesFiles')])].filter((user) =>
      isReloaded(user, object),
    );
    const stale = usersOf('keepsOldValue').filter((user) => !reloaded.includes(user));
    const updated = usersOf('updatesFiles').filter((user) => !reloaded.includes(user) && !stale.includes(user));
    const start = `${titleOf(object)} changes ${changesText(object, fields, observed)}`;
    const about = (users: readonly KubeObject[], finding: Omit<Finding, 'object'>): readonly Finding[] =>
      users.length === 0 ? [] : [{ ...finding, object, fields, others: users.map(objectNameOf), timeUs: after.timeUs }];
    return [
      ...about(stale, {
        kind: 'old-configuration',
        reason: 'read-at-start',
        text: `${start}, but the pods of ${titlesOf(stale)} keep the old values until they restart.`,
        advice: restartAdvice(stale),
      }),
      ...about(reloaded, {
        kind: 'pods-replaced',
        reason: 'reloader',
        text: `${start}. An annotation asks a controller such as Reloader to replace the pods of ${titlesOf(reloaded)}.`,
      }),
      ...about(updated, {
        reason: 'files-updated',
        ...(fields.some((field) => field[0] !== 'metadata' && !SERVED_FILE.test(String(field[1])))
          ? {
              kind: 'old-configuration',
              text: `${start}, but the pods of ${titlesOf(updated)} do not restart. They keep the old settings, unless their program reloads its files.`,
              advice: restartAdvice(updated),
            }
          : {
              kind: 'changed',
              text: `${start}. The pods of ${titlesOf(updated)} get the new files without a restart.`,
            }),
      }),
    ];
  });
}

function restartAdvice(users: readonly KubeObject[]): Advice {
  const harm = users.map(restartHarm).find((each) => each !== 'none') ?? 'none';
  return harmful(harm, 'Run kubectl rollout restart afterwards, or put a checksum of the values into the pod template');
}

/** By the annotations of Stakater's Reloader and of Wave. */
function isReloaded(workload: KubeObject, { kind, metadata }: KubeObject): boolean {
  const ofPods = valueAt(workload, ['spec', 'template', 'metadata', 'annotations']);
  const annotations: Record<string, unknown> = { ...(isMap(ofPods) && ofPods), ...workload.metadata.annotations };
  const [group, type] = ['reloader.stakater.com', kind.toLowerCase()];
  const lists = (key: string): boolean => {
    const names = annotations[key];
    return typeof names === 'string' && names.split(',').some((name) => name.trim() === metadata.name);
  };
  if (metadata.annotations?.[`${group}/ignore`] === 'true' || lists(`${type}s.exclude.${group}/reload`)) return false;
  const switches = [`${group}/auto`, `${type}.${group}/auto`, 'wave.pusher.com/update-on-config-change'];
  if (metadata.annotations?.[`${group}/match`] === 'true') switches.push(`${group}/search`);
  return switches.some((key) => annotations[key] === 'true') || lists(`${type}.${group}/reload`);
}

/** The stand-in of a Secret stays the same when its encrypted values or its ExternalSecret change. */
function oldSecrets({ before, after, changes }: Observed): readonly Finding[] {
  const { around } = after.model;
  const lasting = [...lastingOwners(before, after)].flatMap((id) => changes.get(id)?.after ?? []);
  return around.ofKind('Secret').flatMap((secret): readonly Finding[] => {
    const object = hasUnknownValues(secret) ? secret : secretMakerOf(objectNameOf(secret), around);
    const change = object && changes.get(idOf(object));
    const hasNewData = object === secret && !deepEqual(valueAt(change?.before, ['data']), valueAt(secret, ['data']));
    if (object === undefined || change === undefined || hasNewData) return [];
    const fields = change.fields.filter(
      (field) =>
        field.some((step) => VALUE_FIELDS.includes(step)) &&
        [change.previous, change.next].every((each) => typeof valueAt(each, field) === 'string'),
    );
    const reads = (user: KubeObject): boolean =>
      after.model
        .linksOf(user)
        .some(({ path, targets }) => targets.includes(secret) && (path.includes('env') || path.includes('envFrom')));
    const users = fields.length === 0 ? [] : lasting.filter((user) => reads(user) && !isReloaded(user, secret));
    if (users.length === 0) return [];
    const text = `${titleOf(object)} changes ${fieldsText(object, change.fields)}. If that gives new values, the pods of ${titlesOf(users)} keep the old ones until they restart.`;
    const [others, advice] = [users.map(objectNameOf), restartAdvice(users)];
    return [
      { kind: 'old-configuration', reason: 'read-at-start', object, fields: change.fields, others, text, advice },
    ];
  });
}
