// A release of Kubernetes as one process runs it: its version, its feature gates, and its changes that have no gate.
import type { GateStage, MinorTable } from './minor.ts';
import { minors } from './minors/registry.ts';
import type { SIMULATED_GATES } from './simulated-gates.ts';

/** What code may ask a release for. It never compares version numbers. */
export type Feature = (typeof SIMULATED_GATES)[number] | (typeof minors)[number]['changes'][number];

export type GateSwitches = Readonly<Record<string, boolean>>;

interface Gate {
  readonly stage: GateStage;
  readonly isOn: boolean;
  readonly isLocked: boolean;
}

interface Facts {
  readonly gates: ReadonlyMap<string, Gate>;
  readonly features: ReadonlySet<string>;
}

export class Release {
  readonly table: MinorTable;
  /** For example `1.36`. */
  readonly minor: string;
  /** For example `v1.36.3`. */
  readonly version: string;
  readonly switches: GateSwitches;
  #facts: Facts | undefined;

  constructor(table: MinorTable, version = `v${table.minor}.${table.patch}`, switches: GateSwitches = {}) {
    this.table = table;
    this.minor = table.minor;
    this.version = version;
    this.switches = switches;
  }

  has(feature: Feature): boolean {
    return (this.#facts ??= factsOf(this)).features.has(feature);
  }

  /** All gates that the release knows, as they are switched. */
  get gates(): ReadonlyMap<string, Gate> {
    return (this.#facts ??= factsOf(this)).gates;
  }

  /**
   * The tables up to its own, oldest first. For data that names the minor in which it appears, such as fields and
   * flags.
   */
  get tables(): readonly MinorTable[] {
    return minors.slice(0, minors.findIndex(({ minor }) => minor === this.minor) + 1);
  }

  get withDefaultGates(): Release {
    return releaseNamed(this.version) ?? this;
  }

  /** As with `--feature-gates`. Unknown and locked gates stay as they are. */
  withGates(switches: GateSwitches): Release {
    return Object.keys(switches).length === 0
      ? this
      : new Release(this.table, this.version, { ...this.switches, ...switches });
  }
}

const SWITCH_OF_STAGE: Readonly<Partial<Record<GateStage, string>>> = { alpha: 'AllAlpha', beta: 'AllBeta' };

function factsOf({ tables, switches }: Release): Facts {
  const gates = new Map<string, Gate>();
  const features = new Set(tables.flatMap(({ changes }) => changes));
  for (const [state, names] of tables.flatMap((table) => Object.entries(table.gates))) {
    const [stage, value, lock] = state.split(' ') as [GateStage | 'removed', string?, string?];
    for (const name of names.split(/\s+/)) {
      if (stage !== 'removed') gates.set(name, { stage, isOn: value === 'on', isLocked: lock !== undefined });
      else {
        if (gates.get(name)?.isOn === true) features.add(name);
        gates.delete(name);
      }
    }
  }
  for (const [name, gate] of gates) {
    const isOn = gate.isLocked
      ? gate.isOn
      : (switches[name] ?? switches[SWITCH_OF_STAGE[gate.stage] ?? name] ?? gate.isOn);
    gates.set(name, { ...gate, isOn });
    if (isOn) features.add(name);
  }
  return { gates, features };
}

/** For whatever names no version: the CLI, the library, teachers' lessons and older saved data. */
export const BASE_RELEASE = new Release(minors[0]);
/** One for each minor, oldest first. */
export const RELEASES: readonly Release[] = [BASE_RELEASE, ...minors.slice(1).map((table) => new Release(table))];
export const NEWEST_RELEASE = RELEASES.at(-1) ?? BASE_RELEASE;

/** All processes of a patch release share one, because much is cached by release. */
const otherPatches = new Map<string, Release>();

/** Reads `1.36`, `v1.36.1` or `latest`. Undefined if the lab does not simulate it. */
export function releaseNamed(name: string): Release | undefined {
  if (name === 'latest') return NEWEST_RELEASE;
  const [, minor, patch] = /^v?(1\.\d+)(?:\.(0|[1-9]\d?))?$/.exec(name) ?? [];
  const usual = RELEASES.find((release) => release.minor === minor);
  if (usual === undefined || patch === undefined || Number(patch) === usual.table.patch) return usual;
  const version = `v${usual.minor}.${patch}`;
  if (!otherPatches.has(version)) otherPatches.set(version, new Release(usual.table, version));
  return otherPatches.get(version);
}

/**
 * For the tag of an image or the version of a program, which may have a suffix. Undefined if the lab does not simulate
 * its minor.
 */
export function releaseOfVersion(version: string): Release | undefined {
  return releaseNamed(/^v1\.\d+(?:\.(?:0|[1-9]\d?)\b)?/.exec(version)?.[0] ?? '');
}

/** Such as `3.6.8`. */
export function etcdVersionOf({ table }: Release): string {
  return table.images.etcd.replace(/-\d+$/, '');
}
