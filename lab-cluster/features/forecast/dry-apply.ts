// One Apply as a dry run: the API that kubectl or helm talks to, and the forecast for each of their outcomes.
import { plainFailure } from '../../api/shared/errors/status-errors.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import { STAND_IN } from '../../api/shared/object/stand-in.ts';
import { hashText } from '../../base/text/hash-text.ts';
import type { Outcome } from '../../clients/kubectl/apply.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { namesOf, withoutHash } from '../../clients/kubectl/manifest-names.ts';
import { isEarlyVersion, refText } from '../../clients/kubectl/resources.ts';
import { sortedJson, valueAt } from '../../clients/kubectl/values.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { DryRun } from '../../components/apiserver/frozen-write.ts';
import { changedFields, fieldsBelow, fieldsInManifest } from './changed-fields.ts';
import { changedValues, scalingOf } from './changed-values.ts';
import { effectsOf } from './effects.ts';
import type { Forecast, Relation } from './forecast-types.ts';
import { Neighbours } from './neighbours.ts';
import { rejectionOf } from './rejection.ts';
import { outdatedPodsOf } from './workload-effects.ts';
import { obstacleOf } from './obstacle.ts';

export function neighboursIn(cluster: Cluster): Neighbours {
  return new Neighbours((plural) => cluster.parts.store.listAt(plural));
}

export class DryApply implements KubeApi {
  readonly #cluster: Cluster;
  readonly #around: Neighbours;
  readonly #keepsStandIns: boolean;
  readonly #isAlone: boolean;
  #run: DryRun | undefined;
  /** By the body of the response. */
  readonly #notes = new Map<unknown, Pick<Forecast, 'webhooks' | 'isUnknown'>>();

  /**
   * `keepsStandIns`: the requests use the stand-ins too, so those explain no difference. `isAlone`: the Apply has one
   * object.
   */
  constructor(cluster: Cluster, around: Neighbours, { keepsStandIns = false, isAlone = false } = {}) {
    this.#isAlone = isAlone;
    this.#keepsStandIns = keepsStandIns;
    this.#cluster = cluster;
    this.#around = around;
  }

