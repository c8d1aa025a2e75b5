// Decides which plugins a profile has at each point: the default ones, without those that it disables, and with those
// that it enables.
// Models mergePlugins of pkg/scheduler/apis/config/v1 and NewFramework of pkg/scheduler/framework/runtime.
import type { Release } from '../../../api/shared/releases/release.ts';
import { type PluginChoice, type PluginSet, type PluginSets, type Point, POINTS } from './types.ts';

/** The plugins of kube-scheduler in their default order, with their points and default weights. */
const PLUGINS: Readonly<Record<string, { readonly points: string; readonly weight?: number }>> = {
  SchedulingGates: { points: 'preEnqueue' },
  PrioritySort: { points: 'queueSort' },
  NodeUnschedulable: { points: 'filter' },
  NodeName: { points: 'filter' },
  TaintToleration: { points: 'filter preScore score', weight: 3 },
  NodeAffinity: { points: 'preFilter filter preScore score', weight: 2 },
  NodePorts: { points: 'preFilter filter' },
  NodeResourcesFit: { points: 'preFilter filter preScore score', weight: 1 },
  VolumeRestrictions: { points: 'preFilter filter' },
  NodeVolumeLimits: { points: 'preFilter filter' },
  VolumeBinding: { points: 'preFilter filter reserve preBind preScore score' },
  VolumeZone: { points: 'preFilter filter' },
  PodTopologySpread: { points: 'preFilter filter preScore score', weight: 2 },
  InterPodAffinity: { points: 'preFilter filter preScore score', weight: 2 },
  DynamicResources: { points: 'preEnqueue preFilter filter postFilter score reserve preBind', weight: 2 },
  DefaultPreemption: { points: 'preEnqueue postFilter' },
  NodeResourcesBalancedAllocation: { points: 'preScore score', weight: 1 },
  ImageLocality: { points: 'score', weight: 1 },
  DefaultBinder: { points: 'bind' },
  NodeDeclaredFeatures: { points: 'preFilter filter' },
};

const DEFAULTS: readonly PluginChoice[] = Object.entries(PLUGINS).map(([name, { weight }]) => ({
  name,
  ...(weight === undefined ? {} : { weight }),
}));

/** The plugins at each point, in the order in which they run, with their weights. */
export type PluginsByPoint = ReadonlyMap<Point, ReadonlyMap<string, number>>;

/** Returns the error for a profile that the scheduler cannot start with. */
export function choosePlugins(schedulerName: string, sets: PluginSets, release: Release): PluginsByPoint | string {
  for (const point of POINTS) {
    const problem = problemOf(point, sets[point]?.enabled ?? [], release);
    if (problem !== undefined) return problem;
  }
  const later = sets.multiPoint?.enabled?.find(({ name }) => isLater(name, release));
  if (later !== undefined) return problemOf(POINTS[0], [later], release) ?? '';
  const everywhere = withDefaults(sets.multiPoint ?? {});
  const chosen = new Map<Point, ReadonlyMap<string, number>>();
  for (const point of POINTS) {
    const plugins = pluginsAt(point, sets[point] ?? {}, everywhere);
    if (typeof plugins === 'string') return plugins;
    chosen.set(point, plugins);
  }
  const sorts = chosen.get('queueSort')?.size;
  const profile = `for profile with scheduler name "${schedulerName}"`;
  if (sorts !== 1) return `only one queue sort plugin required ${profile}, but got ${sorts}`;
  return chosen.get('bind')?.size === 0 ? `at least one bind plugin is needed ${profile}` : chosen;
}

/** This plugin came with the gate of the same name. */
function isLater(name: string, release: Release): boolean {
  return name === 'NodeDeclaredFeatures' && !release.gates.has(name) && !release.has(name);
}

function has(name: string, point: Point): boolean {
  return PLUGINS[name]?.points.split(' ').includes(point) ?? false;
}

/** The name of a point's interface in Go: `ScorePlugin`. */
function typeOf(point: Point): string {
  return `${point.slice(0, 1).toUpperCase()}${point.slice(1)}Plugin`;
}

function problemOf(point: Point, enabled: readonly PluginChoice[], release: Release): string | undefined {
  const seen = new Set<string>();
  for (const { name } of enabled) {
    if (PLUGINS[name] === undefined || isLater(name, release)) return `${typeOf(point)} "${name}" does not exist`;
    const scoresLater = name === 'DynamicResources' && point === 'score' && !release.has('DeviceAlternativesScored');
    if (!has(name, point) || scoresLater) return `plugin "${name}" does not extend ${typeOf(point)} plugin`;
    if (seen.has(name)) return `plugin "${name}" already registered as "${typeOf(point)}"`;
    seen.add(name);
  }
  return undefined;
}

/** A default plugin that is enabled again keeps its place, and gets the new weight. */
function withDefaults({ enabled = [], disabled = [] }: PluginSet): readonly PluginChoice[] {
  const off = new Set(disabled.map(({ name }) => name));
  const own = new Map(enabled.map((plugin) => [plugin.name, plugin]));
  const kept = off.has('*')
    ? []
    : DEFAULTS.filter(({ name }) => !off.has(name)).map((plugin) => own.get(plugin.name) ?? plugin);
  return [...kept, ...enabled.filter((plugin) => !kept.includes(plugin))];
}

function pluginsAt(
  point: Point,
  { enabled = [], disabled = [] }: PluginSet,
  everywhere: readonly PluginChoice[],
): ReadonlyMap<string, number> | string {
  const off = new Set(disabled.map(({ name }) => name));
  const own = new Map(enabled.map(({ name, weight }) => [name, weight]));
  const others = new Map<string, number | undefined>();
  if (!off.has('*')) {
    for (const { name, weight } of everywhere) {
      if (PLUGINS[name] === undefined) return `${typeOf(point)} "${name}" does not exist`;
      if (!has(name, point) || off.has(name) || own.has(name)) continue;
      if (others.has(name)) return `plugin "${name}" already registered as "${typeOf(point)}"`;
      others.set(name, weight);
    }
  }
  // Plugins that override a default come first.
  const overrides = [...own].filter(
    ([name]) => !off.has('*') && !off.has(name) && everywhere.some((plugin) => plugin.name === name),
  );
  const ordered = new Map([...overrides, ...others, ...own]);
  return new Map([...ordered].map(([name, weight]) => [name, weight === undefined || weight === 0 ? 1 : weight]));
}
