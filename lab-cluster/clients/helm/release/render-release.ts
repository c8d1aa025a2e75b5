// Renders a chart with what a cluster knows, and turns the result into the fields of a release.
import type { Rng, Task } from '../../../base/sim/sim.ts';
import { base64OfLatin } from '../../../base/text/base64.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { failCall } from '../../go-template/template-function.ts';
import type { GoMap } from '../../go-template/values.ts';
import { statusOf } from '../../kubectl/cli/context.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { apiVersionOf, collectionPath } from '../../kubectl/resources.ts';
import { isMap, type JsonMap } from '../../kubectl/values.ts';
import { readDocument } from '../../kubectl/yaml-documents.ts';
import { type Chart, type ChartFile, fileOf } from '../chart/chart.ts';
import { jsonOf } from '../functions/json-text.ts';
import { manifestText } from '../render/documents.ts';
import { renderChart } from '../render/render-chart.ts';
import type {
  Capabilities,
  ChartOptions,
  ChartRendering,
  HookDocument,
  Lookup,
  ReleaseFacts,
} from '../render/render-types.ts';
import type { UserValues } from '../values/user-values.ts';
import { prefixed, type ReleaseClient } from './release-client.ts';
import type { Hook, ReleaseContent, StoredChart, StoredFile } from './release-types.ts';

export interface ChartInput {
  readonly chart: Chart;
  readonly values: UserValues;
  readonly random: Pick<Rng, 'below'>;
  readonly skipsSchema?: boolean;
  readonly hasSubchartNotes?: boolean;
}

/** Each round finds the objects whose names come from those of the round before. */
const MAX_LOOKUP_ROUNDS = 20;

/** The first request of a command. Returns the version of the server. */
export function* connect(client: ReleaseClient): Task<string> {
  const request = client.request<{ readonly gitVersion: string }>({ method: 'GET', path: '/version' });
  return (yield* prefixed('kubernetes cluster unreachable', request)).gitVersion;
}

export function* capabilitiesOf(client: ReleaseClient): Task<Capabilities> {
  const kubeVersion = yield* connect(client);
  const resources = yield* prefixed('could not get apiVersions from Kubernetes', client.resources());
  const names = resources.flatMap((resource) => [apiVersionOf(resource), `${apiVersionOf(resource)}/${resource.kind}`]);
  return { kubeVersion, apiVersions: [...new Set(names)] };
}

/** Without a request to the cluster. */
export function renderAlone(
  { access }: ReleaseClient,
  { chart, values, random, skipsSchema }: ChartInput,
  options: Pick<ChartOptions, 'release' | 'capabilities' | 'lookup'>,
): ChartRendering {
  return renderChart(chart, { ...options, values, random, skipsSchema, nowMs: access.dateMs() });
}

/**
 * A template cannot wait for a response. So the chart is rendered again with the objects that `lookup` has asked for.
 */
export function* renderWithCluster(
  client: ReleaseClient,
  input: ChartInput,
  release: ReleaseFacts,
): Task<ChartRendering> {
  const capabilities = yield* capabilitiesOf(client);
  const answers = new Map<string, object | string | undefined>();
  const draws: number[] = [];
  for (let round = 0; round < MAX_LOOKUP_ROUNDS; round++) {
    const missed = new Map<string, Parameters<Lookup>>();
    const lookup: Lookup = (...question) => {
      const key = JSON.stringify(question);
      if (!answers.has(key)) missed.set(key, question);
      const answer = answers.get(key);
      return typeof answer === 'string' ? failCall(answer) : answer;
    };
    const rendering = renderAlone(
      client,
      { ...input, random: repeating(input.random, draws) },
      { release, capabilities, lookup },
    );
    if (missed.size === 0) return rendering;
    for (const [key, question] of missed) answers.set(key, yield* lookUp(client, ...question));
  }
  return fail(`the simulation follows at most ${MAX_LOOKUP_ROUNDS} calls of lookup that depend on each other`);
}

