// Arranges the report of a try for the editor's card. The findings keep their words.
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type RankedEntrance, rankedEntrances } from '../../manifests/application/entrances/ranked-entrances.ts';
import { lacksRealPage } from '../../manifests/application/entrances/missing-page.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import { nameKey, objectNameOf, titleOf } from '../../manifests/application/object-names.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../manifests/application/workload.ts';
import { relativePath } from '../../manifests/sources/places.ts';
import type { ProjectResult, ResultAddress, ResultFinding, ResultPlace } from '../../pictures/result-types.ts';
import type { Finding, Question } from '../runner/result/ledger.ts';
import { certainFix } from './certain-fix.ts';
import { needRows } from './need-rows.ts';
import { assumedTexts, countUp } from './screen.ts';
import type { Written } from './trial.ts';
import type { TryReport } from './try-types.ts';

type Listed = Omit<Finding, 'id'> & Pick<Question, 'need'> & Pick<ResultFinding, 'type'>;

/** Each costs a validation of its file. */
const MAX_FIXES = 10;

/** The places of `report` must have absolute paths. */
export function projectResult(report: TryReport, written: Written): ProjectResult {
  const causes: readonly Listed[] = [
    ...report.causes.filter(({ type }) => type === 'mistake'),
    ...report.questions.map((question) => ({ ...question, type: 'limit' }) as const),
    ...report.causes.filter(({ type, question }) => type === 'warning' && question === undefined),
  ];
  const pages = rankedEntrances(written.model).filter(({ serves }) => serves === 'page');
  // If visitors can come from outside, the Services inside the cluster are not meant for them.
  const outer = pages.filter(({ object }) => typeOf(object) !== 'ClusterIP');
  return {
    outcome: report.outcome,
    title: report.title,
    workloads: {
      up: countUp(report),
      all: report.workloads.length,
      names: report.workloads.map(({ kind, namespace, name }) => ({ kind, namespace, name })),
    },
    addresses: distinct(outer.length > 0 ? outer : pages).map((each) => addressOf(each, report)),
    findings: causes.map((cause, index) => findingOf(cause, written, index < MAX_FIXES)),
    needs: needRows(report, 'card').map(({ label, names }) => ({ label, texts: names })),
    caveats: [...new Set(report.needs.flatMap(({ caveat }) => (caveat === undefined ? [] : `${caveat}.`)))],
    assumedImages: assumedImages(written),
    assumptions: assumedTexts(report, Infinity),
    leftOut: report.leftOut,
    commands: report.commands,
  };
}

function findingOf(cause: Listed, written: Written, mayFix: boolean): ResultFinding {
  const { type, name, text, advice, objects } = cause;
  const { root, files } = written.request.project;
  const places = cause.places.map(({ file: path, line }): ResultPlace => {
    const own = files.text(path)?.split('\n', line).at(-1)?.trimEnd() ?? '';
    return { path, file: relativePath(root, path), line, columns: [own.length - own.trimStart().length, own.length] };
  });
  const fix = mayFix ? certainFix(written, cause) : undefined;
  return {
    type,
    name,
    text,
    advice,
    places,
    objects,
    fix,
    ...(cause.need !== undefined && { need: { key: cause.need, root } }),
  };
}

function assumedImages({ model }: Written): readonly string[] {
  const workloads = model.around.objects.flatMap((object) => workloadOf(object) ?? []);
  const isAssumed = (workload: Workload, placed: PlacedContainer): boolean => {
    const { traits } = imageOf(placed.container, model.around);
    // A well-known program runs, even if its pages are unknown.
    return traits === undefined || (traits.hasAssumedPages !== true && lacksRealPage(workload, placed, model));
  };
  const containers = workloads.flatMap((workload) =>
    workload.containers.filter((placed) => isAssumed(workload, placed)),
  );
  return [...new Set(containers.flatMap(({ container }) => container.image ?? []))];
}

/** Several rules can share one address, for example with a canary. */
function distinct(ranked: readonly RankedEntrance[]): readonly RankedEntrance[] {
  const keys = ranked.map(({ entrance: { object, request } }) =>
    JSON.stringify([request.host ?? object, request.path, request.port]),
  );
  return ranked.filter((_, index) => keys.indexOf(keys[index] ?? '') === index);
}

function typeOf(object: KubeObject): string {
  return object.kind === 'Service' ? ((object as Service).spec.type ?? 'ClusterIP') : 'route';
}

function addressOf({ entrance, object }: RankedEntrance, { requests }: TryReport): ResultAddress {
  const { scheme = 'http', host, path = '/', port } = entrance.request;
  const own = requests.filter(({ entry }) => nameKey(entry) === nameKey(objectNameOf(object)));
  const asked =
    object.kind === 'Service' ? own : own.filter(({ url }) => url.replace(/^\w+:\/\//, '') === `${host ?? '*'}${path}`);
  const address = { entrance, isBroken: asked.some(({ result }) => result === 'broken') };
  const type = typeOf(object);
  if (type === 'route' && host !== undefined) return { ...address, text: `${scheme}://${host}${path}`, note: '' };
  if (type === 'route') return { ...address, text: titleOf(object), note: `path ${path} on any host` };
  const nodePort = (object as Service).spec.ports?.find((each) => each.port === port)?.nodePort;
  const notes: Readonly<Record<string, string>> = {
    LoadBalancer: `LoadBalancer, port ${port}`,
    NodePort: nodePort ? `NodePort ${nodePort}` : `NodePort for port ${port}`,
  };
  return { ...address, text: titleOf(object), note: notes[type] ?? `port ${port}, only inside the cluster` };
}