  request(request: ApiRequest): Promise<ApiResponse> {
    if (request.method === 'GET') return Promise.resolve(this.#cluster.read(request));
    this.#run ??= this.#cluster.dryRun();
    const { response, webhooks = [] } = this.#run?.(request) ?? {};
    const answer = response ?? { code: 500, body: plainFailure('the API server cannot answer a dry run now') };
    this.#notes.set(answer.body, { webhooks, ...(response === undefined && { isUnknown: true }) });
    return Promise.resolve(answer);
  }

  watch(): never {
    throw new Error('a dry run cannot watch');
  }

  /** `appliedOf` returns the manifest that was applied last, if the client has a record of it. */
  forecastOf(outcome: Outcome, manifest: unknown, appliedOf: (stored: KubeObject) => unknown): Forecast {
    const { ref, after, status } = outcome;
    const before = outcome.before ?? (ref && this.#cluster.parts.store.objectAt(refText(ref)));
    const names = namesOf(manifest ?? before);
    const facts = {
      names,
      ref,
      digest: hashText(sortedJson(manifest ?? null)),
      stored: before && { uid: before.metadata.uid, resourceVersion: before.metadata.resourceVersion },
      outdatedPods: before === undefined ? 0 : outdatedPodsOf(before, this.#around),
      hasStandIns: !this.#keepsStandIns && before?.metadata.annotations?.[STAND_IN] !== undefined,
      webhooks: [],
      ...this.#notes.get(after ?? status),
    };
    const effects = outcome.ok && before !== after ? effectsOf(before, after, this.#around) : [];
    if (outcome.ok && effects.length === 0) return { ...facts, relation: 'same', fields: [], effects };
    const applied = before && appliedOf(before);
    // kubectl adds the namespace to its record.
    const edited =
      applied === undefined
        ? undefined
        : changedFields(applied, manifest).filter((path) => path.join() !== 'metadata,namespace');
    const relation = before === undefined ? 'absent' : facts.hasStandIns ? 'standIn' : relationOf(edited, manifest);
    if (outcome.ok) {
      const changed =
        after === undefined
          ? []
          : before
            ? changedFields(before, after)
            : this.#regeneratedFields(after, ref?.plural ?? '');
      const obstacle = after && this.#obstacleOf(after, effects);
      const fields = fieldsInManifest(changed, after, manifest);
      const scaling = before && after && scalingOf(before, after, this.#around, this.#cluster.parts.kernel);
      return {
        ...facts,
        relation,
        fields,
        effects,
        ...(before && after && { values: changedValues(fields, manifest, { before, after }) }),
        ...(scaling && { scaling }),
        ...(obstacle && { obstacle }),
      };
    }
    // Without a result of the server, only the values that the manifest sets can be compared.
    const isWritten = (path: Forecast['fields'][number]): boolean =>
      !['undefined', 'object'].includes(typeof valueAt(manifest, path));
    const changed = edited?.length ? edited : before ? changedFields(before, manifest).filter(isWritten) : [];
    const failed = { ...facts, relation, fields: fieldsInManifest(changed, manifest, manifest), effects };
    if (facts.isUnknown) return failed;
    if (status !== undefined) return { ...failed, rejection: rejectionOf(status, names.kind, changed) };
    const lacking = (['apiVersion', 'kind', 'name'] as const).find((field) => names[field] === '');
    const message = outcome.lines.join('\n');
    if (!lacking && isEarlyVersion(names.apiVersion))
      return { ...failed, rejection: { cause: 'invalid', subject: 'apiVersion', message } };
    return { ...failed, rejection: { cause: lacking ? 'missing' : 'kind', subject: lacking ?? names.kind, message } };
  }

  #obstacleOf(after: KubeObject, effects: Forecast['effects']): Forecast['obstacle'] {
    // A paused Deployment adds pods with its old template.
    const startsPods = effects.some(({ type }) => type === 'replacesPods' || type === 'addsPods');
    if (!startsPods || valueAt(after, ['spec', 'paused']) === true) return undefined;
    return obstacleOf(after, this.#cluster.parts.application.at(undefined).around, { isAlone: this.#isAlone });
  }

  /** An edit gives a generated ConfigMap or Secret a new name, so it is compared with its newest earlier version. */
  #regeneratedFields(created: KubeObject, plural: string): Forecast['fields'] {
    const stem = withoutHash(created.metadata.name);
    if (stem === created.metadata.name) return [];
    const [newest] = this.#around
      .beside(created, plural)
      .filter(({ metadata }) => withoutHash(metadata.name) === stem)
      .toSorted((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion));
    return newest === undefined ? [] : fieldsBelow(changedFields(newest, created), 'data');
  }
}

/** Apply on a folder fills placeholders, so another value in kubectl's record does not prove an edit of them. */
function relationOf(edited: Forecast['fields'] | undefined, manifest: unknown): Relation {
  if (edited?.length === 0) return 'drifted';
  const values = edited?.map((path) => valueAt(manifest, path)) ?? [];
  return values.every((value) => typeof value === 'string' && /\$\{?\w/.test(value)) ? 'differs' : 'edited';
}

/** Corrects the effects that depend on pods which the same Apply replaces or adds. */
export function combinedForecasts(forecasts: readonly Forecast[]): readonly Forecast[] {
  const has = ({ effects }: Forecast, ...types: readonly string[]): boolean =>
    effects.some(({ type }) => types.includes(type));
  const renewed = forecasts.filter(
    (each) => has(each, 'replacesPods', 'deletes') && !has(each, 'keepsPods', 'waitsForPod'),
  );
  const keys = new Set(renewed.map(({ names, ref }) => `${names.kind}/${ref?.namespace}/${names.name}`));
  const movesPods = forecasts.some((each) =>
    has(each, 'replacesPods', 'addsPods', 'removesPods', 'creates', 'deletes'),
  );
  return forecasts.map((forecast) => {
    if (!has(forecast, 'keepsOldValue', 'updatesFiles', 'selectsPods')) return forecast;
    const effects = forecast.effects.flatMap((effect): Forecast['effects'] => {
      if (!('users' in effect)) return effect.type === 'selectsPods' && movesPods ? [] : [effect];
      const users = effect.users.filter(({ kind, namespace, name }) => !keys.has(`${kind}/${namespace}/${name}`));
      return users.length === 0 ? [] : [{ ...effect, users }];
    });
    return { ...forecast, effects: effects.length > 0 ? effects : [{ type: 'changes', fields: forecast.fields }] };
  });
}