/** Gives the numbers of `draws` first, so that a random name is the same in each round. */
function repeating(random: ChartInput['random'], draws: number[]): ChartInput['random'] {
  let next = 0;
  return { below: (limit) => (draws[next++] ??= random.below(limit)) % limit };
}

/** Returns the text of an error, or undefined if there is no such object. */
function* lookUp(
  client: ReleaseClient,
  ...[apiVersion, kind, namespace, name]: Parameters<Lookup>
): Task<object | string | undefined> {
  const served = (yield* client.resources()).filter((resource) => apiVersionOf(resource) === apiVersion);
  const resource = served.find((one) => one.kind === kind);
  if (resource === undefined) {
    const type = `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
    return served.length === 0
      ? `unable to get apiresource from unstructured: ${type}: the server could not find the requested resource`
      : undefined;
  }
  const path = collectionPath(resource, namespace || undefined) + (name === '' ? '' : `/${encodeURIComponent(name)}`);
  const response = yield* client.send({ method: 'GET', path });
  if (response.code >= 400) return response.code === 404 ? undefined : (statusOf(response).message ?? '');
  const body = response.body as { readonly items?: readonly object[] };
  return name === '' ? { ...body, items: (body.items ?? []).map((item) => ({ apiVersion, kind, ...item })) } : body;
}

/** Prints what the rendering logs, and fails if helm would refuse it. */
export function* checkRendering(client: ReleaseClient, { warnings, unknown, failures }: ChartRendering): Task<void> {
  // Helm writes some warnings with Go's older logger, whose lines become messages.
  for (const line of warnings) yield* line.startsWith('level=') ? client.access.log(line) : client.log('INFO', line);
  for (const { message } of unknown) yield* client.log('WARN', message);
  const [failure] = failures;
  if (failure !== undefined) fail(failure.message);
}

export function contentOf(rendering: ChartRendering, { values }: Pick<ChartInput, 'values'>): ReleaseContent {
  const { chart, documents, hooks } = rendering;
  return {
    chart: storedChart(chart),
    config: values.values.size === 0 ? undefined : jsonMapOf(values.values),
    manifest: manifestText(documents) || undefined,
    hooks: hooks.length === 0 ? undefined : hooks.map(storedHook),
  };
}

export function notesOf(
  { notes, subchartNotes }: ChartRendering,
  { hasSubchartNotes }: ChartInput,
): string | undefined {
  return [...(hasSubchartNotes ? subchartNotes : []), notes].filter((text) => text !== '').join('\n') || undefined;
}

function jsonMapOf(values: GoMap): JsonMap {
  return JSON.parse(jsonOf(values)) as JsonMap;
}

function storedChart(chart: Chart): StoredChart {
  const encoded = ({ text }: ChartFile): string => base64OfLatin(bytesOfString(text));
  const stored = (files: readonly ChartFile[]): readonly StoredFile[] | null =>
    files.length === 0 ? null : files.map((file) => ({ name: file.name, data: encoded(file) }));
  const schema = fileOf(chart, 'values.schema.json');
  const lock = readDocument(fileOf(chart, 'Chart.lock')?.text ?? '');
  return {
    metadata: chart.metadata,
    lock: lock.ok && isMap(lock.value) ? lock.value : null,
    templates: stored(chart.templates),
    values: jsonMapOf(chart.values),
    schema: schema === undefined ? null : encoded(schema),
    files: stored(chart.files),
  };
}

function storedHook({
  name,
  kind,
  template,
  text,
  events,
  weight,
  deletePolicies,
  outputLogPolicies,
}: HookDocument): Hook {
  const some = (list: readonly string[]): readonly string[] | undefined => (list.length === 0 ? undefined : list);
  return {
    name,
    kind,
    path: template,
    manifest: text,
    events,
    last_run: { phase: '' },
    weight: weight || undefined,
    delete_policies: some(deletePolicies),
    output_log_policies: some(outputLogPolicies),
  };
}
