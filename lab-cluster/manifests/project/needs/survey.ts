// What the finders of needs know about an application: its model, and the objects that its links miss.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Application } from '../../application/application.ts';
import { isUnreadable } from '../../application/look-up.ts';
import type { Link, ObjectName } from '../../application/model-types.ts';
import { likenessOf } from '../../application/near-miss.ts';
import { grouped, type Surroundings } from '../../application/surroundings.ts';
import { type Workload, workloadOf } from '../../application/workload.ts';
import type { Need, StandIn, Use } from './need-types.ts';

export interface SurveyOptions {
  /** For the objects that name none. */
  readonly namespace: string;
  /** The parts of the project that are not in its repository. */
  readonly leftOut?: readonly { readonly name: string; readonly type: string }[] | undefined;
}

/** An object that no file has, and that resembles none of theirs. */
export interface Absent extends ObjectName {
  readonly neededBy: readonly Use[];
}

const CLUSTER_WIDE = /Class$|^Cluster|^PersistentVolume$/;

export class Survey {
  readonly application: Application;
  readonly around: Surroundings;
  readonly options: SurveyOptions;
  readonly workloads: readonly Workload[];
  readonly #open: ReadonlyMap<string, readonly Link[]>;

  constructor(application: Application, options: SurveyOptions) {
    const { around } = application;
    this.application = application;
    this.around = around;
    this.options = options;
    this.workloads = around.objects.flatMap((object) => workloadOf(object) ?? []);
    // More or fewer words in a name are too weak a sign if a part is left out that may have the object.
    const isWeak = (link: Link): boolean =>
      link.state === 'broken' &&
      mayHaveMore(options.leftOut) &&
      likenessOf(link.wants.name, link.mistake.other?.metadata.name ?? '') === 'affix';
    const isOpen = (link: Link): boolean =>
      (link.state === 'unknown' || isWeak(link)) &&
      link.targets.length === 0 &&
      around.named(link.wants).length === 0 &&
      !isUnreadable(link.wants, around);
    const open = around.objects.flatMap((object) => application.linksOf(object).filter(isOpen));
    this.#open = grouped(open, ({ wants }) => [wants.kind]);
  }

  absent(kind: string, isNeeded: (link: Link) => boolean = () => true): readonly Absent[] {
    const spaceOf = ({ wants }: Link): string | undefined =>
      CLUSTER_WIDE.test(kind) ? undefined : (wants.namespace ?? this.options.namespace);
    const groups = grouped((this.#open.get(kind) ?? []).filter(isNeeded), (link) => [
      `${spaceOf(link)}/${link.wants.name}`,
    ]);
    return [...groups.values()].map((links) => {
      const first = links[0] as Link;
      return {
        kind,
        namespace: spaceOf(first),
        name: first.wants.name,
        neededBy: links.map(({ from, path }) => ({ object: from, path })),
      };
    });
  }

  namespaceOf({ metadata }: KubeObject): string {
    return metadata.namespace ?? this.options.namespace;
  }

  /** No cluster has what this field asks for, so a stand-in would hide a mistake. */
  isMistaken({ object, path }: Use): boolean {
    return this.application
      .mistakesOf(object)
      .some((mistake) => mistake.outcome === 'fails' && path.every((step, index) => mistake.path[index] === step));
  }
}

/** Whether a part that is left out may have further objects. A made-up value has none. */
export function mayHaveMore(leftOut: SurveyOptions['leftOut'] = []): boolean {
  return leftOut.some(({ type }) => type !== 'value' && type !== 'placeholder');
}

/** A need that is met by another value in one field. Without a value, the field is removed. */
export function replacedField(
  kind: string,
  object: KubeObject,
  path: Path,
  value: unknown,
  standIn: StandIn = {},
): Need {
  const edits = [value === undefined ? ({ op: 'remove', path } as const) : ({ op: 'set', path, value } as const)];
  return { kind, name: String(valueAt(object, path)), neededBy: [{ object, path, edits }], standIn };
}

/**
 * The texts at a path such as `spec.data.*.key`. `*` stands for each item of a list, and a last `#` for the keys of a
 * map.
 */
export function textsAt(root: unknown, path: string): readonly string[] {
  let values = [root];
  for (const step of path.split('.'))
    values = values.flatMap((value): unknown[] => {
      if (typeof value !== 'object' || value === null) return [];
      return step === '*' ? Object.values(value) : step === '#' ? Object.keys(value) : [valueAt(value, [step])];
    });
  return values.filter((value): value is string => typeof value === 'string' && value !== '');
}
