// Turns the objects and links of an application into cards and lines. It knows nothing of the state of pods.
import type { CardKey, CardRole } from '../../../pictures/diagram-types.ts';
import { lineKey } from '../../../pictures/line-key.ts';
import type { Application } from '../application.ts';
import { routeKinds } from '../links/reference-grant.ts';
import type { Link } from '../model-types.ts';
import { grouped, kindKeyOf } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { addCustomObjects } from './custom-cards.ts';
import { addData } from './data-cards.ts';
import { addEntrances, foldControllers } from './entrances.ts';
import { isCustom, Sketch } from './sketch.ts';
import { addTags } from './tags.ts';

const ROLES: ReadonlyMap<string, CardRole> = new Map([
  ...['Ingress', 'Gateway', ...routeKinds].map((kind) => [kind, 'route'] as const),
  ['Service', 'service'],
  ...kindsWithPods.map((kind) => [kind, 'workload'] as const),
]);
/** Every cluster has it, and it belongs to no application. */
const API_SERVER = 'services/default/kubernetes';

/** More bare pods with one image in a namespace share one card. */
const MAX_BARE_PODS = 12;

const known = new WeakMap<Application, Map<string, Sketch>>();

/** Computed once for each model. Callers do not change it. */
export function wiringOf(application: Application, namespace: string): Sketch {
  const sketches = known.get(application) ?? new Map<string, Sketch>();
  const sketch = sketches.get(namespace) ?? wire(new Sketch(application, namespace));
  known.set(application, sketches.set(namespace, sketch));
  return sketch;
}

function wire(sketch: Sketch): Sketch {
  for (const [key, object] of sketch.objects) {
    const role = ROLES.get(kindKeyOf(object));
    if (role !== undefined && key !== API_SERVER) sketch.add(object, role);
  }
  gatherBarePods(sketch);
  addEntrances(sketch, foldControllers(sketch));
  for (const [key, object] of [...sketch.shown('route'), ...sketch.shown('service'), ...sketch.shown('workload')]) {
    const links = sketch.application.linksOf(object);
    for (const link of links) addLine(sketch, key, link);
    addData(sketch, key, object, links);
  }
  for (const [key, host] of sketch.hosts) {
    const pod = sketch.objects.get(key);
    for (const link of pod?.kind === 'Pod' ? sketch.application.linksOf(pod) : []) addLine(sketch, host, link);
  }
  for (const object of [...sketch.objects.values()].filter(isCustom))
    for (const link of sketch.application.linksOf(object))
      if (link.role === 'routes') addLine(sketch, sketch.add(object, 'custom'), link);
  addCustomObjects(sketch);
  addTags(sketch);
  return sketch;
}

/** Simplified: such a card has the calls of all its pods, but only the data and the tags of the first. */
function gatherBarePods(sketch: Sketch): void {
  const alike = grouped(sketch.shown('workload'), ([key, object]) =>
    object.kind === 'Pod'
      ? [`${sketch.cards.get(key)?.namespace} ${workloadOf(object)?.spec.containers[0]?.image}`]
      : [],
  );
  for (const pods of alike.values()) {
    const [first, ...others] = pods.map(([key]) => key).sort();
    if (first !== undefined && pods.length > MAX_BARE_PODS) sketch.gather(others, first);
  }
}

function addLine(sketch: Sketch, from: CardKey, link: Link): void {
  const { role, wants } = link;
  const found = sketch.targetsOf(link).flatMap((target) => sketch.cardOf(sketch.keyOf(target)) ?? []);
  if (role === 'selects') {
    const meant =
      link.state === 'broken' && link.mistake.other !== undefined
        ? sketch.cardOf(sketch.keyOf(link.mistake.other))
        : undefined;
    // The cross of a mistake that concerns one of several workloads belongs on the line to that one.
    if (meant !== undefined) sketch.connect(from, meant, role, link);
    if (meant !== undefined && found.length === 0) sketch.guesses.add(lineKey(from, meant));
    for (const to of found) sketch.connect(from, to, role, meant === undefined ? link : undefined);
  } else if (wants.kind === 'Gateway') {
    sketch.connect(found[0] ?? sketch.addWanted(link, 'route'), from, 'routes', link);
  } else if ((role === 'routes' || role === 'calls') && wants.kind === 'Service') {
    const isApiServer = wants.name === 'kubernetes' && link.state !== 'broken';
    const isOwn =
      role === 'calls' &&
      link.targets.some((service) =>
        sketch.application.linksOf(service).some(({ targets }) => targets.includes(link.from)),
      );
    const isNoCall = link.state === 'whole' && link.isSeen !== true && (link.isDoubtful === true || isOwn);
    if (!isApiServer && !isNoCall) sketch.connect(from, found[0] ?? sketch.addWanted(link, 'service'), role, link);
    if (isNoCall && !isOwn && link.setting !== undefined)
      sketch.doubts.set(from, (sketch.doubts.get(from) ?? new Set<string>()).add(wants.name));
  }
}
