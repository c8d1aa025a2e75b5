// Forecasts what `helm upgrade --install` would do, apart from hooks. It runs helm's own steps against a dry run.
import type { loadHelm } from '../../clients/helm/load-helm.ts';
import type {
  ChartRequest,
  ReleaseApi,
  ReleaseResult,
  ReleaseSummary,
} from '../../clients/helm/release/release-requests.ts';
import { flattenLists } from '../../clients/kubectl/apply.ts';
import { namesOf } from '../../clients/kubectl/manifest-names.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { changedFields } from './changed-fields.ts';
import { combinedForecasts, DryApply, neighboursIn } from './dry-apply.ts';
import { documentsOf } from './forecast-texts.ts';
import type { ApplyForecast, Forecast } from './forecast-types.ts';

type Helm = ReturnType<typeof loadHelm>;

/** A rendering this much later has another date in each of its parts. */
const LATER_MS = 400 * 86_400_000 + 3_661_001;

export async function forecastRelease(
  cluster: Cluster,
  helm: Helm,
  files: SourceFiles,
  request: ChartRequest,
  withStandIns?: (api: ReleaseApi) => ReleaseApi,
): Promise<ApplyForecast> {
  const { name, namespace } = request;
  const dry = new DryApply(cluster, neighboursIn(cluster), { keepsStandIns: withStandIns !== undefined });
  // With fixed seeds, helm remembers the RSA keys of a chart. New ones would stop the cluster for seconds.
  const diff = (seed: number, dateMs: number): Promise<ReleaseResult> => {
    const api: ReleaseApi = {
      seed,
      request: (each) => dry.request(each),
      dateMs: () => dateMs,
      pause: () => Promise.resolve(),
    };
    return helm.diffRelease(withStandIns?.(api) ?? api, files, request);
  };
  const revision = (selector: string): ReleaseSummary | undefined => {
    const query = { labelSelector: `owner=helm,name=${name},${selector}` };
    return helm.listReleases(
      cluster.read({ method: 'GET', path: `/api/v1/namespaces/${namespace}/secrets`, query }).body,
    )[0];
  };
  const manifestsOf = (text = ''): ReadonlyMap<string, unknown> =>
    new Map(flattenLists(documentsOf(text).objects).map((each) => [keyOf(each, namespace), each]));
  const { outcomes, error, manifest } = await diff(1, cluster.dateMs);
  if (error !== undefined && outcomes.every(({ ok }) => ok)) return { objects: [], failure: error };
  const deployed = revision('status=deployed');
  // A rollback changes the cluster, not the files. So they are compared with the revision that it has undone.
  const applied = manifestsOf(
    (deployed?.isRollback ? revision(`version=${deployed.revision - 1}`) : deployed)?.manifest,
  );
  const rendered = manifestsOf(manifest);
  const forecasts = outcomes.map((outcome) => {
    const { ref, before, after } = outcome;
    const { kind } =
      after ?? before ?? cluster.parts.store.catalog.kinds.find(({ collection }) => collection === ref?.plural) ?? {};
    const key = keyOf({ kind, metadata: ref }, namespace);
    return { key, forecast: dry.forecastOf(outcome, rendered.get(key), () => applied.get(key)) };
  });
  const isEdited = forecasts.some(({ forecast }) => forecast.relation === 'edited');
  const again = isEdited ? manifestsOf((await diff(2, cluster.dateMs + LATER_MS)).manifest) : rendered;
  const objects = forecasts.map(({ key, forecast }): Forecast => {
    if (forecast.relation !== 'edited' || !again.has(key)) return forecast;
    const random = new Set(changedFields(again.get(key), rendered.get(key)).map(String));
    const fields = forecast.fields.filter((field) => !random.has(String(field)));
    return random.size === 0 ? forecast : { ...forecast, fields, relation: fields.length === 0 ? 'random' : 'edited' };
  });
  return { objects: combinedForecasts(objects) };
}

function keyOf(manifest: unknown, defaultNamespace: string): string {
  const { kind, namespace, name } = namesOf(manifest);
  return `${kind}/${namespace || defaultNamespace}/${name}`;
}
