// Chooses the clients above the API server in the upright picture, and the text where each client's line meets the API server.
import type { ComponentRow } from '../../lab-cluster/index.ts';
import type { Font } from '../layout/font.ts';
import { widthBesideClients } from '../layout/upright.ts';
import { actingRow } from '../store/instances.ts';
import type { Lit, LitPath } from '../store/touched-places.ts';
import { controllerTitle, isGuest, placeOf } from '../store/places.ts';
import type { RequestStep } from '../store/request-steps.ts';
import { kindWord } from '../store/kind-words.ts';

export interface UprightClient {
  readonly key: string;
  /** Its name on two lines. */
  readonly name: readonly [string, string];
  /** Lines to the API server: `r` is one for requests, `rw` adds a second one for watches. */
  readonly strands: 'r' | 'rw';
  readonly lit: Lit | undefined;
  readonly up: boolean;
  /** What the client did last, or what it watches. */
  readonly text: readonly [string, string] | undefined;
}

const usual = ['deployment-controller', 'replicaset-controller'];
const scheduler = 'kube-scheduler';
const manager = 'kube-controller-manager';
const cloud = 'cloud-controller-manager';

export interface ClientsInput {
  readonly components: readonly ComponentRow[];
  readonly steps: readonly RequestStep[];
  /** Number of the current step, or 0. */
  readonly step: number;
  readonly path: LitPath;
  /** The node of the pod that the step is about, or empty. */
  readonly boundTo: string;
  /** Width for one line of a name. */
  readonly width: number;
  readonly font: Font;
}

/** All four clients if their names have room. Otherwise the user and the client that acted last. */
export function clientsWithRoom(stageWidth: number, input: Omit<ClientsInput, 'width'>): readonly UprightClient[] {
  const room = (clients: number) => (stageWidth - widthBesideClients) / clients - 4;
  const all = uprightClients({ ...input, width: room(4) });
  // The name of the current client is bold. The check uses bold text for all, so that the number of clients stays the same.
  const weight = input.step > 0 ? 'strong' : 'regular';
  // The box of a client is a little wider than its text.
  const isWhole = ({ name }: UprightClient) =>
    input.font.width(name[0], 12, weight) <= room(4) + 4 && input.font.width(name[1], 12) <= room(4) + 4;
  if (all.every(isWhole)) {
    return all;
  }
  const [you, ...others] = uprightClients({ ...input, width: room(2) });
  const lastStep = ({ lit }: UprightClient) => lit?.steps.at(-1) ?? 0;
  const acting = others.reduce((latest, client) => (lastStep(client) > lastStep(latest) ? client : latest));
  return you === undefined ? [acting] : [you, acting];
}

function uprightClients(input: ClientsInput): readonly UprightClient[] {
  const { components, path } = input;
  const rowOf = (name: string) => actingRow(components, name);
  const controllers = rowOf(manager)?.controllers ?? [];
  const client = (key: string, name: readonly [string, string], watches: readonly string[], process: string): UprightClient => {
    const lit = path.get(key);
    return { key, name, strands: 'rw', lit, up: rowOf(process)?.up ?? true, text: portText(lit, watches, input) };
  };
  const you = path.get('kubectl');
  return [
    { key: 'kubectl', name: ['You', 'kubectl'], strands: 'r', lit: you, up: true, text: portText(you, [], input) },
    ...shownControllers(input.steps, input.step).map((key) =>
      isGuest(key)
        ? guest(key, input)
        : key === cloud
          ? client(key, ['Cloud', 'controller'], rowOf(cloud)?.watches ?? [], cloud)
          : client(key, twoLines(`${controllerTitle(key)} controller`, input), watchesOf(key, controllers), manager),
    ),
    client(scheduler, ['Scheduler', 'picks nodes'], ['new pods'], scheduler),
  ];
}

function guest(key: string, input: ClientsInput): UprightClient {
  const { kind, lane } = placeOf(key);
  const lit = input.path.get(key);
  const name = [shortened(lane, input), kind] as const;
  return { key, name, strands: kind === 'webhook' ? 'r' : 'rw', lit, up: true, text: portText(lit, [], input) };
}

function shortened(name: string, { width, font }: ClientsInput): string {
  let text = name;
  for (let end = name.length - 1; end > 1 && font.width(text, 12, 'strong') > width; end--) text = `${name.slice(0, end)}…`;
  return text;
}

function watchesOf(key: string, controllers: ComponentRow['controllers']): readonly string[] {
  return controllers.find((row) => row.name === key)?.watches.map((plural) => kindWord(plural, 2)) ?? [];
}

/**
 * The two controllers that act first. When another one acts, it replaces the one that has been idle longer. So the current actor
 * always has a column, and columns change rarely.
 */
function shownControllers(steps: readonly RequestStep[], current: number): readonly string[] {
  const acting = (acted: readonly RequestStep[]) => acted.flatMap(({ places }) => places.filter(isController));
  const shown = [...new Set([...acting(steps), ...usual])].slice(0, usual.length);
  const lastActed = new Map(shown.map((key) => [key, 0]));
  for (const step of steps) {
    for (const key of step.number <= current ? step.places.filter(isController) : []) {
      if (!shown.includes(key)) {
        const idle = shown.reduce((longest, other) => ((lastActed.get(other) ?? 0) < (lastActed.get(longest) ?? 0) ? other : longest));
        shown[shown.indexOf(idle)] = key;
      }
      lastActed.set(key, step.number);
    }
  }
  return shown;
}

function isController(place: string): boolean {
  const { kind } = placeOf(place);
  return kind === 'controller' || kind === 'cloud' || isGuest(place);
}

/** Verb and object of a step. For `bind to`, the object is the chosen node. */
export function actionWords({ verb, object }: Pick<Lit, 'verb' | 'object'>, boundTo: string): readonly [string, string] {
  return [verb, verb === 'bind to' && boundTo !== '' ? boundTo : object];
}

/** What the client did last. Without steps, what it watches. */
function portText(lit: Lit | undefined, watches: readonly string[], input: ClientsInput): UprightClient['text'] {
  const { boundTo, step, width, font } = input;
  if (lit !== undefined) {
    const [verb, object] = actionWords(lit, boundTo);
    const short = lit.action.slice(lit.action.indexOf(' ') + 1);
    const fits = font.width(object, 12, lit.current ? 'strong' : 'regular') <= width + 2;
    return verb === '' ? undefined : [verb, fits || short === '' ? object : short];
  }
  const [first] = watches;
  return step > 0 || first === undefined ? undefined : ['watches', first];
}

/** The first line has as many words as fit, the second one the others. A last word without room is left out. */
function twoLines(title: string, { width, font }: ClientsInput): readonly [string, string] {
  const words = title.split(' ');
  const fits = (part: readonly string[]) => font.width(part.join(' '), 12, 'strong') <= width;
  let first = 1;
  while (first < words.length - 1 && fits(words.slice(0, first + 1))) {
    first++;
  }
  const rest = words.slice(first);
  while (rest.length > 1 && !fits(rest)) {
    rest.pop();
  }
  return [words.slice(0, first).join(' '), rest.join(' ')];
}

/** Number of controllers without a column. */
export function hiddenControllers(components: readonly ComponentRow[], clients: readonly UprightClient[]): number {
  const shown = new Set(clients.map((client) => client.key));
  const all = [...(actingRow(components, manager)?.controllers ?? []), ...components.filter(({ name }) => name === cloud)];
  return all.filter(({ name }) => !shown.has(name)).length;
}
